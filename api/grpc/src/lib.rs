//! The messages, clients and server traits of the gRPC API, generated from the files in `proto/syndic/v1`.

/// The encoded descriptors of the service, for server reflection.
pub const DESCRIPTORS: &[u8] = include_bytes!("../generated/descriptors.bin");

/// The trailer of a failed call that holds the problem document in JSON.
pub const PROBLEM_TRAILER: &str = "syndic-problem-bin";

/// The path of the method `SubmitStream`.
pub const SUBMIT_STREAM: &str = "/syndic.v1.Ledger/SubmitStream";
/// The path of the method `SubmitStream` of the service `Submissions`. Internal to Syndic's crates.
#[doc(hidden)]
pub const SUBMISSIONS_STREAM: &str = "/syndic.v1.Submissions/SubmitStream";
/// The path of the method `StreamEvents`.
pub const STREAM_EVENTS: &str = "/syndic.v1.Ledger/StreamEvents";

include!("../generated/syndic.v1.rs");
