package org.syndic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Bytes;
import org.syndic.wire.Wire;

class RefundPlanTest {
    private static final String PAYMENT = "ab".repeat(32) + ":4";
    private static final AssetCode ASSET = new AssetCode("DEM");

    @Test
    void aPlanMustOnlyRefundThePaymentAndNoMoreThanWasAsked() {
        Wire.Instruction money = money(PAYMENT);
        assertEquals(List.of(money), check(money));
        assertThrows(NoResponseException.class, () -> check(money, money));
        assertThrows(NoResponseException.class, () -> check(money("ab".repeat(32) + ":3")));
        assertThrows(NoResponseException.class,
                () -> check(money, new Wire.Instruction.RequestCancel(Checkouts.id(PAYMENT))));
    }

    private static Wire.Instruction money(String payment) {
        var original = new Wire.PaymentReturnOriginal(Checkouts.id(payment), AccountId.parse("AB11-1001"),
                AccountId.parse("CD23-2002"), ASSET, Amount.ofMinorUnits(900), Instant.EPOCH, Optional.empty());
        var action = new Wire.PaymentReturnAction.Return(Amount.ofMinorUnits(300), 1);
        return new Wire.Instruction.PaymentReturn(new Wire.PaymentReturnInstruction(original, action, "", ""));
    }

    private static List<Wire.Instruction> check(Wire.Instruction... planned) {
        var encoded = new StringBuilder("0" + planned.length);
        List.of(planned).forEach(each -> encoded.append(Bytes.of(each.encode())));
        var plan = new RefundPlan(
                "ready", Optional.empty(), ASSET, 2, Amount.MAX, Optional.of(Bytes.fromHex(encoded.toString())));
        return plan.instructions(PAYMENT, Amount.ofMinorUnits(599));
    }
}
