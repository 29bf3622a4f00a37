//! The verbs of families that their own tests and the combined ones share.

pub(crate) mod agreement;
pub(crate) mod card;
pub(crate) mod contract;
pub(crate) mod direct;
pub(crate) mod distribution;
pub(crate) mod fx;
pub(crate) mod interbank;
pub(crate) mod settlement;
