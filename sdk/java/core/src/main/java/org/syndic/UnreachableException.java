package org.syndic;

/** No connection could be made, or the TLS handshake failed. The request was not sent. */
public final class UnreachableException extends SyndicException {
    private static final long serialVersionUID = 1L;

    UnreachableException(String message, Throwable cause) {
        super(message, cause);
    }
}
