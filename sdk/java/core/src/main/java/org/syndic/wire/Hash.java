package org.syndic.wire;

import java.nio.charset.StandardCharsets;
import org.bouncycastle.crypto.digests.Blake3Digest;
import org.bouncycastle.crypto.params.Blake3Parameters;

/** The uses of BLAKE3. Each has its own context string, so that no digest can pass for one of another use. */
public enum Hash {
    GENESIS("genesis"),
    TRANSACTION_ID("transaction id"),
    VALIDATOR_SET("validator set"),
    EPOCH_TERMS("epoch terms"),
    ATTESTATION("attestation"),
    STATE_KEY("state key"),
    STATE_VALUE("state value"),
    RECEIPT("receipt"),
    RECEIPT_NODE("receipt node"),
    RECEIPTS_ROOT("receipts root"),
    NAME("name"),
    DOCUMENT("document");

    private final byte[] context;

    Hash(String use) {
        context = ("syndic 2026 " + use + " v1").getBytes(StandardCharsets.US_ASCII);
    }

    /** Hashes the concatenated encodings of the values. */
    public Digest of(Encodable... values) {
        Blake3Digest hasher = new Blake3Digest();
        hasher.init(Blake3Parameters.context(context));
        return finish(hasher, values);
    }

    /** Hashes a prefix and the values without a context, as the state tree does. */
    public static Digest plain(String prefix, Encodable... values) {
        Blake3Digest hasher = new Blake3Digest();
        byte[] bytes = prefix.getBytes(StandardCharsets.UTF_8);
        hasher.update(bytes, 0, bytes.length);
        return finish(hasher, values);
    }

    /** Wraps an unsigned integer as input to a hash. */
    public static Encodable integer(long value) {
        return out -> out.integer(value);
    }

    /** Wraps bytes as input to a hash, without their length. */
    public static Encodable raw(Bytes value) {
        return out -> out.raw(value.toByteArray());
    }

    /** Wraps a text as input to a hash. */
    public static Encodable text(String value) {
        return out -> out.sized(value.getBytes(StandardCharsets.UTF_8));
    }

    private static Digest finish(Blake3Digest hasher, Encodable... values) {
        for (Encodable value : values) {
            byte[] bytes = value.encode();
            hasher.update(bytes, 0, bytes.length);
        }
        byte[] digest = new byte[32];
        hasher.doFinal(digest, 0);
        return new Digest(Bytes.of(digest));
    }
}
