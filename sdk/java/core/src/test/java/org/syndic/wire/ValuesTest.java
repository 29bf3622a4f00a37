package org.syndic.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class ValuesTest {
    @Test
    void amountsAreExactOverTheWholeRange() {
        BigDecimal largest = new BigDecimal("184467440737095516.15");
        assertEquals(Amount.MAX, Amount.of(largest, 2));
        assertEquals(largest, Amount.CODEC.decode(Amount.MAX.encode()).toDecimal(2));
        assertEquals(Amount.ofMinorUnits(1250), Amount.of(new BigDecimal("12.500"), 2));
        assertEquals(Amount.ZERO, Amount.of(new BigDecimal("0E+99"), 0));
        assertTrue(Amount.MAX.compareTo(Amount.ofMinorUnits(1)) > 0);
    }

    @Test
    void amountsNeverRoundOrWrap() {
        for (String value : List.of("184467440737095516.16", "-0.01", "0.001", "1E+999999999", "1E-999999999")) {
            assertThrows(IllegalArgumentException.class, () -> Amount.of(new BigDecimal(value), 2), value);
        }
        assertThrows(IllegalArgumentException.class, () -> Amount.MAX.plus(Amount.ofMinorUnits(1)));
        assertThrows(IllegalArgumentException.class, () -> Amount.ZERO.minus(Amount.ofMinorUnits(1)));
        assertThrows(IllegalArgumentException.class, () -> Amount.parseMinorUnits("18446744073709551616"));
    }

    @Test
    void accountsNeedTheirCheckDigits() {
        assertEquals(new AccountId(new InstitutionCode("AB"), BigInteger.valueOf(1001)), AccountId.parse("AB11-1001"));
        for (String text : List.of("AB12-1001", "AB11-1010", "AB11-01001", "ab11-1001", "AB-1001", "AB11-1001\n", "")) {
            assertThrows(IllegalArgumentException.class, () -> AccountId.parse(text), text);
        }
    }

    @Test
    void anAccountNumberHasUpToTwentyDigits() {
        InstitutionCode bank = new InstitutionCode("AB");
        AccountId largest = new AccountId(bank, new BigInteger("9".repeat(20)));
        assertEquals(largest, AccountId.parse(largest.toString()));
        assertEquals(largest, AccountId.CODEC.decode(largest.encode()));
        assertThrows(IllegalArgumentException.class, () -> new AccountId(bank, BigInteger.TEN.pow(20)));
        byte[] padded = HexFormat.of().parseHex("024142fe" + "ff".repeat(8) + "00".repeat(8));
        assertThrows(DecodeException.class, () -> AccountId.CODEC.decode(padded));
    }

    @Test
    void constructorsCheckTexts() {
        assertEquals(35, new Wire.Order("x".repeat(35), "").run().length());
        for (String run : List.of("x".repeat(36), "\u00e9".repeat(18), "a\nb", "\u0085", "\ud83d")) {
            var error = assertThrows(IllegalArgumentException.class, () -> new Wire.Order(run, ""));
            assertTrue(error.getMessage().startsWith("run: "));
        }
        Codec<String> remittance = Codecs.text(560);
        remittance.check("remittance", "\ud83d\ude00".repeat(140));
        assertThrows(IllegalArgumentException.class, () -> remittance.check("remittance", "x".repeat(141)));
    }

    @Test
    void aReceiptOfVersionTwoNeedsAnEvent() {
        String content = "00".repeat(32) + "0000";
        Wire.Receipt.CODEC.decode(HexFormat.of().parseHex("01" + content));
        byte[] withoutEvents = HexFormat.of().parseHex("02" + content + "00");
        assertThrows(DecodeException.class, () -> Wire.Receipt.CODEC.decode(withoutEvents));
    }

    @Test
    void signedIntegersUseZigzagEncoding() {
        assertEquals((short) -1, Codecs.I16.decode(new byte[] {1}));
        assertEquals((short) 60, Codecs.I16.decode(new byte[] {120}));
        assertEquals(Short.MIN_VALUE, Codecs.I16.decode(HexFormat.of().parseHex("fbffff")));
    }

    @Test
    void signaturesFollowTheRuleInTheReadme() {
        String key = "b862409fb5c4c4123df2abf7462b88f041ad36dd6864ce872fd5472be363c5b1";
        String withTorsion = "dac8fc953cd270cf2ba763c3e3a6a7ed31f000bf1c8390a56854dec0ce7d6f52";
        // Only the cofactored equation accepts this one.
        assertTrue(verifies(key, withTorsion, "a46ab5fa2457b589ac86d165b3e100ec98d90901250f48b6ce63da5f6d427908"));
        // The same with the group order added to S, which ZIP 215 refuses too.
        assertFalse(verifies(key, withTorsion, "913eab573fbac7e18223c90892dbdf0099d90901250f48b6ce63da5f6d427918"));
        // ZIP 215 accepts these two: a non-canonical R, and a key of small order.
        String nonCanonical = "ee" + "ff".repeat(30) + "7f";
        assertFalse(verifies(key, nonCanonical, "96e4101803379422c0195739c9f8b99005f94af7ef5b3c017c67f2b60a20db0e"));
        String identity = "01" + "00".repeat(31);
        assertFalse(verifies(identity, identity, "00".repeat(32)));
    }

    private static boolean verifies(String key, String r, String s) {
        Digest message = Digest.parse("00".repeat(32));
        return new PublicKey(Bytes.fromHex(key)).verifies(message, new Signature(Bytes.fromHex(r + s)));
    }
}
