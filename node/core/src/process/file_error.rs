//! What to do about a file that the system does not open: one that is there, and that the node may not read, need not be
//! made or brought anew.

use std::io::{Error, ErrorKind};

/// What to do; `else_do` where the node may read the file.
pub fn cure<'a>(reason: &Error, else_do: &'a str) -> &'a str {
    if reason.kind() == ErrorKind::PermissionDenied {
        "give the user that runs this node permission to read the file"
    } else {
        else_do
    }
}
