package org.syndic.api;

import java.util.Optional;

/** An error response of a node (RFC 9457). Branch on {@code code}, never on {@code detail}. */
public record Problem(
        int status, String code, String detail, Optional<String> hint, Optional<String> field,
        Optional<Refusal> refusal) { }
