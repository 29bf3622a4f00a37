package org.syndic;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Wire;

/** The arguments of {@link Client#split}. The payer signs. */
public final class SplitRequest extends TaskRequest<SplitRequest> {
    private static final int PARTS_MAX = 32;

    private final Map<AccountId, BigDecimal> parts = new LinkedHashMap<>();
    private AccountId payer;
    private AssetCode asset;
    private Optional<String> remittance = Optional.empty();
    private Optional<String> endToEndId = Optional.empty();
    private boolean toBank;

    /** Required. Sets the account that pays. */
    public SplitRequest payer(AccountId value) {
        payer = Arguments.required("payer", value);
        return this;
    }

    /** Is like {@link #payer(AccountId)}. */
    public SplitRequest payer(String text) {
        return payer(AccountId.parse(text));
    }

    /** Required. Sets the asset. */
    public SplitRequest asset(AssetCode value) {
        asset = Arguments.required("asset", value);
        return this;
    }

    /** Is like {@link #asset(AssetCode)}. */
    public SplitRequest asset(String text) {
        return asset(new AssetCode(text));
    }

    /** Sets a text that appears with every part. */
    public SplitRequest remittance(String value) {
        remittance = Arguments.optional(value);
        return this;
    }

    /** Sets a reference, such as the order number, that reaches every payee. */
    public SplitRequest endToEndId(String value) {
        endToEndId = Arguments.optional(value);
        return this;
    }

    /** Adds the share of a payee. A split has 1 to 32 parts, each with another payee. */
    public SplitRequest part(AccountId payee, BigDecimal amount) {
        if (parts.putIfAbsent(Arguments.required("payee", payee), Arguments.positive("amount", amount)) != null) {
            throw new IllegalArgumentException("an earlier part also pays " + payee);
        }
        return this;
    }

    /** Is like {@link #part(AccountId, BigDecimal)}. */
    public SplitRequest part(String payee, String amount) {
        return part(AccountId.parse(payee), Arguments.decimal("amount", amount));
    }

    /** Confirms that a payment to a settlement account is meant for the bank itself, not for one of its customers. */
    public SplitRequest toBank(boolean value) {
        toBank = value;
        return this;
    }

    TaskResult run(Task task) {
        if (parts.isEmpty() || parts.size() > PARTS_MAX) {
            throw new IllegalArgumentException("a split has 1 to " + PARTS_MAX + " parts, not " + parts.size());
        }
        List<Wire.Instruction> transfers = new ArrayList<>();
        parts.forEach((payee, amount) -> {
            var transfer = Instructions.transfer(Arguments.required("payer", payer), payee,
                    Arguments.required("asset", asset), task.amount("the part of " + payee, amount, asset));
            remittance.ifPresent(transfer::remittance);
            endToEndId.ifPresent(transfer::endToEndId);
            transfers.add(transfer.build());
        });
        var proxy = task.otherBanks().proxies(parts.keySet()).stream().findAny();
        if (proxy.isPresent()) {
            throw new IllegalArgumentException(
                    proxy.get() + " is at another bank, which could return its part alone: use pay or payOut");
        }
        return task.runReviewed(new Wire.Actor.Account(payer), transfers, toBank);
    }
}
