package org.syndic;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiFunction;
import org.syndic.api.Event;
import org.syndic.api.Problem;
import org.syndic.wire.Digest;

/**
 * Events in order and each once. After a broken connection, the stream resumes at any node after the last event that
 * it delivered. It stays usable after an exception. One thread reads it, and any thread may close it.
 */
public final class EventStream implements AutoCloseable {
    /** Nodes send a keep-alive every 15 seconds. */
    private static final Duration SILENCE_MAX = Duration.ofSeconds(45);

    private final Transport transport;
    private final Request request;
    private Optional<String> cursor;
    private Optional<Digest> chain;
    private int node;
    private EventParser parser = new EventParser();
    private Deadline silence = new Deadline(SILENCE_MAX);
    private volatile Body body;
    private volatile boolean isClosed;

    EventStream(Transport transport, EventQuery query) {
        this.transport = transport;
        this.request = query.request();
        this.cursor = query.cursor();
        this.chain = query.chain();
        this.node = transport.current();
        connect(false);
    }

    /**
     * Waits for the next event.
     *
     * @throws CursorUnavailableException if continuing would skip events
     * @throws SyndicException if no node answers within the client's request timeout, or an event is invalid
     * @throws IllegalStateException if the stream is closed
     */
    public Event next() {
        Optional<Event> event = Optional.empty();
        while (event.isEmpty()) {
            event = poll(SILENCE_MAX);
        }
        return event.get();
    }

    /** Is like {@link #next}, but returns nothing after the timeout. Reconnecting can take longer. */
    public Optional<Event> poll(Duration timeout) {
        return poll(timeout, (event, json) -> event);
    }

    /** Converts the next event. If the conversion fails, the cursor stays, and the event is read again. */
    <T> Optional<T> poll(Duration timeout, BiFunction<Event, JsonNode, T> convert) {
        Deadline deadline = new Deadline(timeout);
        Backoff backoff = new Backoff(20, 2000);
        do {
            requireOpen();
            if (body == null && !connect(true)) {
                backoff.pause(deadline);
                continue;
            }
            try {
                Optional<JsonNode> json = parser.poll().or(() -> receive(deadline)).map(Json::parse);
                if (json.isPresent()) {
                    Event event = parse(json.get());
                    T converted = convert.apply(event, json.get());
                    cursor = Optional.of(event.cursor());
                    return Optional.of(converted);
                }
            } catch (RuntimeException e) {
                // An invalid event is reported, because skipping it would leave a gap.
                body.close();
                body = null;
                if (e instanceof NoResponseException) {
                    node = transport.failOver(node);
                }
                throw e;
            }
            if (body == null) {
                backoff.pause(deadline);
            }
        } while (!deadline.hasPassed());
        return Optional.empty();
    }

    /** Returns the cursor to store for {@link EventQuery#after}: that of the last event, or the starting point. */
    public String cursor() {
        return cursor.orElseThrow();
    }

    /** Returns the chain id to store for {@link EventQuery#onChain}. */
    public Digest chain() {
        return chain.orElseThrow();
    }

    @Override
    public void close() {
        isClosed = true;
        Optional.ofNullable(body).ifPresent(Body::close);
    }

    /** Reads one chunk, and disconnects if the connection has ended or is silent. */
    private Optional<byte[]> receive(Deadline deadline) {
        byte[] chunk = body.read(deadline.left(silence.left()));
        requireOpen();
        if (chunk.length > 0) {
            silence = new Deadline(SILENCE_MAX);
            parser.feed(chunk);
            boolean isKeepAlive = chunk[0] == ':';
            if (isKeepAlive && transport.nodeCount() > 1 && !isCurrent()) {
                disconnect();
                return Optional.empty();
            }
        } else if (body.hasEnded() || silence.hasPassed()) {
            disconnect();
        }
        return parser.poll();
    }

    private boolean isCurrent() {
        try {
            transport.checkCurrent(node);
            return true;
        } catch (UnreachableException | NoResponseException | ProblemException e) {
            return false;
        }
    }

    /** With {@code outlastsHalt}, it returns false instead of failing if the nodes answer, but none is current. */
    private boolean connect(boolean outlastsHalt) {
        Deadline deadline = new Deadline(transport.timeout());
        Backoff backoff = new Backoff(20, 2000);
        while (true) {
            SyndicException failure = null;
            Problem notFound = null;
            boolean mayRecover = false;
            boolean isHalted = false;
            for (int tried = 0; tried < transport.nodeCount(); tried++) {
                requireOpen();
                try {
                    open();
                    return true;
                } catch (UnreachableException | NoResponseException e) {
                    failure = e;
                    mayRecover |= e instanceof NoResponseException;
                } catch (ProblemException e) {
                    failure = e;
                    if (e.problem().status() == 404 && cursor.isPresent()) {
                        // Another node may keep more history.
                        notFound = e.problem();
                    } else if (Transport.isTemporary(e.problem())) {
                        mayRecover = true;
                        isHalted |= e instanceof StaleException;
                    } else {
                        throw e;
                    }
                }
                node = transport.failOver(node);
            }
            if (notFound != null && (!mayRecover || deadline.hasPassed())) {
                throw new CursorUnavailableException(cursor(), notFound);
            }
            if (outlastsHalt && isHalted && notFound == null) {
                return false;
            }
            if (deadline.hasPassed()) {
                throw failure;
            }
            backoff.pause(deadline);
        }
    }

    private void open() {
        Request resumed = cursor.map(after -> request.with("after", after)).orElse(request);
        Transport.Response response = transport.open(
                node, chain.map(id -> resumed.with("chain", id)).orElse(resumed), new Deadline(transport.timeout()),
                Transport.Stale.REJECT);
        Optional<String> start = cursor.or(() -> response.headers().firstValue("Syndic-Cursor"));
        Optional<Digest> served = chain.or(() -> response.headers().firstValue("Syndic-Chain").map(Digest::parse));
        if (start.isEmpty() || served.isEmpty()) {
            response.body().close();
            throw new NoResponseException("the event stream lacks the header Syndic-Cursor or Syndic-Chain");
        }
        cursor = start;
        chain = served;
        parser = new EventParser();
        silence = new Deadline(SILENCE_MAX);
        body = response.body();
        if (isClosed) {
            body.close();
        }
    }

    private void disconnect() {
        body.close();
        body = null;
        node = transport.failOver(node);
    }

    boolean isClosed() {
        return isClosed;
    }

    private void requireOpen() {
        if (isClosed) {
            throw new IllegalStateException("the event stream is closed");
        }
    }

    private static Event parse(JsonNode json) {
        if ("block".equals(json.path("kind").asText())) {
            return Json.convert(json, Event.Block.class);
        }
        return Json.convert(json, Event.Transaction.class);
    }
}
