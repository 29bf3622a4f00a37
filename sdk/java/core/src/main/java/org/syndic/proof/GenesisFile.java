package org.syndic.proof;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.StreamSupport;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Digest;
import org.syndic.wire.InstitutionCode;
import org.syndic.wire.Pair;
import org.syndic.wire.PublicKey;
import org.syndic.wire.Unsigned;
import org.syndic.wire.Wire;

/** Converts {@code genesis.json} to the value whose hash is the chain id. */
final class GenesisFile {
    private GenesisFile() { }

    static Wire.Genesis parse(JsonNode file) {
        ProofException.require("syndic genesis 1".equals(file.path("format").asText()), "not a supported genesis file");
        try {
            return new Wire.Genesis(
                    text(file, "name"), Unsigned.toInstant(number(file, "created")),
                    parameters(file.required("parameters")), list(file, "institutions", GenesisFile::institution),
                    list(file, "assets", GenesisFile::asset), list(file, "accounts", GenesisFile::account));
        } catch (IllegalArgumentException e) {
            throw new ProofException("invalid genesis file: " + e.getMessage(), e);
        }
    }

    private static Wire.Parameters parameters(JsonNode json) {
        return new Wire.Parameters(
                Wire.ElectionMethod.valueOf(text(json, "election").toUpperCase(Locale.ROOT)),
                small(json, "validators_min"),
                small(json, "validators_max"),
                number(json, "epoch_length"),
                number(json, "leader_timeout"),
                number(json, "leader_timeout_short"),
                number(json, "leader_timeout_max"),
                number(json, "idle_interval"),
                number(json, "clock_drift_max"),
                number(json, "clock_lag_max"),
                number(json, "execution_lag_max"),
                small(json, "block_batches_max"),
                number(json, "block_bytes_max"),
                number(json, "order_retention"),
                number(json, "ids_per_institution_max"),
                number(json, "state_entries_max"),
                small(json, "approval_share"),
                number(json, "proposal_lifetime"),
                small(json, "jail_share"),
                number(json, "protocol"),
                json.hasNonNull("protocol_from") ? number(json, "protocol_from") : 0);
    }

    private static Wire.GenesisInstitution institution(JsonNode json) {
        return new Wire.GenesisInstitution(
                new InstitutionCode(text(json, "code")), text(json, "name"), keys(json.required("operator")),
                optional(json, "node_key").map(key -> PublicKey.parse(key.asText())),
                optional(json, "candidate").map(GenesisFile::candidate), number(json, "stake"),
                list(json, "approvals", code -> new InstitutionCode(code.asText())));
    }

    private static Wire.Candidate candidate(JsonNode json) {
        long epoch = json.hasNonNull("reveal_epoch") ? number(json, "reveal_epoch") : 0;
        return new Wire.Candidate(
                PublicKey.parse(text(json, "vote_key")),
                new Wire.RevealAnchor(Digest.parse(text(json, "reveal_anchor")), number(json, "reveal_links"), epoch));
    }

    private static Wire.GenesisAsset asset(JsonNode json) {
        return new Wire.GenesisAsset(
                new AssetCode(text(json, "asset")), new InstitutionCode(text(json, "issuer")),
                Wire.AssetKind.valueOf(text(json, "kind").toUpperCase(Locale.ROOT)), small(json, "decimals"),
                text(json, "name"), optional(json, "supply_max").map(max -> Amount.parseMinorUnits(max.asText())),
                new Wire.Powers(json.required("can_freeze").booleanValue() ? Wire.Power.NOW : Wire.Power.NEVER));
    }

    private static Wire.GenesisAccount account(JsonNode json) {
        return new Wire.GenesisAccount(
                AccountId.parse(text(json, "account")), keys(json.required("keys")), text(json, "label"),
                list(json, "holdings", holding -> new Pair<>(
                        new AssetCode(text(holding, "asset")), Amount.parseMinorUnits(text(holding, "amount")))));
    }

    private static Wire.KeySet keys(JsonNode json) {
        return new Wire.KeySet(number(json, "threshold"), list(json, "keys",
                key -> new Wire.WeightedKey(PublicKey.parse(text(key, "key")), number(key, "weight"))));
    }

    private static String text(JsonNode json, String field) {
        return json.required(field).asText();
    }

    private static long number(JsonNode json, String field) {
        return Long.parseUnsignedLong(text(json, field));
    }

    private static int small(JsonNode json, String field) {
        return Integer.parseInt(text(json, field));
    }

    private static Optional<JsonNode> optional(JsonNode json, String field) {
        return json.hasNonNull(field) ? Optional.of(json.get(field)) : Optional.empty();
    }

    private static <T> List<T> list(JsonNode json, String field, Function<JsonNode, T> element) {
        return StreamSupport.stream(json.required(field).spliterator(), false).map(element).toList();
    }
}
