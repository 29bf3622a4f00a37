import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.syndic.BookingQuery;
import org.syndic.Client;
import org.syndic.EventQuery;
import org.syndic.EventStream;
import org.syndic.Holds;
import org.syndic.Instructions;
import org.syndic.KeyFile;
import org.syndic.ProblemException;
import org.syndic.Signer;
import org.syndic.api.Event;
import org.syndic.proof.Validators;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.InstitutionCode;
import org.syndic.wire.Wire;

/** A program written for the Java SDK of release 0.2.0. Its arguments are NODE_URL and NETWORK_DIR. */
public final class Program {
    private static final AssetCode ASSET = new AssetCode("GATE");

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Client client = Client.of(arguments[0]);
        Signer operator = KeyFile.read(Path.of(arguments[1], "keys/AB.key"));
        Signer customer = Signer.fromSeed(new byte[32]);
        var payer = new AccountId(new InstitutionCode("AB"), BigInteger.valueOf(401));
        var payee = new AccountId(new InstitutionCode("AB"), BigInteger.valueOf(402));

        var keys = new Wire.KeySet(1, List.of(new Wire.WeightedKey(customer.publicKey(), 1)));
        var opening = List.of(
                new Wire.Instruction.AccountOpen(payer, keys, "Payer"),
                new Wire.Instruction.AccountOpen(payee, keys, "Payee"),
                new Wire.Instruction.AssetMint(ASSET, payer, Amount.ofMinorUnits(10_000)));
        client.submit(client.sign(opening, operator)).orThrow();

        // A payment is made once, however often it is signed.
        Amount amount = client.asset(ASSET).amount(new BigDecimal("12.50"));
        var once = List.of(
                Instructions.idempotencyKey(payer, "invoice-1"),
                Instructions.transfer(payer, payee, ASSET, amount).remittance("rent").build());
        var paid = client.submit(client.sign(once, customer)).orThrow();
        expect("idempotency_key_repeated", client.submit(client.sign(once, customer)).refusal().orElseThrow().code());

        var holds = new Holds(client, Duration.ofMinutes(2));
        var hold = new Wire.HoldId(payer, payee, "hotel");
        var expires = Instant.ofEpochMilli(System.currentTimeMillis()).plusSeconds(3600);
        holds.reserve(hold, ASSET, Amount.ofMinorUnits(3000), expires, customer);
        expect(Amount.ofMinorUnits(3000), client.balance(payer, ASSET).held());
        holds.capture(hold, Amount.ofMinorUnits(1000), customer);
        expect(Amount.ofMinorUnits(7750), client.balance(payer, ASSET).available());

        List<Amount> balances = new ArrayList<>();
        client.bookings(BookingQuery.of(payee)).forEach(booking -> balances.add(booking.balance()));
        expect(List.of(amount, Amount.ofMinorUnits(2250)), balances);
        try (EventStream events = client.events(EventQuery.of(payee).after("0:0"))) {
            List<Event.Transaction> transactions = new ArrayList<>();
            while (transactions.size() < 2) {
                if (events.next() instanceof Event.Transaction transaction) {
                    transactions.add(transaction);
                }
            }
            expect(paid.id(), transactions.get(1).transaction());
        }

        var validators = Validators.fromGenesis(Path.of(arguments[1], "genesis.json"));
        client.proveReceipt(paid.id(), validators);
        expect(true, balances.contains(client.proveBalance(payee, ASSET, validators).available()));
        try {
            client.asset(new AssetCode("UNKNOWN"));
        } catch (ProblemException expected) {
            System.out.println("ok");
        }
    }

    private static void expect(Object wanted, Object found) {
        if (!wanted.equals(found)) {
            throw new AssertionError("expected " + wanted + ", found " + found);
        }
    }
}
