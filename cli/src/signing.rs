//! Keys, wherever their secret half is kept, and the sealing of notes and dossiers.

pub(crate) mod command;
pub(crate) mod encodings;
pub(crate) mod key_file;
pub(crate) mod key_store;
pub(crate) mod pkcs11;
pub(crate) mod sealing;
