package org.syndic.wire;

/** The bytes are not the canonical encoding of a value of the expected type. */
public final class DecodeException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    DecodeException(String message) {
        super(message);
    }
}
