package org.syndic;

import java.util.Arrays;
import java.util.Optional;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.Bytes;
import org.syndic.wire.Encodable;
import org.syndic.wire.Hash;
import org.syndic.wire.Wire;

/**
 * Encodes the lines that an account seals to another bank; see docs/reference/interbank-formats.md. The ledger gives
 * each line its UETR, so the one here is a placeholder that all clients share.
 */
final class InterbankLine {
    private static final int KIND_PAYMENT = 0;
    private static final int KIND_PULL = 3;
    private static final int ADDRESS_FIELDS = 6;
    private static final int DETAILS_VERSION = 2;
    /** The fields of the details that precede the content of a pull. */
    private static final int OTHER_DETAILS = 7;

    private InterbankLine() { }

    /** Returns the line of a transfer of an exact amount. */
    static Bytes payment(Wire.Transfer transfer, PartyNames names) {
        Amount amount = ((Wire.TransferAmount.Exact) transfer.amount()).value();
        Optional<String> reference = transfer.endToEndId().or(() -> transfer.order().map(Wire.Order::id));
        return Sealing.encode(
                uetr(Sealing.deriveKey("interbank uetr", zeros(32), absent(1))), kind(KIND_PAYMENT), amount,
                party(transfer.from(), names.payer()), party(transfer.to(), names.payee()),
                text(reference.orElse("")), text(transfer.remittance().orElse("")));
    }

    /** Returns the line that asks the payer's bank to pay under a mandate. */
    static Bytes pull(Wire.NoticeInstruction.PullMandate pull) {
        return Sealing.encode(
                uetr(Sealing.deriveKey("interbank return uetr", zeros(16))), kind(KIND_PULL), Amount.ZERO,
                party(pull.from(), ""), party(pull.to(), ""), text(""), text(""),
                Hash.integer(DETAILS_VERSION), absent(OTHER_DETAILS), Sealing.blob(Bytes.of(pull.encode())));
    }

    /** Makes a version 4 UUID of a hash. */
    private static Encodable uetr(Bytes hash) {
        byte[] uuid = Arrays.copyOf(hash.toByteArray(), 16);
        uuid[6] = (byte) (uuid[6] & 0x0f | 0x40);
        uuid[8] = (byte) (uuid[8] & 0x3f | 0x80);
        return Hash.raw(Bytes.of(uuid));
    }

    /** Neither kind is about an earlier line. */
    private static Encodable kind(int tag) {
        return Sealing.sequence(Hash.integer(tag), absent(1));
    }

    private static Encodable party(AccountId account, String name) {
        return Sealing.sequence(account, text(name), absent(ADDRESS_FIELDS));
    }

    /** The ledger allows two characters that XML, and so a line, forbids. */
    private static Encodable text(String text) {
        return Hash.text(text.replace('\ufffe', '\ufffd').replace('\uffff', '\ufffd'));
    }

    /** An empty text and an absent option are both one zero byte. */
    private static Encodable absent(int fields) {
        return zeros(fields);
    }

    private static Encodable zeros(int count) {
        return Hash.raw(Bytes.of(new byte[count]));
    }
}
