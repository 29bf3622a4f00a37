package org.syndic;

import java.util.Optional;
import org.syndic.wire.AccountId;
import org.syndic.wire.Digest;

/** Which events to stream, and from where. Without a cursor, a stream starts with the next block. */
public final class EventQuery {
    private final Request request;
    private final Optional<String> cursor;
    private final Optional<Digest> chain;

    private EventQuery(Request request, Optional<String> cursor, Optional<Digest> chain) {
        this.request = request;
        this.cursor = cursor;
        this.chain = chain;
    }

    /** Selects blocks only. */
    public static EventQuery blocks() {
        return new EventQuery(Request.get("/v1/events"), Optional.empty(), Optional.empty());
    }

    /** Selects blocks and all transactions. */
    public static EventQuery transactions() {
        return new EventQuery(blocks().request.with("transactions", true), Optional.empty(), Optional.empty());
    }

    /** Selects the transactions that concern an account. */
    public static EventQuery of(AccountId account) {
        return new EventQuery(blocks().request.with("account", account), Optional.empty(), Optional.empty());
    }

    /** Starts after a stored cursor. {@code 0:0} is the start of the chain. */
    public EventQuery after(String storedCursor) {
        return new EventQuery(request, Optional.of(storedCursor), chain);
    }

    /** Refuses nodes of any other chain. A cursor does not identify its chain, so store the two together. */
    public EventQuery onChain(Digest storedChain) {
        return new EventQuery(request, cursor, Optional.of(storedChain));
    }

    EventQuery withDetails() {
        return new EventQuery(request.with("details", true), cursor, chain);
    }

    Request request() {
        return request;
    }

    Optional<String> cursor() {
        return cursor;
    }

    Optional<Digest> chain() {
        return chain;
    }
}
