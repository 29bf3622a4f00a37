package org.syndic;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.syndic.wire.AccountId;
import org.syndic.wire.AssetCode;
import org.syndic.wire.PublicKey;
import org.syndic.wire.Wire;

/** The arguments of {@link Client#review}. Each method adds to the request and returns it. */
public final class ReviewRequest {
    /** The override which says that a payment to a settlement account is meant for the bank itself. */
    public static final String TO_BANK = "to_bank";
    /** The override which closes an account although something that depends on it can then never be paid. */
    public static final String ALLOW_UNPAID = "allow_unpaid";

    private final List<String> instructions = new ArrayList<>();
    private final List<Map<String, String>> payments = new ArrayList<>();
    private final List<String> signers = new ArrayList<>();
    private final List<String> overrides = new ArrayList<>();

    /** Adds instructions of one transaction, which has up to 64. */
    public ReviewRequest instructions(List<? extends Wire.Instruction> values) {
        values.forEach(value -> instructions.add(HexFormat.of().formatHex(value.encode())));
        return this;
    }

    /** Adds a plain payment, such as a row of a file. There can be any number. */
    public ReviewRequest payment(AccountId payer, AccountId payee, AssetCode asset) {
        payments.add(Map.of("payer", payer.toString(), "payee", payee.toString(), "asset", asset.toString()));
        return this;
    }

    /** Adds a plain payment with its order key, by which the node recognizes one that was already made. */
    public ReviewRequest payment(AccountId payer, AccountId payee, AssetCode asset, Wire.Order order) {
        payments.add(Map.of("payer", payer.toString(), "payee", payee.toString(), "asset", asset.toString(),
                "run", order.run(), "order", order.id()));
        return this;
    }

    /** Adds the keys that will sign. */
    public ReviewRequest signers(Collection<PublicKey> keys) {
        keys.forEach(key -> signers.add(key.toString()));
        return this;
    }

    /** Adds what the user has confirmed. A finding with one of these as its override does not stop. */
    public ReviewRequest overrides(String... names) {
        overrides.addAll(List.of(names));
        return this;
    }

    int paymentCount() {
        return payments.size();
    }

    /** Returns the request for a range of the payments. The first one also has the instructions. */
    JsonNode body(int start, int end) {
        return Json.of(Map.of("encoded_instructions", start == 0 ? instructions : List.of(),
                "payments", payments.subList(start, end), "signers", signers, "overrides", overrides));
    }
}
