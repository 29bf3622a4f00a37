package org.syndic.wire;

/** A value that has an encoding in the wire format. */
public interface Encodable {
    /** Appends the encoding. */
    void write(Encoder out);

    /** Returns the canonical encoding. */
    default byte[] encode() {
        Encoder out = new Encoder();
        write(out);
        return out.toByteArray();
    }
}
