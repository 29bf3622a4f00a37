//! Progress of long work: a bar with rate and time left on a terminal, a plain line now and then elsewhere.

use crate::terminal::output;
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressState, ProgressStyle};
use std::io::IsTerminal;
use std::sync::Mutex;
use std::time::{Duration, Instant};
use syndic_back_office::feedback::{Display, Meter};

/// How often a plain line is written.
const LINE_INTERVAL: Duration = Duration::from_secs(5);

/// The progress of some work, on standard error.
#[derive(Debug)]
pub(crate) struct Progress {
    bar: ProgressBar,
    is_terminal: bool,
    what: &'static str,
    started: Instant,
    last_line: Mutex<Instant>,
}

impl Progress {
    /// Starts; `what` is a plural noun, and `total` is 0 if it is not known.
    pub(crate) fn start(total: u64, what: &'static str) -> Self {
        let is_terminal = std::io::stderr().is_terminal();
        let target = if is_terminal { ProgressDrawTarget::stderr() } else { ProgressDrawTarget::hidden() };
        let bar = ProgressBar::with_draw_target(Some(total), target);
        let template = if total == 0 { "{pos} {msg} {rate}" } else { "{msg} {wide_bar} {pos}/{len} {rate} {eta} left" };
        if let Ok(style) = ProgressStyle::with_template(template) {
            // The crate's own rate has four decimals.
            let rate = |state: &ProgressState, writer: &mut dyn std::fmt::Write| {
                let _ = write!(writer, "{:.0}/s", state.per_sec());
            };
            bar.set_style(style.with_key("rate", rate));
        }
        bar.set_message(what);
        let now = Instant::now();
        Self { bar, is_terminal, what, started: now, last_line: Mutex::new(now) }
    }
}

impl Meter for Progress {
    /// So many more are done.
    fn advance(&self, count: u64) {
        self.bar.inc(count);
        if self.is_terminal {
            return;
        }
        if let Ok(mut last) = self.last_line.lock()
            && last.elapsed() >= LINE_INTERVAL
        {
            *last = Instant::now();
            let (done, total) = (self.bar.position(), self.bar.length().unwrap_or_default());
            let milliseconds = u64::try_from(self.started.elapsed().as_millis()).unwrap_or(u64::MAX).max(1);
            let rate = done.saturating_mul(1000) / milliseconds;
            if total == 0 {
                return output::note(format_args!("{done} {}, {rate}/s", self.what));
            }
            let left = total.saturating_sub(done).checked_div(rate.max(1)).unwrap_or_default();
            output::note(format_args!("{done} of {total} {}, {rate}/s, about {left} s left", self.what));
        }
    }

    /// Ends it.
    fn finish(&self) {
        self.bar.finish_and_clear();
    }
}

/// Shows the back office's notes and progress on standard error.
pub(crate) struct StandardError;

impl Display for StandardError {
    fn note(&self, line: &str) {
        output::note(line);
    }

    fn start(&self, total: u64, what: &'static str) -> Box<dyn Meter> {
        Box::new(Progress::start(total, what))
    }
}
