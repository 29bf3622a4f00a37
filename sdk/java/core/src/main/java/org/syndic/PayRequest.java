package org.syndic;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.syndic.api.PayeeLocation.DepositAddress;
import org.syndic.api.PaymentCheck;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Wire;

/** The arguments of {@link Client#pay}. The payer signs. */
public final class PayRequest extends TaskRequest<PayRequest> {
    /** The transfer follows the claim of the key. */
    private static final int TRANSFER_INDEX = 1;
    private static final int PART_MAX = 65_535;

    private AccountId payer;
    private AccountId payee;
    private AssetCode asset;
    private BigDecimal amount;
    private Optional<String> remittance = Optional.empty();
    private Optional<String> endToEndId = Optional.empty();
    private PartyNames names = PartyNames.NONE;
    private boolean toBank;
    private Optional<String> invoice = Optional.empty();
    private Optional<String> supplier = Optional.empty();
    private Optional<Integer> part = Optional.empty();
    private boolean allowSimilar;

    /** Required. Sets the account that pays. */
    public PayRequest payer(AccountId value) {
        payer = Arguments.required("payer", value);
        return this;
    }

    /** Is like {@link #payer(AccountId)}. */
    public PayRequest payer(String text) {
        return payer(AccountId.parse(text));
    }

    /** Required. Sets the account that is paid. */
    public PayRequest payee(AccountId value) {
        payee = Arguments.required("payee", value);
        return this;
    }

    /** Is like {@link #payee(AccountId)}. */
    public PayRequest payee(String text) {
        return payee(AccountId.parse(text));
    }

    /** Required. Sets the asset. */
    public PayRequest asset(AssetCode value) {
        asset = Arguments.required("asset", value);
        return this;
    }

    /** Is like {@link #asset(AssetCode)}. */
    public PayRequest asset(String text) {
        return asset(new AssetCode(text));
    }

    /** Required. Sets the amount in the asset's unit, such as 12.50. It is never rounded. */
    public PayRequest amount(BigDecimal value) {
        amount = Arguments.positive("amount", value);
        return this;
    }

    /** Is like {@link #amount(BigDecimal)}. */
    public PayRequest amount(String text) {
        return amount(Arguments.decimal("amount", text));
    }

    /** Sets a text that appears with the payment. */
    public PayRequest remittance(String value) {
        remittance = Arguments.optional(value);
        return this;
    }

    /** Sets a reference that reaches the other party unchanged. */
    public PayRequest endToEndId(String value) {
        endToEndId = Arguments.optional(value);
        return this;
    }

    /** Sets the payee's name, of up to 140 characters. Only a payment to another ledger carries it. */
    public PayRequest payeeName(String value) {
        names = new PartyNames(names.payer(), Arguments.optional(value).orElse(""));
        return this;
    }

    /** Sets the payer's name in the same way. A private ledger's gateway sends the one in its records instead. */
    public PayRequest payerName(String value) {
        names = new PartyNames(Arguments.optional(value).orElse(""), names.payee());
        return this;
    }

    /** Confirms that a payment to a settlement account is meant for the bank itself, not for one of its customers. */
    public PayRequest toBank(boolean value) {
        toBank = value;
        return this;
    }

    /**
     * Sets the number of the invoice. From protocol 6 the ledger pays it once, under any idempotency key. It is also
     * the default remittance.
     */
    public PayRequest invoice(String value) {
        invoice = Optional.ofNullable(value);
        return this;
    }

    /** With an invoice: sets the supplier's number, if the payer's files declare one. */
    public PayRequest supplier(String value) {
        supplier = Optional.ofNullable(value);
        return this;
    }

    /** With an invoice: sets the number of the instalment. The default is 1. */
    public PayRequest part(int value) {
        if (value < 1 || value > PART_MAX) {
            throw new IllegalArgumentException("part must be 1 to " + PART_MAX + ", but is " + value);
        }
        part = Optional.of(value);
        return this;
    }

    /** Gives a person's answer to pay the invoice after {@code similar_order} or {@code invoice_returned}. */
    public PayRequest allowSimilar(boolean value) {
        allowSimilar = value;
        return this;
    }

    TaskResult run(Task task) {
        Arguments.required("payer", payer);
        Arguments.required("payee", payee);
        Amount units = task.amount("amount", amount, Arguments.required("asset", asset));
        var transfer = new Wire.Transfer(payer, payee, asset, new Wire.TransferAmount.Exact(units), Optional.empty(),
                endToEndId, remittance.or(() -> invoice), Optional.empty());
        var owner = new Wire.Actor.Account(payer);
        Routes routes = Routes.of(task, asset, List.of(payee));
        OtherBanks banks = task.otherBanks();
        Optional<DepositAddress> address = routes.deposit(payee);
        Optional<PaymentCheck> check = checkInvoice(task, units, address.isPresent());
        Optional<TaskResult> stopped = check.flatMap(found -> verdict(task, routes, found));
        if (stopped.isPresent()) {
            return stopped.get();
        }
        if (address.isPresent()) {
            List<Wire.Instruction> sealed = task.deposits().instructions(address.get(), transfer, names);
            TaskResult result = TaskResults.ofSealed(task.runReviewed(owner, sealed, toBank));
            result = banks.delivered(result, TRANSFER_INDEX, address.get().account());
            return TaskResults.warned(result, routes.locations().get(payee));
        }
        List<Wire.Instruction> instructions = new ArrayList<>(List.of(new Wire.Instruction.Transfer(transfer)));
        if (routes.isProxy(payee) && !names.equals(PartyNames.NONE)) {
            instructions.add(note(task, routes));
        }
        check.flatMap(PaymentCheck::identity).ifPresent(identity -> instructions.add(Task.claim(owner, identity)));
        if (!routes.isProxy(payee)) {
            TaskResult result = rechecked(task, routes, units, task.runReviewed(owner, instructions, toBank));
            return routes.isOfOlderNode() ? banks.explained(result, payee).orElse(result) : result;
        }
        TaskResult result = task.runReviewed(owner, instructions, toBank);
        if (OtherBanks.lacksAccount(result)) {
            banks.confirm(payer, payee, Optional.empty());
            result = task.run(owner, instructions.toArray(Wire.Instruction[]::new));
        }
        return result.isDone()
                ? banks.delivered(result, TRANSFER_INDEX, payee)
                : rechecked(task, routes, units, result);
    }

    /** Returns the result if the invoice must not be paid. A payment to another bank is not done while on its way. */
    private Optional<TaskResult> verdict(Task task, Routes routes, PaymentCheck check) {
        return Invoices.verdict(check, allowSimilar).map(result -> routes.isProxy(payee)
                ? task.otherBanks().deliveredEarlier(result, Invoices.payment(check), payee)
                : result);
    }

    /** Compares a payment that came between the check and the transaction. If the node cannot, the refusal stands. */
    private TaskResult rechecked(Task task, Routes routes, Amount units, TaskResult result) {
        if (!result.code().equals(Optional.of("identity_paid"))) {
            return result;
        }
        try {
            return checkInvoice(task, units, false).flatMap(found -> verdict(task, routes, found)).orElse(result);
        } catch (SyndicException e) {
            return result;
        }
    }

    private Optional<PaymentCheck> checkInvoice(Task task, Amount units, boolean isSealed) {
        if (invoice.isEmpty() && supplier.isEmpty() && part.isEmpty()) {
            return Optional.empty();
        }
        Map<String, Object> payment = new HashMap<>(Map.of(
                "payer", payer.toString(), "payee", payee.toString(), "asset", asset.toString(),
                "amount", units.toString(), "idempotency_key", task.key(),
                "invoice", Arguments.required("with supplier or part, invoice", invoice.orElse(null))));
        if (isSealed) {
            throw new IllegalArgumentException(
                    "invoice: the payee is sealed, so pay it with `syndic transfer --identity-secret`");
        }
        Map.of("supplier", supplier, "part", part, "end_to_end_id", endToEndId,
                "remittance", remittance.or(() -> invoice), "key_date", task.date().map(Object::toString))
                .forEach((name, value) -> value.ifPresent(present -> payment.put(name, present)));
        return Optional.of(Invoices.check(task.context().transport(), payment));
    }

    private Wire.Instruction note(Task task, Routes routes) {
        boolean takesNames =
                routes.isOfOlderNode() ? task.protocol() >= 5 : routes.locations().get(payee).takesDetails();
        if (!takesNames) {
            throw new IllegalArgumentException(
                    "a payment to " + payee + " can carry names only once this ledger has protocol 5");
        }
        return names.note(payer, payee);
    }
}
