//! The system tests, in one program so that the workspace is linked once. `docs/internals/testing.md` says how to run them.

mod access {
    mod filtered_views;
    mod oidc;
    mod public;
    mod signing;
    mod tls;
    mod wrapped_keys;
}

mod back_office {
    mod approvals;
    mod contracts;
    mod corrections;
    mod debits;
    mod files;
    mod names;
    mod office;
    mod payouts;
    mod statements;
}

mod byzantine {
    mod api;
    mod catching_up;
    mod epochs;
    mod leader;
    mod peer;
    mod steps;
    mod strangers;
}

mod faults {
    mod crashes;
    mod damaged_files;
    mod full_disk;
    mod health;
    mod links;
    mod restarts;
}

mod formats {
    mod fuzzing;
    mod key_types;
    mod release_gate;
    mod released_api;
    mod second_codec;
    mod wire_format;
}

mod integration {
    mod bridge;
    mod bridge_rig;
    mod bridge_sinks;
    mod command_retries;
    mod dev_network;
    mod interbank;
}

mod market {
    mod auctions;
    mod gifts;
    mod vouchers;
}

mod membership {
    mod bootstrap;
    mod epochs;
    mod evidence;
    mod founding;
    mod governance;
    mod members;
    mod recovery;
    mod standby;
    mod upgrade;
}

mod payments {
    mod events;
    mod expiry;
    mod holds;
    mod light_client;
    mod lost_answers;
    mod paying_twice;
    mod races;
    mod transfers;
}

mod repo {
    mod dependencies;
    mod field_cases;
    mod layers;
    mod links;
    mod reference;
    mod tidy;
}

mod sync {
    mod backfill;
    mod divergence;
    mod lean;
    mod replicas;
    mod restore;
    mod resync;
    mod snapshots;
    mod streamed_backup;
}

mod usage {
    mod bench;
    mod demos;
    mod operations;
    mod readme;
    mod setup;
    mod testnet;
}
