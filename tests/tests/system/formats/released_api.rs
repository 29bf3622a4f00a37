//! The release gate for Rust: this module compiles only while every public item of each release exists.
//!
//! The recorded functions name the items, and are never called. `tests/compat/gate/rust_api.py` writes them.
#![allow(unused, deprecated, clippy::all, reason = "the recorded statements only have to compile")]

mod release_0_2_0 {
    include!("../../../compat/releases/0.2.0/rust-api.rs");
}

mod release_0_3_0 {
    include!("../../../compat/releases/0.3.0/rust-api.rs");
}

mod release_0_4_0 {
    include!("../../../compat/releases/0.4.0/rust-api.rs");
}

mod release_0_5_0 {
    include!("../../../compat/releases/0.5.0/rust-api.rs");
}

mod release_0_6_0 {
    include!("../../../compat/releases/0.6.0/rust-api.rs");
}
