//! From a file's bytes to text and back, never replacing a byte. A guessed encoding is only ever proposed.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE};

/// Why bytes are no text.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum DecodingError {
    #[error(
        "unknown encoding {name:?}; supported encodings include utf-8, utf-16, utf-16le, utf-16be, gbk, windows-1252 \
         and iso-8859-2"
    )]
    Unknown { name: String },
    #[error(
        "the file starts with a {mark} byte order mark, but the layout specifies {name:?}: set encoding = {mark:?} \
         in the layout"
    )]
    Mark { mark: &'static str, name: String },
    #[error(
        "the file is UTF-8, but the layout specifies {name:?}, which would garble its text: set encoding = \"utf-8\" \
         in the layout"
    )]
    Utf8 { name: String },
    #[error("the file has no byte order mark: set encoding = \"utf-16le\" or \"utf-16be\" in the layout")]
    NoMark,
    #[error(
        "line {line}: byte {byte} of the file (value {value:#04x}) is not valid {name}: set the file's encoding in \
         the layout; it may be {likely:?}"
    )]
    Byte { line: usize, byte: usize, value: u8, name: String, likely: String },
}

/// Decodes a whole file; a byte order mark is dropped, and every line end becomes one newline.
pub fn decode(bytes: &[u8], name: &str) -> Result<String, DecodingError> {
    let (encoding, content, skipped) = choose(bytes, name)?;
    // Text in a single-byte encoding is almost never valid UTF-8 by chance.
    if encoding.is_single_byte() && may_be_utf_8(bytes, name) {
        return Err(DecodingError::Utf8 { name: name.to_owned() });
    }
    let text = encoding.decode_without_bom_handling_and_without_replacement(content);
    let text = text.ok_or_else(|| first_bad_byte(encoding, content, skipped, name))?;
    Ok(if text.contains('\r') { text.replace("\r\n", "\n").replace('\r', "\n") } else { text.into_owned() })
}

/// The name of the encoding that some bytes most likely have.
pub fn detect(bytes: &[u8]) -> String {
    let sample = bytes.get(..1 << 20).unwrap_or(bytes);
    let zeros = |first: usize| sample.iter().skip(first).step_by(2).filter(|byte| **byte == 0).count();
    let name = match Encoding::for_bom(bytes) {
        Some((marked, _)) if marked != UTF_8 => "utf-16",
        None if zeros(1) > sample.len() / 8 => "utf-16le",
        None if zeros(0) > sample.len() / 8 => "utf-16be",
        None if str::from_utf8(bytes).is_err() => {
            let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
            let start = bytes.iter().position(|byte| !byte.is_ascii()).unwrap_or(0).saturating_sub(64);
            let rest = bytes.get(start..).unwrap_or_default();
            detector.feed(rest.get(..1 << 20).unwrap_or(rest), rest.len() <= 1 << 20);
            detector.guess(None, Utf8Detection::Deny).name()
        }
        Some(_) | None => "utf-8",
    };
    name.to_ascii_lowercase()
}

/// An encoding by its name, which may be that of a Windows code page.
fn named(name: &str) -> Option<&'static Encoding> {
    let name = match name {
        "utf-8-bom" | "utf-8-sig" | "cp65001" => "utf-8",
        "cp936" | "ms936" | "windows-936" => "gbk",
        "cp950" => "big5",
        "cp932" => "shift_jis",
        "cp949" => "euc-kr",
        other => other,
    };
    Encoding::for_label_no_replacement(name.as_bytes())
}

/// Whether a file that the layout gives another encoding is valid UTF-8, and not only ASCII.
pub fn may_be_utf_8(bytes: &[u8], name: &str) -> bool {
    choose(bytes, name).is_ok_and(|(encoding, ..)| encoding != UTF_8)
        && !bytes.is_ascii()
        && str::from_utf8(bytes).is_ok()
}

/// Encodes a text whose characters came from a file of this encoding, such that [`decode`] reads it.
pub fn encode(text: &str, name: &str) -> Vec<u8> {
    let name = name.to_ascii_lowercase();
    let encoding = named(&name).unwrap_or(UTF_8);
    // The crate reads UTF-16, and does not write it.
    let to_bytes = if encoding == UTF_16BE { u16::to_be_bytes } else { u16::to_le_bytes };
    if encoding == UTF_16BE || encoding == UTF_16LE {
        return std::iter::once(0xfeff).chain(text.encode_utf16()).flat_map(to_bytes).collect();
    }
    encoding.encode(text).0.into_owned()
}

fn choose<'a>(bytes: &'a [u8], name: &str) -> Result<(&'static Encoding, &'a [u8], usize), DecodingError> {
    let marked =
        Encoding::for_bom(bytes).map(|(encoding, length)| (encoding, bytes.get(length..).unwrap_or_default(), length));
    let wanted = match name.to_ascii_lowercase().as_str() {
        "utf-16" => return marked.filter(|(encoding, ..)| *encoding != UTF_8).ok_or(DecodingError::NoMark),
        other => named(other),
    };
    let wanted = wanted.ok_or_else(|| DecodingError::Unknown { name: name.to_owned() })?;
    match marked {
        None => Ok((wanted, bytes, 0)),
        Some((found, content, length)) if found == wanted => Ok((found, content, length)),
        Some((found, ..)) => {
            let mark = if found == UTF_16LE || found == UTF_16BE { "utf-16" } else { "utf-8" };
            Err(DecodingError::Mark { mark, name: name.to_owned() })
        }
    }
}

/// Finds the first byte that does not decode. The text before it is decoded in pieces, and only its lines are counted.
fn first_bad_byte(encoding: &'static Encoding, content: &[u8], skipped: usize, name: &str) -> DecodingError {
    let mut decoder = encoding.new_decoder_without_bom_handling();
    let (mut text, mut read, mut line, mut previous) = (String::with_capacity(64 * 1024), 0_usize, 1, ' ');
    let result = loop {
        text.clear();
        let rest = content.get(read..).unwrap_or_default();
        let (result, length) = decoder.decode_to_string_without_replacement(rest, &mut text, true);
        read += length;
        for character in text.chars() {
            line += usize::from(character == '\r' || character == '\n' && previous != '\r');
            previous = character;
        }
        if !matches!(result, encoding_rs::DecoderResult::OutputFull) {
            break result;
        }
    };
    let length = match result {
        encoding_rs::DecoderResult::Malformed(length, after) => usize::from(length).saturating_add(usize::from(after)),
        _ => 0,
    };
    let place = read.saturating_sub(length);
    DecodingError::Byte {
        line,
        byte: place.saturating_add(skipped).saturating_add(1),
        value: content.get(place).copied().unwrap_or_default(),
        name: name.to_owned(),
        likely: detect(content),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn utf_16(text: &str, mark: &[u8], to_bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        mark.iter().copied().chain(text.encode_utf16().flat_map(to_bytes)).collect()
    }

    #[test]
    fn byte_order_marks_and_line_ends_make_no_difference() {
        let expected = "a;ř\nb\n";
        for bytes in ["a;ř\nb\n", "a;ř\r\nb\r\n", "a;ř\rb\r", "\u{feff}a;ř\r\nb\n"] {
            assert_eq!(decode(bytes.as_bytes(), "utf-8").unwrap(), expected);
            assert_eq!(decode(bytes.as_bytes(), "utf-8-bom").unwrap(), expected);
        }
        let little = utf_16("a;ř\r\nb\n", &[0xff, 0xfe], u16::to_le_bytes);
        let big = utf_16("a;ř\r\nb\n", &[0xfe, 0xff], u16::to_be_bytes);
        for (bytes, name) in [(&little, "utf-16"), (&big, "UTF-16"), (&little, "utf-16le"), (&big, "utf-16be")] {
            assert_eq!(decode(bytes, name).unwrap(), expected, "{name}");
        }
        assert_eq!(decode(b"a;\xf8\nb\n", "windows-1250").unwrap(), expected);
        assert_eq!(decode(b"a;\xf8\nb\n", "iso-8859-2").unwrap(), expected);
    }

    #[test]
    fn a_wrong_encoding_is_refused_with_the_first_bad_line_and_byte() {
        let check = |bytes: &[u8], name: &str, expected: &str| {
            let error = decode(bytes, name).unwrap_err().to_string();
            assert!(error.contains(expected), "{error}");
        };
        check(b"a;b\r\nc;d\r\n\xf8;x", "utf-8", "line 3: byte 11 of the file (value 0xf8)");
        check(b"\xef\xbb\xbfab\n\xff", "utf-8", "line 2: byte 7 of the file (value 0xff)");
        check(&[b"a\r\n".repeat(50_000), vec![0xff]].concat(), "utf-8", "line 50001: byte 150001 of the file");
        check(b"a\n\xd2", "windows-1253", "line 2: byte 3 of the file (value 0xd2)");
        check(&utf_16("a", &[0xff, 0xfe], u16::to_le_bytes), "utf-8", "a utf-16 byte order mark");
        check("\u{feff}a".as_bytes(), "windows-1250", "a utf-8 byte order mark");
        check(b"a\0b\0", "utf-16", "no byte order mark");
        check("Müller Straße".as_bytes(), "windows-1252", "the file is UTF-8");
        check(b"a", "klingon", "unknown encoding");
    }

    #[test]
    fn what_is_written_is_read_again() {
        for name in ["utf-8", "utf-8-bom", "utf-16", "UTF-16LE", "utf-16be", "windows-1250", "iso-8859-2"] {
            assert_eq!(decode(&encode("a;ř\nb\n", name), name).unwrap(), "a;ř\nb\n", "{name}");
        }
    }
}
