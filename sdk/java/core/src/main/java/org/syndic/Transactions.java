package org.syndic;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.syndic.wire.Bytes;
import org.syndic.wire.Digest;
import org.syndic.wire.FullKey;
import org.syndic.wire.Hash;
import org.syndic.wire.PublicKey;
import org.syndic.wire.Signature;
import org.syndic.wire.Unsigned;
import org.syndic.wire.Wire;

/** Builds and signs transactions without a node. */
public final class Transactions {
    /** How long {@link Client#sign} makes a transaction valid. Nodes accept up to an hour. */
    public static final Duration DEFAULT_VALIDITY = Duration.ofMinutes(5);

    private static final int BYTES_MAX = 64 * 1024;
    private static final SecureRandom RANDOM = new SecureRandom();

    private Transactions() { }

    /** Builds a transaction with a new random reference, and signs it. */
    public static Wire.SignedTransaction sign(
            Digest chain, Instant validUntil, List<? extends Wire.Instruction> instructions,
            Collection<? extends Signer> signers) {
        List<PublicKey> keys = signers.stream().map(Signer::publicKey).toList();
        return sign(build(chain, validUntil, newReference(validUntil), instructions, keys), signers);
    }

    /** Signs a transaction. There must be a signer for each key that it lists. */
    public static Wire.SignedTransaction sign(Wire.Transaction content, Collection<? extends Signer> signers) {
        Digest id = id(content);
        List<Signature> signatures = new ArrayList<>();
        List<Signature> keyEntries = new ArrayList<>();
        for (PublicKey key : content.signers()) {
            Signer signer = signers.stream().filter(each -> each.publicKey().equals(key)).findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("there is no signer for the key " + key));
            Optional<FullKey> full = signer.fullKey();
            if (full.isPresent() ? !full.get().publicKey().equals(key) : FullKey.isFingerprint(key)) {
                throw new IllegalArgumentException("the signer for " + key
                        + " must return its P-256 or SM2 key from fullKey(), and its fingerprint from publicKey()");
            }
            signatures.add(signer.sign(full.map(each -> each.scheme().message(content)).orElse(id)));
            full.map(FullKey::keyEntry).ifPresent(keyEntries::add);
        }
        signatures.addAll(keyEntries);
        Wire.SignedTransaction signed = new Wire.SignedTransaction(content, signatures);
        if (signed.encode().length > BYTES_MAX) {
            throw new IllegalArgumentException("a transaction has at most " + BYTES_MAX + " bytes");
        }
        return signed;
    }

    /** Builds an unsigned transaction. The same arguments give the same id, which the ledger executes only once. */
    public static Wire.Transaction build(
            Digest chain, Instant validUntil, Bytes reference, List<? extends Wire.Instruction> instructions,
            Collection<PublicKey> signers) {
        if (instructions.isEmpty() || signers.isEmpty()) {
            throw new IllegalArgumentException("a transaction needs at least one instruction and one signer");
        }
        List<PublicKey> keys = signers.stream().distinct().sorted(Comparator.comparing(PublicKey::bytes)).toList();
        return new Wire.Transaction(chain, validUntil, reference, keys, List.copyOf(instructions));
    }

    /** Returns the id, which Ed25519 and P-256 keys sign. */
    public static Digest id(Wire.Transaction content) {
        return Hash.TRANSACTION_ID.of(content);
    }

    /** Returns a reference like the CLI's: six bytes of the expiry time, and ten random bytes. */
    public static Bytes newReference(Instant validUntil) {
        byte[] random = new byte[10];
        RANDOM.nextBytes(random);
        ByteBuffer reference = ByteBuffer.allocate(16).putLong(Unsigned.toMillis(validUntil) << 16);
        return Bytes.of(reference.put(6, random).array());
    }
}
