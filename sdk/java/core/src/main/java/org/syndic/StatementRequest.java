package org.syndic;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import org.syndic.task.Entry;
import org.syndic.task.Statement;
import org.syndic.wire.AccountId;
import org.syndic.wire.AssetCode;

/** The arguments of {@link Client#statement}. Each method changes the request and returns it. */
public final class StatementRequest {
    private AccountId account;
    private AssetCode asset;
    private Instant since;
    private Instant until;

    /** Required. Sets the account. */
    public StatementRequest account(AccountId value) {
        account = Arguments.required("account", value);
        return this;
    }

    /** Is like {@link #account(AccountId)}. */
    public StatementRequest account(String text) {
        return account(AccountId.parse(text));
    }

    /** Required. Sets the asset. */
    public StatementRequest asset(AssetCode value) {
        asset = Arguments.required("asset", value);
        return this;
    }

    /** Is like {@link #asset(AssetCode)}. */
    public StatementRequest asset(String text) {
        return asset(new AssetCode(text));
    }

    /** Sets the start of the period. The default is the chain's start. */
    public StatementRequest since(Instant value) {
        since = Arguments.required("since", value);
        return this;
    }

    /** Sets the end of the period, which is not part of it. By default there is none. */
    public StatementRequest until(Instant value) {
        until = Arguments.required("until", value);
        return this;
    }

    Statement run(TaskContext context) {
        if (since != null && until != null && !since.isBefore(until)) {
            throw new IllegalArgumentException("since (" + since + ") must be before until (" + until + ")");
        }
        BookingQuery all = BookingQuery.of(Arguments.required("account", account))
                .asset(Arguments.required("asset", asset));
        int decimals = context.decimals(asset);
        BookingQuery period = since == null ? all : all.from(since);
        period = until == null ? period : period.until(until);
        List<Entry> entries = context.client().bookings(period.pageSize(1000)).stream().map(context::entry).toList();
        if (entries.isEmpty()) {
            BigDecimal balance = since == null ? initialBalance(context, all, decimals) : context.client()
                    .bookings(all.until(since).newestFirst().pageSize(1)).find(booking -> true)
                    .map(booking -> context.entry(booking).balance())
                    .orElseGet(() -> initialBalance(context, all, decimals));
            return new Statement(account, asset, balance, balance, entries);
        }
        BigDecimal opening = entries.getFirst().balance().subtract(entries.getFirst().amount());
        return new Statement(account, asset, opening, entries.getLast().balance(), entries);
    }

    /** Returns the balance from the genesis, which has no booking. */
    private BigDecimal initialBalance(TaskContext context, BookingQuery all, int decimals) {
        // Read first: if no booking is found afterwards, it has never changed.
        var current = context.client().balance(account, asset);
        return context.client().bookings(all.pageSize(1)).stream().findFirst().map(context::entry)
                .map(first -> first.balance().subtract(first.amount()))
                .orElseGet(() -> current.available().toDecimal(decimals).add(current.held().toDecimal(decimals)));
    }
}
