//! The decoders, one target each. A target must not panic; what it accepts must be written again as it was read, as
//! far as there is one way to write it.

use super::{api, codec, faulty, files, network, stored, texts};
use syndic_sim::simulation::random::Random;

/// Reads an input, and says whether it is accepted.
pub type Reader = Box<dyn Fn(&[u8]) -> bool + Sync>;

/// A target.
pub struct Target {
    /// Its name, also that of its corpus folder.
    pub name: String,
    /// What is done with an input.
    pub run: Reader,
    /// Good inputs, made here.
    pub seeds: Vec<Vec<u8>>,
    /// What is put into inputs as a whole, beside what decoders in general get wrong.
    pub words: &'static [&'static str],
}

impl Target {
    pub(super) fn new(name: &str, seeds: Vec<Vec<u8>>, run: impl Fn(&[u8]) -> bool + Sync + 'static) -> Self {
        Self { name: name.to_owned(), run: Box::new(run), seeds, words: &[] }
    }

    /// One of texts; what is no text is refused before it comes to the reader.
    pub(super) fn of_text(
        name: &str,
        seeds: &[&str],
        words: &'static [&'static str],
        run: impl Fn(&str) -> bool + Sync + 'static,
    ) -> Self {
        let seeds = seeds.iter().map(|seed| seed.as_bytes().to_vec()).collect();
        Self { words, ..Self::new(name, seeds, move |bytes| std::str::from_utf8(bytes).is_ok_and(&run)) }
    }
}

/// Every target.
pub fn all() -> Vec<Target> {
    let parts =
        [codec::targets(), stored::targets(), network::targets(), api::targets(), files::targets(), texts::targets()];
    parts.into_iter().flatten().collect()
}

/// The target with this name, else those whose names begin so; without a name every one.
pub fn named(name: Option<&str>) -> Vec<Target> {
    let Some(name) = name else { return all() };
    let exact: Vec<Target> = all().into_iter().chain(faulty::targets()).filter(|target| target.name == name).collect();
    if exact.is_empty() { all().into_iter().filter(|target| target.name.starts_with(name)).collect() } else { exact }
}

/// The randomness of a target's made seeds: always the same.
pub(super) fn random_of(name: &str) -> Random {
    Random::new(name.bytes().fold(7, |seed, byte| seed.wrapping_mul(31).wrapping_add(u64::from(byte))))
}
