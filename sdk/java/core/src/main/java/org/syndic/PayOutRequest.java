package org.syndic;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.syndic.task.PayoutResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Wire;

/** The arguments of {@link Client#payOut}. The payer signs. */
public final class PayOutRequest extends TaskRequest<PayOutRequest> {
    private static final int LINES_MAX = 10_000;

    private AccountId payer;
    private AssetCode asset;
    private List<PayOutLine> lines;
    private boolean toBank;

    /** Required. Sets the account that pays. */
    public PayOutRequest payer(AccountId value) {
        payer = Arguments.required("payer", value);
        return this;
    }

    /** Is like {@link #payer(AccountId)}. */
    public PayOutRequest payer(String text) {
        return payer(AccountId.parse(text));
    }

    /** Required. Sets the asset. */
    public PayOutRequest asset(AssetCode value) {
        asset = Arguments.required("asset", value);
        return this;
    }

    /** Is like {@link #asset(AssetCode)}. */
    public PayOutRequest asset(String text) {
        return asset(new AssetCode(text));
    }

    /** Required. Sets 1 to 10,000 payments. */
    public PayOutRequest lines(List<PayOutLine> payments) {
        if (payments.isEmpty() || payments.size() > LINES_MAX) {
            throw new IllegalArgumentException("a payout has 1 to " + LINES_MAX + " lines, not " + payments.size());
        }
        lines = List.copyOf(payments);
        return this;
    }

    /** Confirms that a payment to a settlement account is meant for the bank itself, not for one of its customers. */
    public PayOutRequest toBank(boolean value) {
        toBank = value;
        return this;
    }

    PayoutResult run(Task task) {
        Arguments.required("payer", payer);
        Arguments.required("asset", asset);
        List<Wire.PayoutLine> payments = new ArrayList<>();
        Set<String> ids = new HashSet<>();
        for (PayOutLine line : Arguments.required("lines", lines)) {
            try {
                Wire.PayoutLine payment = line.toWire(task, payer, asset);
                if (!ids.add(payment.order().id())) {
                    throw new IllegalArgumentException("an earlier line also has the id " + payment.order().id());
                }
                payments.add(payment);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("line " + (payments.size() + 1) + ": " + e.getMessage(), e);
            }
        }
        return new Payout(task, payments, toBank).run();
    }
}
