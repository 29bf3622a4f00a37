//! An exhaustive search: four validators, one of which lies, in every order of events through a few views.
//!
//! - each honest one runs the real core. What a core does depends on its own past alone, so each of its states is worked out
//!   once, and a state of the world is no more than the numbers of the states of its honest nodes;
//! - states of a node that differ by steps in which it signed nothing are searched together ([`groups`]);
//! - every message that was ever possible may arrive at any time, or never: a proposal, or a certificate whose honest signers
//!   have all signed, since the liar signs everything. Votes arrive as certificates; fewer than a quorum change nothing that
//!   is signed;
//! - every leader's timer may fire at any time, and every process may be killed and start again, with its journal and
//!   without any final block;
//! - what must hold is checked in every state of the world, by the arithmetic of [`rules`].
//!
//! The liar proposes two blocks on every parent that it may build on; its invalid ones are the simulation's. Batches are held
//! by everybody, a block that is lacking comes at once, and executing does not lag.
#![allow(
    clippy::unwrap_used,
    clippy::indexing_slicing,
    reason = "test code: a broken expectation of the search itself should stop it at that place"
)]

pub mod groups;
pub mod local;
pub mod rules;
pub mod search;
