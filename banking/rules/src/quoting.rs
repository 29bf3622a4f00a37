//! Words of commands that are shown for copying into a POSIX shell.

use std::path::Path;

/// A text as one word of a command: unchanged if no shell treats it specially, and otherwise in single quotes.
pub fn word(text: &str) -> String {
    let is_plain = |character: char| character.is_alphanumeric() || "_-+.,:/@%=".contains(character);
    if !text.is_empty() && !text.starts_with('=') && text.chars().all(is_plain) {
        return text.to_owned();
    }
    format!("'{}'", text.replace('\'', r"'\''"))
}

/// A path as one word of a command, which no program takes for an option.
pub fn path(path: &Path) -> String {
    let text = path.to_string_lossy();
    if text.starts_with('-') { word(&format!("./{text}")) } else { word(&text) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shell_reads_each_word_back_as_it_was() {
        for text in ["", "a b;$(id).json", "it's", "`id`", "~", "*", "#x", "a\nb", "工资 3月.csv", "\\", "\"", "a&b|c"]
        {
            let script = format!("set -- {}; printf '%s:%s' $# \"$1\"", word(text));
            let output = std::process::Command::new("sh").args(["-c", &script]).output().unwrap();
            assert_eq!(String::from_utf8(output.stdout).unwrap(), format!("1:{text}"));
        }
    }

    #[test]
    fn ordinary_words_are_not_quoted() {
        assert_eq!(
            ["AB11-1001", "out/2026-11.csv", "工资.csv"].map(word),
            ["AB11-1001", "out/2026-11.csv", "工资.csv"]
        );
        assert_eq!(path(Path::new("-x.csv")), "./-x.csv");
    }
}
