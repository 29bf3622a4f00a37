//! The writers of encodings. The compiler makes the encoder of each type once for each type of writer, so they are few, and not
//! generic.

use bincode::Encode;
use bincode::enc::EncoderImpl;
use bincode::enc::write::Writer;
use bincode::error::EncodeError;

/// The size of a buffer on the stack. A payment and most state entries are one piece.
pub(super) const PIECE_BYTES: usize = 256;

/// Takes the next bytes of an encoding.
type Sink<'a> = &'a mut dyn FnMut(&[u8]);

/// Appends to a vector, which saves the copy out of a buffer.
pub(super) struct Appending<'a>(pub(super) &'a mut Vec<u8>);

impl Writer for Appending<'_> {
    #[inline]
    fn write(&mut self, bytes: &[u8]) -> Result<(), EncodeError> {
        self.0.extend_from_slice(bytes);
        Ok(())
    }
}

/// Fills a buffer, and hands that to a function when it is full.
pub(super) struct Buffered<'a, 'b> {
    room: &'a mut [u8],
    used: usize,
    sink: Option<Sink<'b>>,
}

impl<'a, 'b> Buffered<'a, 'b> {
    /// Encodes a value, and returns how many of its last bytes are still in `room`. Without a sink, returns none unless all fit.
    pub(super) fn encode<T: Encode + ?Sized>(value: &T, room: &'a mut [u8], sink: Option<Sink<'b>>) -> Option<usize> {
        let mut encoder = EncoderImpl::new(Self { room, used: 0, sink }, bincode::config::standard());
        value.encode(&mut encoder).ok()?;
        Some(encoder.into_writer().used)
    }

    /// Empties the buffer, and then passes on the bytes that did not fit. Returns false without a sink.
    #[cold]
    fn overflow(&mut self, bytes: &[u8]) -> bool {
        let Some(sink) = &mut self.sink else { return false };
        sink(self.room.get(..std::mem::take(&mut self.used)).unwrap_or_default());
        match self.room.get_mut(..bytes.len()) {
            Some(free) => {
                free.copy_from_slice(bytes);
                self.used = bytes.len();
            }
            None => sink(bytes),
        }
        true
    }
}

impl Writer for Buffered<'_, '_> {
    #[inline]
    fn write(&mut self, bytes: &[u8]) -> Result<(), EncodeError> {
        let end = self.used.wrapping_add(bytes.len());
        if let Some(free) = self.room.get_mut(self.used..end) {
            free.copy_from_slice(bytes);
            self.used = end;
        } else if !self.overflow(bytes) {
            return Err(EncodeError::UnexpectedEnd);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::PIECE_BYTES;
    use crate::codec;

    #[test]
    fn an_encoding_is_the_librarys_wherever_its_pieces_end() {
        for length in 0..3 * PIECE_BYTES {
            let value = (7_u8, vec![9_u8; length], u64::MAX, vec![300_u16; length], "end");
            let expected = bincode::encode_to_vec(&value, bincode::config::standard()).unwrap();
            assert_eq!(codec::encode(&value), expected, "{length}");
            assert_eq!(codec::encoded_length(&value), expected.len());
            let short = codec::encode_short(&value, &mut [0; 100]).map(<[u8]>::to_vec);
            assert_eq!(short, Some(expected).filter(|bytes| bytes.len() <= 100));
        }
    }
}
