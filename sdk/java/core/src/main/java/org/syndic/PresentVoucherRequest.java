package org.syndic;

import java.time.Duration;
import java.util.List;
import org.syndic.task.TaskResult;
import org.syndic.task.VoucherCodes;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.PublicKey;
import org.syndic.wire.Wire;

/** The arguments of {@link Client#presentVoucher}. The holder signs. */
public final class PresentVoucherRequest extends TaskRequest<PresentVoucherRequest> {
    private AccountId holder;
    private AssetCode voucher;
    private Signer code;
    private Duration validFor = Duration.ofMinutes(10);

    /** Required. Sets the account that has the voucher. */
    public PresentVoucherRequest holder(AccountId value) {
        holder = Arguments.required("holder", value);
        return this;
    }

    /** Is like {@link #holder(AccountId)}. */
    public PresentVoucherRequest holder(String text) {
        return holder(AccountId.parse(text));
    }

    /** Required. Sets the voucher's asset code. */
    public PresentVoucherRequest voucher(AssetCode value) {
        voucher = Arguments.required("voucher", value);
        return this;
    }

    /** Is like {@link #voucher(AssetCode)}. */
    public PresentVoucherRequest voucher(String text) {
        return voucher(new AssetCode(text));
    }

    /** Required. Sets a code from {@link VoucherCodes#newVoucherCode}. A retry needs the same one. */
    public PresentVoucherRequest code(String value) {
        code = Arguments.voucherCode(value);
        return this;
    }

    /** Sets how long the code can be redeemed. The default is 10 minutes. */
    public PresentVoucherRequest validFor(Duration value) {
        validFor = Arguments.duration("validFor", value);
        return this;
    }

    TaskResult run(Task task) {
        PublicKey key = Arguments.required("code", code).publicKey();
        Arguments.required("voucher", voucher);
        return task.runTimed(new Wire.Actor.Account(Arguments.required("holder", holder)), (now, start) -> List.of(
                new Wire.Instruction.VoucherShow(holder, voucher, Amount.ofMinorUnits(1), key, now.plus(validFor))));
    }
}
