package org.syndic;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.syndic.wire.AccountId;
import org.syndic.wire.Bytes;
import org.syndic.wire.Digest;

/** The vector of docs/reference/ledger/direct-payments.md. */
class WordsTest {
    @Test
    void sealedWordsHaveTheBytesThatAGatewayOpens() {
        var note = Sealing.words(Digest.parse("07".repeat(32)), AccountId.parse("AB11-1001"), "rent for März",
                List.of(Bytes.fromHex("09" + "00".repeat(31))), Bytes.fromHex("03".repeat(32)));
        assertTrue(Bytes.of(note.encode()).toString().endsWith("cdcdb5bf4c6884a2cdc1bf50970dc56e"));
    }
}
