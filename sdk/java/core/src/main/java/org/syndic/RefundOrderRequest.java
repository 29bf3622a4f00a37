package org.syndic;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.Wire;

/** The arguments of {@link Client#refundOrder}. */
public final class RefundOrderRequest extends TaskRequest<RefundOrderRequest> {
    /** The refusals which mean that another refund came between a plan and its transaction. */
    private static final Set<String> REFUNDED_SINCE =
            Set.of("return_repeated", "return_exceeds_payment", "card_changed", "not_redeemed");

    private AccountId payee;
    private String order;
    private Optional<BigDecimal> amount = Optional.empty();

    /** Required. Sets the account that was paid. It signs. */
    public RefundOrderRequest payee(AccountId value) {
        payee = Arguments.required("payee", value);
        return this;
    }

    /** Is like {@link #payee(AccountId)}. */
    public RefundOrderRequest payee(String text) {
        return payee(AccountId.parse(text));
    }

    /** Required. Sets the order that a {@link CheckoutRequest} has named. */
    public RefundOrderRequest order(String value) {
        order = Arguments.required("order", value);
        return this;
    }

    /** Sets the amount in the asset's unit, such as 12.50. The default is all that is left. */
    public RefundOrderRequest amount(BigDecimal value) {
        amount = Optional.of(Arguments.positive("amount", value));
        return this;
    }

    /** Is like {@link #amount(BigDecimal)}. */
    public RefundOrderRequest amount(String text) {
        return amount(Arguments.decimal("amount", text));
    }

    TaskResult run(Task task) {
        Transport transport = task.context().transport();
        ShopOrders.ShopOrder found = ShopOrders.read(transport, payee, order);
        Optional<Checkouts.Checkout> checkout = found.checkout().filter(own -> "payment".equals(own.kind()));
        if (checkout.isEmpty() || found.payment().isEmpty()) {
            return TaskResults.refused(
                    Optional.empty(), Optional.empty(), "order_not_paid", "no payment has paid this order");
        }
        String payment = found.payment().get();
        Optional<Amount> asked = amount.map(value -> task.amount("amount", value, checkout.get().asset()));
        Request undated = Request.get("/v1/refund-plan").with("account", payee).with("payment", payment)
                .with("idempotency_key", task.key());
        Request whole = task.date().map(date -> undated.with("key_date", date)).orElse(undated);
        Request query = asked.map(units -> whole.with("amount", units)).orElse(whole);
        for (int attempt = 0; attempt < ShopOrders.PLANS_MAX; attempt++) {
            RefundPlan plan = transport.read(query, json -> Json.convert(json, RefundPlan.class));
            if (!"ready".equals(plan.status())) {
                return plan.result();
            }
            List<Wire.Instruction> instructions = plan.instructions(payment, asked.orElse(Amount.MAX));
            TaskResult result = task.perform((now, start) -> instructions, false);
            if (!ShopOrders.wasOvertaken(result) && result.code().filter(REFUNDED_SINCE::contains).isEmpty()) {
                return result;
            }
        }
        return TaskResults.unknown(Optional.empty(), Optional.empty(), "other calls keep refunding the order");
    }
}
