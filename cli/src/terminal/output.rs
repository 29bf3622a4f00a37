//! Standard output and standard error. Whoever reads them may leave early, as in `syndic audit | head -1`: that is no
//! fault, what the command does goes on unharmed, and its exit status says what became of it.
//!
//! Everything printed here may hold text that others wrote, so characters that would control a terminal are escaped.

use std::fmt::Display;
use std::io::{self, ErrorKind, Write};

/// Prints an answer; says whether somebody still reads.
///
/// # Errors
/// The answer can't be written, as on a full disk.
pub(crate) fn print(text: &str) -> io::Result<bool> {
    let mut output = io::stdout().lock();
    match output.write_all(escaped(text).as_bytes()).and_then(|()| output.flush()) {
        Ok(()) => Ok(true),
        Err(error) if error.kind() == ErrorKind::BrokenPipe => Ok(false),
        Err(error) => Err(error),
    }
}

/// Prints a line for people on standard error. There is nowhere to say that it could not be said.
pub(crate) fn note(line: impl Display) {
    let _ = writeln!(io::stderr().lock(), "{}", escaped(&line.to_string()));
}

/// Writes control characters and those that reorder text as escapes such as `\u202e`, which JSON reads back unchanged.
pub(crate) fn escaped(text: &str) -> String {
    let mut shown = String::with_capacity(text.len());
    for character in text.chars() {
        let reorders = matches!(character, '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
        if reorders || (character.is_control() && !matches!(character, '\n' | '\t')) {
            shown.push_str(&format!("\\u{:04x}", u32::from(character)));
        } else {
            shown.push(character);
        }
    }
    shown
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_cannot_control_the_terminal_and_json_keeps_its_value() {
        let text = "a\u{1b}[31m\u{7}\r\u{9b}pay \u{202e}001\u{2066} Müller 工资\n";
        assert_eq!(escaped(text), "a\\u001b[31m\\u0007\\u000d\\u009bpay \\u202e001\\u2066 Müller 工资\n");
        assert_eq!(serde_json::from_str::<String>(&escaped(&serde_json::to_string(text).unwrap())).unwrap(), text);
    }
}
