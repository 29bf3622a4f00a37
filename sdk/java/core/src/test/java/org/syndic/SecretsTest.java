package org.syndic;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.syndic.wire.KeyScheme;

class SecretsTest {
    private static final String SECRET = "5a".repeat(32);

    @Test
    void clientsRequestsAndSignersPrintNoSecret() {
        byte[] seed = HexFormat.of().parseHex(SECRET);
        Signer key = Signer.fromSeed(seed);
        var command = new SigningCommand(List.of("sign", SECRET), 1, Path.of("."));
        ClientBuilder builder = Client.builder().node("https://ledger.example", SECRET).token(SECRET);
        String printed = List.of(builder, builder.build(), key, Signer.fromSecret(KeyScheme.P256, seed),
                new CommandSigner(key.publicKey(), Optional.empty(), command),
                new PresentVoucherRequest().code(SECRET), new RedeemVoucherRequest().code(SECRET)).toString();
        assertFalse(printed.contains(SECRET) || printed.contains("90, 90"), printed);
    }

    @Test
    void errorsRepeatNoMalformedSecret() {
        try (ScriptedNode node = new ScriptedNode()) {
            assertDiscreet(() -> Client.builder().node(node.url(), SECRET + "\nmore").build().status());
        }
        assertDiscreet(() -> Client.of("https://user:" + SECRET + "@ledger example"));
        assertDiscreet(() -> Arguments.voucherCode(SECRET + "0"));
    }

    private static void assertDiscreet(Executable failing) {
        StringWriter trace = new StringWriter();
        assertThrows(IllegalArgumentException.class, failing).printStackTrace(new PrintWriter(trace));
        assertFalse(trace.toString().contains(SECRET), trace.toString());
    }
}
