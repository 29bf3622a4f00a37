//! The cost of looking up a new key in a scaled-down store: `cargo run -p syndic-storage --example key_lookups`.
//!
//! With a low open file limit and ample memory, the store has the options of release 0.3.0.

use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use syndic_storage::{KeyLookups, OPEN_FILES_WANTED, measure_key_lookups};

fn main() -> Result<(), Box<dyn std::error::Error>> {
    println!("options        files  bytes read  memory, kB  time");
    let cases = [("0.3.0", 1024, 256), ("default", OPEN_FILES_WANTED, 256), ("4 MiB cache", OPEN_FILES_WANTED, 4)];
    for (name, limit, mebibytes) in cases {
        setrlimit(Resource::Nofile, Rlimit { current: Some(limit), ..getrlimit(Resource::Nofile) })?;
        for files in [50, 500] {
            let directory = tempfile::tempdir()?;
            let KeyLookups { files, bytes_read, time, memory, .. } =
                measure_key_lookups(directory.path(), files, 10_000, mebibytes * 1024 * 1024)?;
            println!("{name:13} {files:6} {bytes_read:11} {:11}  {time:?}", memory / 1000);
        }
    }
    Ok(())
}
