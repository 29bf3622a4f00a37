package org.syndic.api;

import java.time.Instant;
import org.syndic.wire.Digest;

/** The state of a node. {@code height} is its latest executed block. */
public record Status(
        Digest chain, String name, String version, long height, long attestedHeight, long epoch, Instant blockTime,
        boolean isSynced) { }
