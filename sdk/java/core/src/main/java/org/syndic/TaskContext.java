package org.syndic;

import java.math.BigDecimal;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.syndic.api.Booking;
import org.syndic.api.Direction;
import org.syndic.task.Entry;
import org.syndic.wire.AssetCode;

/** The parts of a client that its tasks share. It is thread-safe. */
final class TaskContext {
    private final Client client;
    private final Transport transport;
    private final NodeClock clock;
    /** The decimals of an asset never change. */
    private final Map<AssetCode, Integer> decimals;

    TaskContext(Client client, Transport transport, NodeClock clock) {
        this(client, transport, clock, new ConcurrentHashMap<>());
    }

    private TaskContext(Client client, Transport transport, NodeClock clock, Map<AssetCode, Integer> decimals) {
        this.client = client;
        this.transport = transport;
        this.clock = clock;
        this.decimals = decimals;
    }

    /** Returns the context of one call, which only the calling thread uses. */
    TaskContext within(TaskTimer timer) {
        Transport view = transport.within(timer);
        return new TaskContext(new Client(view, clock, false), view, clock, decimals);
    }

    Client client() {
        return client;
    }

    Transport transport() {
        return transport;
    }

    NodeClock clock() {
        return clock;
    }

    int decimals(AssetCode asset) {
        // Not computeIfAbsent, which would block other threads, uninterruptibly, during the request.
        Integer known = decimals.get(asset);
        if (known == null) {
            known = client.asset(asset).decimals();
            decimals.put(asset, known);
        }
        return known;
    }

    Entry entry(Booking booking) {
        int scale = decimals(booking.asset());
        BigDecimal amount = booking.amount().toDecimal(scale);
        return new Entry(booking.payment(), booking.transaction(), booking.time(), booking.asset(),
                booking.direction() == Direction.DEBIT ? amount.negate() : amount, booking.balance().toDecimal(scale),
                booking.kind(), booking.counterparty(), booking.endToEndId(), booking.remittance(), booking.returns());
    }
}
