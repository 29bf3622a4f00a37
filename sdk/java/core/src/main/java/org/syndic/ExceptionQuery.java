package org.syndic;

import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.TreeMap;
import org.syndic.wire.AccountId;
import org.syndic.wire.InstitutionCode;

/** An immutable selection for {@link Client#exceptions}. Each method returns a copy with one more setting. */
public final class ExceptionQuery {
    private final Map<String, Object> parameters;

    private ExceptionQuery(Map<String, Object> parameters) {
        this.parameters = parameters;
    }

    /** Selects the exceptions of an account. */
    public static ExceptionQuery of(AccountId account) {
        return new ExceptionQuery(Map.of("account", account));
    }

    /** Selects the exceptions of an institution and all its accounts. */
    public static ExceptionQuery of(InstitutionCode institution) {
        return new ExceptionQuery(Map.of("institution", institution));
    }

    /** Sets the first day. By default, the period has 30 days. */
    public ExceptionQuery from(LocalDate day) {
        return with("from", day);
    }

    /** Sets the last day, which is included. By default, the period has no end. */
    public ExceptionQuery to(LocalDate day) {
        return with("to", day);
    }

    /** Sets the time zone in which days begin and times are shown. The default is UTC. */
    public ExceptionQuery timeZone(ZoneId zone) {
        return with("time_zone", ZoneOffset.UTC.equals(zone) ? "UTC" : zone);
    }

    Request request() {
        return Request.get("/v1/exceptions").with(parameters);
    }

    private ExceptionQuery with(String name, Object value) {
        Map<String, Object> more = new TreeMap<>(parameters);
        more.put(name, Arguments.required(name, value));
        return new ExceptionQuery(more);
    }
}
