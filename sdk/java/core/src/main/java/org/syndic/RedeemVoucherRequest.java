package org.syndic;

import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.PublicKey;
import org.syndic.wire.Wire;

/** The arguments of {@link Client#redeemVoucher}. The merchant signs. */
public final class RedeemVoucherRequest extends TaskRequest<RedeemVoucherRequest> {
    private AccountId merchant;
    private Signer code;
    private BigDecimal purchase;
    private Optional<String> sale = Optional.empty();

    record Terms(AssetCode currency) { }

    /** Required. Sets the account that accepts the voucher. */
    public RedeemVoucherRequest merchant(AccountId value) {
        merchant = Arguments.required("merchant", value);
        return this;
    }

    /** Is like {@link #merchant(AccountId)}. */
    public RedeemVoucherRequest merchant(String text) {
        return merchant(AccountId.parse(text));
    }

    /** Required. Sets the code that the holder presents. */
    public RedeemVoucherRequest code(String value) {
        code = Arguments.voucherCode(value);
        return this;
    }

    /** Required. Sets the amount of the purchase, in the unit of the voucher's currency. */
    public RedeemVoucherRequest purchase(BigDecimal value) {
        purchase = Arguments.positive("purchase", value);
        return this;
    }

    /** Is like {@link #purchase(BigDecimal)}. */
    public RedeemVoucherRequest purchase(String text) {
        return purchase(Arguments.decimal("purchase", text));
    }

    /** Sets the merchant's reference for the sale. */
    public RedeemVoucherRequest sale(String value) {
        sale = Arguments.optional(value);
        return this;
    }

    TaskResult run(Task task) {
        PublicKey key = Arguments.required("code", code).publicKey();
        var owner = new Wire.Actor.Account(Arguments.required("merchant", merchant));
        Arguments.required("purchase", purchase);
        Terms terms = task.context().transport().find(Request.get("/v1/shown/" + key),
                json -> Json.convert(Json.about(json, Map.of("code", key)).path("terms"), Terms.class))
                .orElseThrow(() -> new IllegalArgumentException(
                        "no voucher was presented with this code: ask the holder to present it"));
        Amount spend = task.amount("purchase", purchase, terms.currency());
        var accept = new Wire.Instruction.VoucherAccept(key, merchant, spend, sale.orElse(""));
        return task.withSigner(code).run(owner, accept);
    }
}
