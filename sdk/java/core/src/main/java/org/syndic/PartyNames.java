package org.syndic;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.syndic.wire.AccountId;
import org.syndic.wire.Bytes;
import org.syndic.wire.Digest;
import org.syndic.wire.Wire;

/** The names that travel with a payment to another bank. An empty name is absent. */
record PartyNames(String payer, String payee) {
    static final PartyNames NONE = new PartyNames("", "");
    private static final int CHARACTERS_MAX = 140;

    PartyNames {
        check("payerName", payer);
        check("payeeName", payee);
    }

    /** Returns the open note that follows the payment on a private ledger. Only that ledger's bank reads it. */
    Wire.Instruction note(AccountId from, AccountId to) {
        // A repeat from another client must have the same bytes, so the order of the fields matters.
        ObjectNode details = JsonNodeFactory.instance.objectNode();
        Arguments.optional(payer).ifPresent(name -> details.put("payer_name", name));
        Arguments.optional(payee).ifPresent(name -> details.put("payee_name", name));
        Bytes zeros = Bytes.of(new byte[32]);
        var envelope = new Wire.SealedEnvelope(zeros, Bytes.of(details.toString().getBytes(StandardCharsets.UTF_8)));
        var note = new Wire.SealedNote(new Digest(zeros), List.of(envelope));
        return new Wire.Instruction.Sealed(new Wire.SealedInstruction.Attach(from, to, note));
    }

    private static void check(String argument, String name) {
        boolean isMalformed = name.codePoints().anyMatch(each -> Character.isISOControl(each)
                || Character.getType(each) == Character.SURROGATE || each == 0xfffe || each == 0xffff);
        if (isMalformed || name.codePointCount(0, name.length()) > CHARACTERS_MAX) {
            throw new IllegalArgumentException(
                    argument + " must have at most " + CHARACTERS_MAX + " characters, and no control characters");
        }
    }
}
