package org.syndic;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.crypto.InvalidCipherTextException;
import org.bouncycastle.crypto.digests.Blake3Digest;
import org.bouncycastle.crypto.hpke.HPKE;
import org.bouncycastle.crypto.modes.ChaCha20Poly1305;
import org.bouncycastle.crypto.params.AEADParameters;
import org.bouncycastle.crypto.params.Blake3Parameters;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.util.Arrays;
import org.syndic.wire.AccountId;
import org.syndic.wire.Bytes;
import org.syndic.wire.Digest;
import org.syndic.wire.Encodable;
import org.syndic.wire.Hash;
import org.syndic.wire.Wire;

/**
 * Encrypts a line between banks, so that equal arguments give equal bytes. The formats are in
 * docs/reference/sealed-formats.md and interbank-formats.md, and the algorithms are those of Bouncy Castle.
 */
final class Sealing {
    private static final byte[] INFO = "syndic sealed 1".getBytes(StandardCharsets.US_ASCII);
    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;
    private static final int WORDS_BYTES_MAX = 140;
    /** The shortest body, whose length says nothing about most names and texts. */
    private static final int BODY_BYTES_MIN = 512;

    private Sealing() { }

    /** Seals a line for each reader. It opens only with the same context, and only the sender may know the seed. */
    static Wire.DirectSealedLine seal(Bytes context, Bytes line, List<Bytes> readers, Bytes seed) {
        // The nonce is fixed, so the key must depend on everything that it encrypts.
        Bytes key = keyedHash(seed, blob(context), blob(line));
        try {
            return new Wire.DirectSealedLine(note(context, key, key, readers), encrypt(key, context, pad(line)));
        } catch (InvalidCipherTextException e) {
            throw new SyndicException("cannot encrypt the payment", e);
        }
    }

    /** Returns the note that follows a return, with its reason for the customer's bank. The key must be random. */
    static Wire.Instruction words(Digest chain, AccountId author, String words, List<Bytes> readers, Bytes key) {
        byte[] text = words.getBytes(StandardCharsets.UTF_8);
        byte[] plaintext = ByteBuffer.allocate(KEY_BYTES + Short.BYTES + WORDS_BYTES_MAX).order(ByteOrder.LITTLE_ENDIAN)
                .put(key.toByteArray()).putShort((short) text.length).put(text).array();
        var note = note(encode(Hash.text("direct words"), chain, author), key, Bytes.of(plaintext), readers);
        return new Wire.Instruction.Sealed(new Wire.SealedInstruction.Attach(author, author, note));
    }

    /** The plaintext begins with the key. */
    private static Wire.SealedNote note(Bytes context, Bytes key, Bytes plaintext, List<Bytes> readers) {
        if (readers.isEmpty() || readers.stream().anyMatch(reader -> reader.length() != KEY_BYTES)) {
            throw new NoResponseException("the response has no valid sealing key of the payee's bank");
        }
        List<Wire.SealedEnvelope> envelopes =
                readers.stream().distinct().sorted().map(reader -> envelope(reader, key, plaintext, context)).toList();
        return new Wire.SealedNote(new Digest(deriveKey("interbank note", Hash.raw(plaintext))), envelopes);
    }

    /** Returns BLAKE3 in keyed mode of the concatenated encodings. */
    static Bytes keyedHash(Bytes key, Encodable... values) {
        return hash(Blake3Parameters.key(key.toByteArray()), values);
    }

    /** Returns BLAKE3 in key-derivation mode of the concatenated encodings. */
    static Bytes deriveKey(String use, Encodable... material) {
        String context = "syndic 2026 " + use + " v1";
        return hash(Blake3Parameters.context(context.getBytes(StandardCharsets.US_ASCII)), material);
    }

    /** Wraps bytes with their length. */
    static Encodable blob(Bytes value) {
        return sequence(Hash.integer(value.length()), Hash.raw(value));
    }

    static Encodable option(Optional<Encodable> value) {
        return value.map(present -> sequence(Hash.integer(1), present)).orElse(Hash.integer(0));
    }

    static Encodable sequence(Encodable... values) {
        return out -> List.of(values).forEach(value -> value.write(out));
    }

    static Bytes encode(Encodable... values) {
        return Bytes.of(sequence(values).encode());
    }

    /** The ephemeral key follows from the content key, so that each reader can check the envelopes of the others. */
    private static Wire.SealedEnvelope envelope(Bytes reader, Bytes key, Bytes plaintext, Bytes context) {
        var hpke = new HPKE(HPKE.mode_base, HPKE.kem_X25519_SHA256, HPKE.kdf_HKDF_SHA256, HPKE.aead_CHACHA20_POLY1305);
        Bytes material = keyedHash(key, Hash.raw(reader), blob(context), Hash.raw(plaintext));
        try {
            var sender = hpke.setupBaseS(
                    hpke.deserializePublicKey(reader.toByteArray()), INFO, hpke.deriveKeyPair(material.toByteArray()));
            byte[] ciphertext = sender.seal(context.toByteArray(), plaintext.toByteArray());
            return new Wire.SealedEnvelope(reader, Bytes.of(Arrays.concatenate(sender.getEncapsulation(), ciphertext)));
        } catch (InvalidCipherTextException | IllegalStateException e) {
            // For example, a point of low order.
            throw new SyndicException("cannot seal to the key " + reader + ": " + e.getMessage(), e);
        }
    }

    /** Returns the length, the line, and as many zeros as make the encrypted body a power of two. */
    private static byte[] pad(Bytes line) {
        int bodyBytes = BODY_BYTES_MIN;
        while (bodyBytes < Short.BYTES + line.length() + TAG_BYTES) {
            bodyBytes *= 2;
        }
        return ByteBuffer.allocate(bodyBytes - TAG_BYTES).order(ByteOrder.LITTLE_ENDIAN)
                .putShort((short) line.length()).put(line.toByteArray()).array();
    }

    private static Bytes encrypt(Bytes key, Bytes context, byte[] plaintext) throws InvalidCipherTextException {
        var cipher = new ChaCha20Poly1305();
        cipher.init(true, new AEADParameters(
                new KeyParameter(key.toByteArray()), TAG_BYTES * Byte.SIZE, new byte[NONCE_BYTES],
                context.toByteArray()));
        byte[] body = new byte[cipher.getOutputSize(plaintext.length)];
        cipher.doFinal(body, cipher.processBytes(plaintext, 0, plaintext.length, body, 0));
        return Bytes.of(body);
    }

    private static Bytes hash(Blake3Parameters mode, Encodable... values) {
        var hasher = new Blake3Digest();
        hasher.init(mode);
        byte[] input = sequence(values).encode();
        hasher.update(input, 0, input.length);
        byte[] digest = new byte[KEY_BYTES];
        hasher.doFinal(digest, 0);
        return Bytes.of(digest);
    }
}
