//! The system tests, in one program so that the workspace is linked once. `docs/internals/testing.md` says how to run them.

mod bad_links;

/// Real nodes in one process, in virtual time.
mod cluster {
    mod seeded;
    mod virtual_time;

    mod faults {
        mod conditions;
        mod distance;
        mod health;
        mod links;
        mod restarts;
    }

    mod membership {
        mod admission;
        mod epochs;
        mod governance;
        mod members;
        mod recovery;
        mod standby;
        mod upgrade;
    }

    mod payments {
        mod expiry;
        mod light_client;
    }

    mod sync {
        mod backfill;
        mod divergence;
        mod freshness;
        mod history;
        mod lean;
        mod replicas;
        mod restore;
        mod resync;
        mod snapshots;
        mod streamed_backup;
    }
}

/// Business rules and guides on `syndic-node dev`.
mod dev {
    mod approvals;
    mod auctions;
    mod books;
    mod cards;
    mod catalogue;
    mod checkouts;
    mod command_retries;
    mod corrections;
    mod dated_keys;
    mod dates;
    mod debits;
    mod declared;
    mod declared_back_office;
    mod declared_doubts;
    mod declared_exports;
    mod declared_questions;
    mod dev_network;
    mod earlier_nodes;
    mod events;
    mod fees;
    mod file_contents;
    mod files;
    mod firms_year;
    pub(crate) mod guides;
    mod holds;
    mod honest_payments;
    mod key_types;
    mod offers;
    pub(crate) mod office;
    mod one_key;
    pub(crate) mod outstanding;
    pub(crate) mod paying_twice;
    mod payouts;
    mod proofs;
    mod returned;
    mod reviewed_files;
    mod rights;
    mod saved_layouts;
    mod settlement_accounts;
    mod shop_books;
    mod shop_orders;
    mod shop_points;
    mod signing;
    mod simulations;
    mod stakes;
    mod statements;
}

mod formats {
    mod fuzzing;
    #[cfg(feature = "released-api")]
    mod released_api;
    mod second_codec;
    mod wire_format;
}

/// Real processes in real time: kills, disks, TLS, libp2p, floods, scripts and races between nodes.
mod process {

    mod access {
        mod filtered_views;
        mod oidc;
        mod public;
        mod tls;
        mod wrapped_keys;
    }

    mod back_office {
        mod contracts;
        mod names;
    }

    mod byzantine {
        mod api;
        mod catching_up;
        mod epochs;
        mod leader;
        mod peer;
        mod snapshot_ranges;
        mod steps;
        mod strangers;
    }

    mod faults {
        mod crashes;
        mod damaged_files;
        mod full_disk;
        mod links;
        mod restarts;
        mod stray_processes;
    }

    mod formats {
        mod release_gate;
    }

    mod integration {
        mod bridge;
        mod bridge_rig;
        mod bridge_sinks;
        mod interbank;
        mod pulls;
        mod short_help;
    }

    mod market {
        mod gifts;
        mod vouchers;
    }

    mod membership {
        mod bootstrap;
        mod evidence;
        mod founding;
    }

    mod payments {
        mod lost_answers;
        mod races;
        mod references;
        mod signature_backends;
        mod transfers;
    }

    mod usage {
        mod demos;
        mod operations;
        mod readme;
        mod setup;
        mod testnet;
    }
}

mod repo {
    mod dependencies;
    mod field_cases;
    mod file_reader;
    mod layers;
    mod links;
    mod manual;
    mod reference;
    mod tidy;
}
