//! Notes and progress of long work. The program installs a [`Display`] for them; without one they are dropped.

use std::fmt;
use std::sync::OnceLock;

/// Shows notes and progress to a person.
pub trait Display: Send + Sync {
    fn note(&self, line: &str);

    /// `what` is a plural noun, and `total` is 0 if it is not known.
    fn start(&self, total: u64, what: &'static str) -> Box<dyn Meter>;
}

/// Shows the progress of one piece of work.
pub trait Meter: fmt::Debug + Send + Sync {
    fn advance(&self, count: u64);

    fn finish(&self);
}

static DISPLAY: OnceLock<&'static dyn Display> = OnceLock::new();

/// Sets the display of this process. Later calls change nothing.
pub fn install(display: &'static dyn Display) {
    DISPLAY.get_or_init(|| display);
}

pub fn note(line: impl fmt::Display) {
    if let Some(display) = DISPLAY.get() {
        display.note(&line.to_string());
    }
}

/// The progress of some work.
#[derive(Debug)]
pub struct Progress(Option<Box<dyn Meter>>);

impl Progress {
    /// `what` is a plural noun, and `total` is 0 if it is not known.
    pub fn start(total: u64, what: &'static str) -> Self {
        Self(DISPLAY.get().map(|display| display.start(total, what)))
    }

    /// So many more are done.
    pub fn advance(&self, count: u64) {
        self.0.iter().for_each(|meter| meter.advance(count));
    }

    pub fn finish(&self) {
        self.0.iter().for_each(|meter| meter.finish());
    }
}
