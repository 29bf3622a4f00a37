package org.syndic.examples;

import java.io.IOException;
import java.nio.file.Path;
import org.syndic.Client;
import org.syndic.KeyFile;
import org.syndic.PayRequest;

/** Pays invoice 117 with 12.50 DEM. Running it again does not pay twice. */
public final class FirstPayment {
    private FirstPayment() { }

    public static void main(String[] args) throws IOException {
        var client = Client.of(System.getenv("SYNDIC_NODE"));
        var key = KeyFile.read(Path.of(System.getenv("SYNDIC_KEY_FILE")));

        var result = client.pay(new PayRequest()
                .payer(System.getenv("SYNDIC_FROM")).payee(System.getenv("SYNDIC_TO"))
                .asset("DEM").amount("12.50")
                .idempotencyKey("invoice-117").signers(key)).requireDone();
        System.out.println(result.outcome() + " " + result.transaction().orElseThrow());
    }
}
