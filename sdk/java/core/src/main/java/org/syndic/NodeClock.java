package org.syndic;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.syndic.wire.Digest;

/** The chain id and the time, as a node reports them. The local wall clock may be wrong, so it is never read. */
final class NodeClock {
    private static final Duration READING_AGE_MAX = Duration.ofSeconds(10);
    private static final Duration REFRESH_TIMEOUT = Duration.ofSeconds(2);
    private static final Request STATUS = Request.get("/v1/status");

    private final Transport transport;
    private volatile Digest chain;
    private volatile Sample latest;
    private volatile Deadline freshness = new Deadline(Duration.ZERO);

    record Reading(Digest chain, Instant nodeTime, Instant blockTime, Optional<Protocol> protocol) {
        Instant now() {
            return nodeTime.isAfter(blockTime) ? nodeTime : blockTime;
        }
    }

    record Protocol(int inForce) { }

    private record Sample(Instant time, long monotonicNanos) { }

    /** The chain is null if the first node to respond determines it. */
    NodeClock(Transport transport, Digest chain) {
        this.transport = transport;
        this.chain = chain;
    }

    Digest chain() {
        return chain == null ? read().chain() : chain;
    }

    /** Asks a node of the client's chain. */
    Reading read() {
        return read(transport);
    }

    Reading read(Transport view) {
        return view.read(STATUS, this::take);
    }

    /** Extrapolates from the latest reading. After the first reading, this works even if no node responds. */
    Instant estimate() {
        if (latest == null) {
            read();
        } else if (freshness.hasPassed()) {
            try {
                take(transport.call(transport.current(), STATUS, REFRESH_TIMEOUT));
            } catch (SyndicException e) {
                // Signing must not depend on one node. The submission fails over, and reports what is wrong.
                freshness = new Deadline(READING_AGE_MAX);
            }
        }
        Sample sample = latest;
        return sample.time().plusNanos(System.nanoTime() - sample.monotonicNanos());
    }

    /** Makes the next estimate ask a node if a transaction has expired: the node's clock may have jumped. */
    List<Outcome> observe(List<Outcome> outcomes) {
        if (outcomes.stream().anyMatch(Outcome.Expired.class::isInstance)) {
            freshness = new Deadline(Duration.ZERO);
        }
        return outcomes;
    }

    private Reading take(JsonNode json) {
        Reading reading = Json.convert(json, Reading.class);
        if (chain == null) {
            chain = reading.chain();
        } else if (!chain.equals(reading.chain())) {
            throw new NoResponseException("the node belongs to chain " + reading.chain() + ", but the client to chain "
                    + chain + ": check the node URLs");
        }
        latest = new Sample(reading.now(), System.nanoTime());
        freshness = new Deadline(READING_AGE_MAX);
        return reading;
    }
}
