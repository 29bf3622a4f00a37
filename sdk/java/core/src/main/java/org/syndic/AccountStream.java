package org.syndic;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Function;
import org.syndic.api.Booking;
import org.syndic.api.Event;
import org.syndic.api.TransactionState;
import org.syndic.task.AccountAction;
import org.syndic.task.AccountEvent;
import org.syndic.task.Entry;
import org.syndic.wire.AccountId;

/**
 * The applied transactions of an account, in order and each once. Iteration waits for the next one, and ends when any
 * thread closes the stream. Failures are those of {@link EventStream#next}; after one, the stream stays usable.
 */
public final class AccountStream implements Iterable<AccountEvent>, AutoCloseable {
    private static final Duration WAIT = Duration.ofMinutes(1);

    private final TaskContext context;
    private final AccountId account;
    private final EventStream events;
    /** The event that an iterator has announced, but not yet returned. */
    private Optional<AccountEvent> ahead = Optional.empty();

    record Details(List<Booking> bookings, List<String> kinds, List<AccountAction> actions) { }

    AccountStream(TaskContext context, AccountId account, String after) {
        this.context = context;
        this.account = account;
        this.events = context.client().events(
                EventQuery.of(account).withDetails().after(after).onChain(context.clock().chain()));
    }

    /** Returns the next event, or nothing if the timeout passes or the stream is closed. */
    public Optional<AccountEvent> poll(Duration timeout) {
        Deadline deadline = new Deadline(timeout);
        Optional<AccountEvent> event = ahead;
        ahead = Optional.empty();
        try {
            while (event.isEmpty()) {
                event = events.poll(deadline.left(), this::convert).flatMap(Function.identity());
                if (deadline.hasPassed()) {
                    break;
                }
            }
        } catch (IllegalStateException e) {
            if (!events.isClosed()) {
                throw e;
            }
        }
        return event;
    }

    @Override
    public Iterator<AccountEvent> iterator() {
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                while (ahead.isEmpty() && !events.isClosed()) {
                    ahead = poll(WAIT);
                }
                return ahead.isPresent();
            }

            @Override
            public AccountEvent next() {
                if (!hasNext()) {
                    throw new NoSuchElementException("the stream is closed");
                }
                return poll(Duration.ZERO).orElseThrow();
            }
        };
    }

    @Override
    public void close() {
        events.close();
    }

    private Optional<AccountEvent> convert(Event event, JsonNode json) {
        if (!(event instanceof Event.Transaction each) || each.state() != TransactionState.APPLIED) {
            return Optional.empty();
        }
        Details details = Json.convert(json, Details.class);
        List<Entry> entries = details.bookings().stream()
                .filter(booking -> booking.account().equals(account)).map(context::entry).toList();
        List<AccountAction> actions = json.has("actions") ? details.actions() : details.kinds().stream()
                .filter(kind -> !"idempotency-key".equals(kind) && !"idempotency-dated-key".equals(kind))
                .map(kind -> Json.convert(Json.of(Map.of("kind", kind)), AccountAction.class)).toList();
        return Optional.of(
                new AccountEvent(each.cursor(), each.transaction(), each.height(), each.time(), entries, actions));
    }
}
