package org.syndic.wire;

/** The tag and the text prefix of all keys and signatures on the wire, also of those of a {@link KeyScheme}. */
final class Scheme {
    static final String PREFIX = "ed25519:";

    private Scheme() { }

    static Bytes parse(String text) {
        if (!text.startsWith(PREFIX)) {
            throw new IllegalArgumentException("a key or signature must start with " + PREFIX);
        }
        return Bytes.fromHex(text.substring(PREFIX.length()));
    }

    static Bytes read(Decoder in, int length) {
        int tag = in.tag();
        if (tag != 0) {
            throw Decoder.unknownTag("the signature scheme", tag);
        }
        return Bytes.of(in.raw(length));
    }

    static void write(Encoder out, Bytes bytes) {
        out.integer(0);
        out.raw(bytes.toByteArray());
    }
}
