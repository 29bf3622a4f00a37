package org.syndic;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.syndic.Checkouts.Checkout;
import org.syndic.task.OrderState;
import org.syndic.task.RequestOutcome;
import org.syndic.task.RequestResult;
import org.syndic.task.TaskOutcome;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.Wire;

/** A shop's orders. The node says what to send, and the ledger refuses that if the order has changed since. */
final class ShopOrders {
    /** How often a call follows a new plan after the order has changed under it. */
    static final int PLANS_MAX = 4;

    record Plan(
            boolean needsLink, Optional<Checkout> checkout, Optional<String> cancels, Optional<String> key,
            Optional<Short> utcOffset) { }

    record ShopOrder(
            OrderState.Status status, Optional<Checkout> checkout, Amount held, Amount paid, Amount refunded,
            Amount refundable, Optional<Amount> refundPending, Optional<Amount> refundReturned,
            Optional<String> payment) { }

    private ShopOrders() { }

    private static ShopOrder read(Transport transport, AccountId payee, String order) {
        Request request = Request.get("/v1/shop-order").with("account", Arguments.required("payee", payee))
                .with("order", Arguments.required("order", order));
        return transport.read(request, json -> Json.convert(json, ShopOrder.class));
    }

    static OrderState state(Transport transport, AccountId payee, String order) {
        ShopOrder found = read(transport, payee, order);
        Optional<Checkout> checkout = found.checkout();
        int decimals = checkout.map(Checkout::decimals).orElse(0);
        Optional<String> link = checkout.filter(own -> own.status() == RequestOutcome.Status.OPEN)
                .map(own -> Checkouts.link(transport, own));
        return new OrderState(found.status(), checkout.map(Checkout::request), link,
                checkout.flatMap(Checkout::amount).map(units -> units.toDecimal(decimals)),
                checkout.flatMap(Checkout::payer), found.payment(), found.held().toDecimal(decimals),
                found.paid().toDecimal(decimals), found.refunded().toDecimal(decimals),
                found.refundable().toDecimal(decimals), found.refundPending().orElse(Amount.ZERO).toDecimal(decimals),
                found.refundReturned().orElse(Amount.ZERO).toDecimal(decimals));
    }

    static Plan plan(Transport transport, Request query) {
        return transport.read(query, json -> Json.convert(json, Plan.class));
    }

    /** Gives an order one payable link. {@code create} makes the request and its offer, at a time and a UTC offset. */
    static RequestResult link(
            Task task, Wire.Actor owner, Request query,
            BiFunction<Instant, Optional<Short>, List<Wire.Instruction>> create) {
        Transport transport = task.context().transport();
        for (int attempt = 0; attempt < PLANS_MAX; attempt++) {
            Plan plan = plan(transport, query);
            if (!plan.needsLink() && plan.checkout().isPresent()) {
                return kept(transport, plan.checkout().get());
            }
            String key = plan.key().orElseThrow(() -> new NoResponseException("the plan for the order has no key"));
            TaskResult result = task.perform((now, start) -> {
                List<Wire.Instruction> instructions = new ArrayList<>();
                plan.cancels().ifPresent(id -> instructions.add(new Wire.Instruction.RequestCancel(Checkouts.id(id))));
                instructions.addAll(create.apply(now, plan.utcOffset()));
                instructions.add(Task.claim(owner, key));
                return instructions;
            }, false);
            if (!wasOvertaken(result)) {
                return Checkouts.withLink(transport, result);
            }
        }
        return Checkouts.withLink(transport,
                TaskResults.unknown(Optional.empty(), Optional.empty(), "other calls keep changing the order"));
    }

    /** Returns whether another call, a payment or the deadline came between a plan and its transaction. */
    static boolean wasOvertaken(TaskResult result) {
        return result.outcome() == TaskOutcome.ALREADY_DONE || result.outcome() == TaskOutcome.KEY_CONFLICT
                || result.code().filter(Set.of("request_paid", "request_over")::contains).isPresent();
    }

    private static RequestResult kept(Transport transport, Checkout checkout) {
        Optional<String> request = Optional.of(checkout.request());
        if (checkout.status() == RequestOutcome.Status.DONE) {
            TaskResult paid = TaskResults.refused(Optional.empty(), Optional.empty(), "order_paid",
                    "the order is paid or authorised, so it gets no new link");
            return new RequestResult(paid, request, Optional.empty(), Optional.of(checkout.status()));
        }
        TaskResult open = TaskResults.result(TaskOutcome.ALREADY_DONE,
                Optional.of(Checkouts.id(checkout.request()).transaction()), Optional.empty(), Optional.empty(),
                "the order has an open link with these terms");
        return new RequestResult(
                open, request, Optional.of(Checkouts.link(transport, checkout)), Optional.of(checkout.status()));
    }
}
