//! What the tests of every crate share: where outside data is, and how a soak run differs from the suite.

use std::path::{Path, PathBuf};
use std::sync::LazyLock;

/// The path of a file of other people's data, such as `vectors/iban/iban.csv`: below `SYNDIC_DATA`, or else below
/// `../shared/data` beside the checkout. Mark a test that calls this `#[ignore = "needs data"]`.
///
/// # Panics
/// The file is not there.
#[track_caller]
pub fn data(file: &str) -> PathBuf {
    let path = data_path(file);
    assert!(path.exists(), "{} is missing: set SYNDIC_DATA (see docs/internals/testing.md)", path.display());
    path
}

/// Whether [`data`] finds a file.
pub fn has_data(file: &str) -> bool {
    data_path(file).exists()
}

fn data_path(file: &str) -> PathBuf {
    let beside = || checkout().join("../shared/data");
    let path = std::env::var_os("SYNDIC_DATA").filter(|value| !value.is_empty()).map_or_else(beside, PathBuf::from);
    path.join(file)
}

/// The checkout that the test runs in. It is not compiled in, so that another checkout can reuse what depends on this crate.
///
/// # Panics
/// The process has no working directory.
pub fn checkout() -> &'static Path {
    static ROOT: LazyLock<PathBuf> = LazyLock::new(|| {
        let here = std::env::current_dir().expect("a test has a working directory");
        // Cargo sets this for a test, and a program that the test starts in another directory inherits it.
        let package = PathBuf::from(std::env::var_os("CARGO_MANIFEST_DIR").unwrap_or_default());
        let mut folders = here.ancestors().chain(package.ancestors());
        folders.find(|folder| folder.join("tests/testkit").is_dir()).unwrap_or(&here).to_owned()
    });
    &ROOT
}

/// Whether the test has the machine to itself, as in `scripts/soak`, which sets `SYNDIC_QUIET_MACHINE`. Only then does a
/// measured time say something about the product.
pub fn is_quiet_machine() -> bool {
    std::env::var_os("SYNDIC_QUIET_MACHINE").is_some_and(|value| !value.is_empty())
}

/// How often or how much a test does something: little in the suite, and the full amount in a soak run.
pub fn suite_or_soak<T>(suite: T, soak: T) -> T {
    if is_quiet_machine() { soak } else { suite }
}

/// An assertion on latency, throughput or processor time. It is checked in a soak run only: see [`is_quiet_machine`].
#[macro_export]
macro_rules! assert_timing {
    ($($arguments:tt)+) => {
        if $crate::is_quiet_machine() {
            assert!($($arguments)+);
        }
    };
}
