//! Lists and searches of bookings, payments and their statuses, as callers page through them.

pub mod bookings;
pub mod campaigns;
pub mod file_review;
pub mod history_range;
pub mod notices;
pub mod open_items;
pub mod outstanding;
pub mod payment_details;
pub mod payment_statuses;
pub mod stored_files;
