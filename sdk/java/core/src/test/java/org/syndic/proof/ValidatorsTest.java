package org.syndic.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.syndic.Signer;
import org.syndic.wire.Digest;
import org.syndic.wire.Hash;
import org.syndic.wire.InstitutionCode;
import org.syndic.wire.Signature;
import org.syndic.wire.Wire;

/** Follows changes of the validator set, with certificates that the test signs itself. Each letter is a validator. */
class ValidatorsTest {
    private static final Digest CHAIN = Hash.plain("chain");
    private static final Digest OTHER_TERMS = Hash.plain("terms");

    private final Validators trusted = new Validators(set(0, "ABCDEF"));

    @Test
    void aQuorumCanNameEntirelyNewValidators() {
        Wire.ValidatorSetContent next = set(1, "WXYZ");
        assertEquals(1, trusted.follow(handover(next, next, "ABCDE")).epoch());
        assertRefused("not a quorum", handover(next, next, "ABCD"));
        assertRefused("not elected", handover(set(1, "STUV"), next, "ABCDE"));
    }

    @Test
    void aJumpNeedsAQuorumOfBothSets() {
        assertEquals(9, trusted.follow(jump(9, "ABCDEZ", "ABCDE")).epoch());
        assertRefused("too few trusted", jump(9, "ABCDEZ", "ABCDZ"));
        assertRefused("too few trusted", jump(9, "WXYZ", "WXYZ"));
        assertRefused("not a quorum", jump(9, "ABCDEXYZ", "ABCDE"));
        assertRefused("not a later one", jump(0, "ABCDEF", "ABCDEF"));
    }

    @Test
    void aValidatorCannotCountTwice() {
        List<Wire.Validator> validators = new ArrayList<>(set(9, "ABC").validators());
        Wire.Validator first = validators.getFirst();
        validators.add(new Wire.Validator(new InstitutionCode("ZZ"), first.voteKey(), 1, first.reveal(), 0));
        assertThrows(ProofException.class, () -> new Validators(new Wire.ValidatorSetContent(CHAIN, 9, validators)));
    }

    @Test
    void theBitmapMustFitTheSet() {
        Wire.AttestationCertificate valid = certificate(set(0, "ABCDEF"), "ABCDE", Optional.empty());
        assertEquals(5, trusted.check(valid).size());
        for (List<Integer> bitmap : List.of(List.of(0b11111, 0), List.of(0b111111), List.of(0b1001111))) {
            var changed = new Wire.Signatures(bitmap, valid.signatures().signatures());
            assertThrows(ProofException.class,
                    () -> trusted.check(new Wire.AttestationCertificate(valid.attestation(), changed)));
        }
    }

    private void assertRefused(String reason, Wire.EpochStep step) {
        String message = assertThrows(ProofException.class, () -> trusted.follow(step)).getMessage();
        assertTrue(message.contains(reason), message);
    }

    private static Wire.EpochStep handover(
            Wire.ValidatorSetContent claimed, Wire.ValidatorSetContent named, String signers) {
        Digest terms = Hash.EPOCH_TERMS.of(Hash.VALIDATOR_SET.of(named), OTHER_TERMS);
        return new Wire.EpochStep(claimed, OTHER_TERMS, certificate(set(0, "ABCDEF"), signers, Optional.of(terms)));
    }

    private static Wire.EpochStep jump(long epoch, String members, String signers) {
        Wire.ValidatorSetContent next = set(epoch, members);
        return new Wire.EpochStep(next, Hash.DOCUMENT.of(next), certificate(next, signers, Optional.empty()));
    }

    private static Wire.AttestationCertificate certificate(
            Wire.ValidatorSetContent set, String signers, Optional<Digest> nextTerms) {
        var attestation = new Wire.Attestation(CHAIN, set.epoch(), 1, CHAIN, CHAIN, CHAIN, nextTerms);
        Digest digest = Hash.ATTESTATION.of(Hash.VALIDATOR_SET.of(set), attestation);
        int bitmap = 0;
        List<Signature> signatures = new ArrayList<>();
        for (int i = 0; i < set.validators().size(); i++) {
            String letter = set.validators().get(i).institution().code().substring(1);
            if (signers.contains(letter)) {
                bitmap |= 1 << i;
                signatures.add(signer(letter).sign(digest));
            }
        }
        return new Wire.AttestationCertificate(attestation, new Wire.Signatures(List.of(bitmap), signatures));
    }

    private static Wire.ValidatorSetContent set(long epoch, String members) {
        var reveal = new Wire.RevealAnchor(CHAIN, 1, 0);
        List<Wire.Validator> validators = Stream.of(members.split(""))
                .map(id -> new Wire.Validator(new InstitutionCode("V" + id), signer(id).publicKey(), 1, reveal, 0))
                .toList();
        return new Wire.ValidatorSetContent(CHAIN, epoch, validators);
    }

    private static Signer signer(String letter) {
        return Signer.fromSeed(Hash.plain(letter).encode());
    }
}
