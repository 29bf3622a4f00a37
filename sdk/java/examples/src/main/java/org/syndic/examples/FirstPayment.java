package org.syndic.examples;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import org.syndic.Client;
import org.syndic.Instructions;
import org.syndic.KeyFile;
import org.syndic.wire.AccountId;
import org.syndic.wire.AssetCode;

/** Pays 12.50 DEM. */
public final class FirstPayment {
    private FirstPayment() { }

    public static void main(String[] args) throws IOException {
        var client = Client.of(System.getenv("SYNDIC_NODE"));
        var key = KeyFile.read(Path.of(System.getenv("SYNDIC_KEY_FILE")));
        var from = AccountId.parse(System.getenv("SYNDIC_FROM"));
        var to = AccountId.parse(System.getenv("SYNDIC_TO"));
        var dem = client.asset(new AssetCode("DEM"));
        var transfer = Instructions.transfer(from, to, dem.asset(), dem.amount(new BigDecimal("12.50"))).build();

        var transaction = client.sign(List.of(transfer), key);
        var status = client.submit(transaction).orThrow();
        System.out.println("applied: " + status.id());
    }
}
