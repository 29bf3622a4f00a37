package org.syndic;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Digest;
import org.syndic.wire.InstitutionCode;
import org.syndic.wire.Unsigned;

/** An immutable filter for bookings. Each method returns a copy with one more condition. */
public final class BookingQuery {
    private final Map<String, Object> parameters;

    private BookingQuery(Map<String, Object> parameters) {
        this.parameters = parameters;
    }

    /** Selects every payment once. */
    public static BookingQuery all() {
        return new BookingQuery(Map.of());
    }

    /** Selects the bookings of an account. */
    public static BookingQuery of(AccountId account) {
        return all().with("account", account);
    }

    /** Selects the bookings of an institution's accounts. */
    public static BookingQuery of(InstitutionCode institution) {
        return all().with("institution", institution);
    }

    /** Keeps the bookings in this asset. */
    public BookingQuery asset(AssetCode asset) {
        return with("asset", asset);
    }

    /** Keeps the bookings of exactly this amount. */
    public BookingQuery amount(Amount amount) {
        return with("amount", amount);
    }

    /** Keeps the bookings from or to this account. */
    public BookingQuery counterparty(AccountId account) {
        return with("counterparty", account);
    }

    /** Keeps the bookings of this transaction. */
    public BookingQuery transaction(Digest id) {
        return with("transaction", id);
    }

    /** Keeps the bookings of this run. */
    public BookingQuery run(String run) {
        return with("run", run);
    }

    /** Keeps the bookings with this order id. */
    public BookingQuery order(String order) {
        return with("order", order);
    }

    /** Keeps the bookings with this end-to-end id. */
    public BookingQuery endToEndId(String id) {
        return with("end_to_end_id", id);
    }

    /** Keeps the bookings from this time on. */
    public BookingQuery from(Instant time) {
        return with("from", Long.toUnsignedString(Unsigned.toMillis(time)));
    }

    /** Keeps the bookings before this time. */
    public BookingQuery until(Instant time) {
        return with("until", Long.toUnsignedString(Unsigned.toMillis(time)));
    }

    /** Reverses the order, which is oldest first by default. */
    public BookingQuery newestFirst() {
        return with("newest_first", true);
    }

    /** Sets about how many bookings one request fetches: 100 by default, and at most 10,000. */
    public BookingQuery pageSize(int size) {
        return with("limit", size);
    }

    Request request() {
        return Request.get("/v1/bookings").with(parameters);
    }

    /** Throws if a page has a booking of another account or asset. */
    void check(JsonNode page) {
        Map<String, Object> subject = new TreeMap<>(parameters);
        subject.keySet().retainAll(Set.of("account", "asset"));
        page.path("bookings").forEach(booking -> Json.about(booking, subject));
    }

    private BookingQuery with(String name, Object value) {
        Map<String, Object> copy = new TreeMap<>(parameters);
        copy.put(name, Objects.requireNonNull(value, name));
        return new BookingQuery(copy);
    }
}
