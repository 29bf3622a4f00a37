package org.syndic;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HexFormat;
import org.syndic.proof.ProofException;
import org.syndic.proof.Proofs;
import org.syndic.proof.Proven;
import org.syndic.proof.Validators;
import org.syndic.wire.AccountId;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Digest;
import org.syndic.wire.Wire;

/** Fetches proofs from the nodes, and verifies them. */
record ProofReader(Transport transport) {
    Proven.Balance proveBalance(AccountId account, AssetCode asset, Validators trusted) {
        Proven proven = prove(Request.get("/v1/proofs/balance").with("account", account).with("asset", asset), trusted);
        if (proven instanceof Proven.Balance balance
                && balance.account().equals(account) && balance.asset().equals(asset)) {
            return balance;
        }
        throw new ProofException("the proof is not about the requested balance");
    }

    Proven.Receipt proveReceipt(Digest transaction, Validators trusted) {
        Proven proven = prove(Request.get("/v1/proofs/receipt").with("transaction", transaction), trusted);
        if (proven instanceof Proven.Receipt receipt && receipt.transaction().equals(transaction)) {
            return receipt;
        }
        throw new ProofException("the proof is not about the requested transaction");
    }

    Validators follow(Validators trusted) {
        Validators latest = trusted;
        while (true) {
            Request request = Request.get("/v1/proofs/steps").with("since", latest.epoch());
            JsonNode steps = transport.read(request, json -> json.path("steps"));
            if (steps.isEmpty()) {
                return latest;
            }
            for (JsonNode step : steps) {
                latest = latest.follow(Wire.EpochStep.CODEC.decode(HexFormat.of().parseHex(step.asText())));
            }
        }
    }

    private Proven prove(Request request, Validators trusted) {
        return Proofs.verify(transport.read(request.with("since", trusted.epoch()), JsonNode::toString), trusted);
    }
}
