package org.syndic;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.syndic.api.PayeeLocation.DepositAddress;
import org.syndic.wire.AccountId;
import org.syndic.wire.Bytes;
import org.syndic.wire.Digest;
import org.syndic.wire.Encodable;
import org.syndic.wire.FullKey;
import org.syndic.wire.Hash;
import org.syndic.wire.Signature;
import org.syndic.wire.Wire;

/**
 * Seals payments from the shared ledger to accounts in a bank's own books. The secret follows from a signing key, so a
 * repeat with that key has the same instructions in every client.
 *
 * <p>The ledger sees a transfer to the bank's settlement account. So that order keys and the duplicate check can still
 * tell payees apart, its text is a keyed hash of the sealed payee and text.
 */
final class Deposits {
    /** Longer than a review by the payee's bank. */
    private static final Duration LIFETIME = Duration.ofDays(6);
    /** No transaction has this hash. */
    private static final Digest CHALLENGE = Hash.NAME.of(Hash.text("payer secret"));

    private final Digest chain;
    private final Bytes secret;

    /** Asks one of the signers for a signature; the same one whatever their order. */
    Deposits(Digest chain, List<Signer> signers) {
        Signer signer = Collections.min(signers, Comparator
                .comparing((Signer each) -> FullKey.isFingerprint(each.publicKey()))
                .thenComparing(each -> each.publicKey().bytes()));
        Signature signature = signer.sign(CHALLENGE);
        if (FullKey.isFingerprint(signer.publicKey()) && !signature.equals(signer.sign(CHALLENGE))) {
            throw new IllegalArgumentException(
                    "signers: a sealed payment needs a key with deterministic signatures, such as an Ed25519 key");
        }
        this.chain = chain;
        this.secret = Sealing.deriveKey("payer secret", Hash.raw(signature.bytes()));
    }

    /** Returns the transfer to the settlement account, and the deposit that names the payee. */
    List<Wire.Instruction> instructions(DepositAddress address, Wire.Transfer transfer, PartyNames names) {
        Bytes line = InterbankLine.payment(transfer, names);
        Bytes seed = Sealing.keyedHash(secret, Hash.text("line"), chain, transfer, Sealing.blob(line));
        var funding = new Wire.Transfer(transfer.from(), address.account(), transfer.asset(), transfer.amount(),
                transfer.order(), transfer.endToEndId(), tag(transfer.from(), transfer.to(), transfer.remittance()),
                Optional.empty());
        var deposit = new Wire.DirectInstruction.Deposit(
                transfer.from(), address.account(), LIFETIME.toMillis(), seal(address, transfer.from(), line, seed));
        return List.of(new Wire.Instruction.Transfer(funding), new Wire.Instruction.Direct(deposit));
    }

    /** Returns the message that carries a pull to the payer's bank. */
    Wire.Instruction message(DepositAddress address, Wire.NoticeInstruction.PullMandate pull, Duration lifetime) {
        Bytes line = InterbankLine.pull(pull);
        Bytes seed = Sealing.keyedHash(secret, Hash.text("pull"), Sealing.blob(line));
        // With this reference, the ledger applies the permission to collect, and its limit.
        String reference = "collect:" + pull.amount();
        return new Wire.Instruction.Direct(new Wire.DirectInstruction.Message(pull.from(), address.account(),
                pull.asset(), reference, lifetime.toMillis(), seal(address, pull.from(), line, seed)));
    }

    /** Returns a line of a payout as the shared ledger sees it. */
    Wire.PayoutLine publicLine(DepositAddress address, Wire.PayoutLine line) {
        return new Wire.PayoutLine(line.payer(), address.account(), line.asset(), line.amount(), line.order(),
                line.endToEndId(), tag(line.payer(), line.payee(), line.remittance()));
    }

    /** Returns the secret as input to a hash that must not reveal its other inputs. */
    Encodable salt() {
        return Hash.raw(secret);
    }

    private Wire.DirectSealedLine seal(DepositAddress address, AccountId sender, Bytes line, Bytes seed) {
        Bytes context = Sealing.encode(Hash.text("direct deposit"), chain, sender);
        return Sealing.seal(context, line, address.readers(), seed);
    }

    private Optional<String> tag(AccountId payer, AccountId payee, Optional<String> remittance) {
        Encodable noRequest = Hash.text("");
        Bytes mark = Sealing.keyedHash(secret, Hash.text("mark"));
        Bytes tag = Sealing.keyedHash(
                secret, Hash.text("tag"), payer, payee, Sealing.option(remittance.map(Hash::text)), noRequest);
        return Optional.of("sealed " + mark.toString().substring(0, 8) + " " + tag.toString().substring(0, 32));
    }
}
