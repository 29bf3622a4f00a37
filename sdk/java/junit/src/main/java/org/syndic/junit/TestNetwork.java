package org.syndic.junit;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.syndic.Client;
import org.syndic.KeyFile;
import org.syndic.Signer;
import org.syndic.wire.AccountId;

/**
 * A JUnit extension that runs {@code syndic-node dev}: the real ledger and API, with funded accounts. Declare it with
 * {@code @RegisterExtension}. In a static field, the tests of a class share one network; in an instance field, each
 * test has its own. The program is {@code SYNDIC_DEV_PROGRAM}, or else {@code syndic-node} on the {@code PATH}.
 */
public final class TestNetwork
        implements BeforeAllCallback, AfterAllCallback, BeforeEachCallback, AfterEachCallback, AutoCloseable {
    private final List<String> options;
    private volatile DevProcess process;
    private volatile Client client;
    private volatile boolean isPaused;
    /** The id of the class or test that started the network, and whose end stops it. */
    private String owner;

    /** Takes further options of {@code syndic-node dev}, such as {@code "--protocol", "3"}. It starts nothing yet. */
    public TestNetwork(String... options) {
        this.options = List.of(options);
    }

    /** Starts the network unless it is running. Call this and {@link #close} only if JUnit does not manage it. */
    public synchronized TestNetwork start() {
        if (process == null) {
            process = new DevProcess(options);
            client = Client.of(url());
            isPaused = false;
        }
        return this;
    }

    /** Returns the node's URL. */
    public String url() {
        return running().description().path("url").asText();
    }

    /** Returns the genesis file, against which proofs verify. */
    public Path genesisFile() {
        return Path.of(running().description().path("genesis_file").asText());
    }

    /** Returns a client of the node. */
    public Client client() {
        running();
        return client;
    }

    /** Returns {@code alice}, {@code bob}, {@code carol} or {@code shop}. Each starts with 1,000,000 DEM and PTS. */
    public TestAccount account(String name) {
        return account(member("accounts", name));
    }

    /** Returns the operator key of {@code AB}, {@code CD}, {@code EF} or {@code GH}. AB issues DEM and PTS. */
    public Signer operator(String institution) {
        return signer(keyFile(member("institutions", institution)));
    }

    /** Opens an account at AB with 1,000,000 DEM and PTS, so that tests can share a network. */
    public TestAccount newAccount() {
        return account(running().call("POST", "/dev/accounts", Map.of()));
    }

    /** Opens an account with the given balances, such as {@code Map.of("DEM", "25.00")}. */
    public TestAccount newAccount(String institution, Map<String, String> balances) {
        Map<String, ?> body = Map.of("institution", institution, "balances", balances);
        return account(running().call("POST", "/dev/accounts", body));
    }

    /** Returns the network's time. */
    public Instant now() {
        return client().nodeTime();
    }

    /** Moves the clock forward, waits until the work that became due is executed, and returns the new time. */
    public Instant advance(Duration duration) {
        running().call("POST", "/dev/clock/advance", Map.of("milliseconds", duration.toMillis()));
        // This also tells the client about the new time.
        return now();
    }

    /** Executes the next submissions, but loses their answers. */
    public void loseAnswers(int times) {
        inject(Fault.LOSE_ANSWER, times, 0);
    }

    /** Lets {@code skip} submissions pass, and then hits {@code times} of them. */
    public void inject(Fault fault, int times, int skip) {
        String kind = fault.name().toLowerCase(Locale.ROOT);
        running().call("POST", "/dev/faults", Map.of("kind", kind, "times", times, "skip", skip));
    }

    /** Executes the next submissions, but holds their answers back. */
    public void delayAnswers(Duration delay, int times) {
        Map<String, ?> body = Map.of("kind", "delay", "times", times, "milliseconds", delay.toMillis());
        running().call("POST", "/dev/faults", body);
    }

    /** Returns how many requests a fault has hit since {@link #clearFaults}. */
    public int triggeredFaults() {
        return running().call("GET", "/dev/faults", null).required("triggered").asInt();
    }

    /** Removes the pending faults. This also happens after each test. */
    public void clearFaults() {
        running().call("DELETE", "/dev/faults", null);
    }

    /** Stops making blocks, so that submissions stay pending until {@link #resume} or the end of the test. */
    public void pause() {
        running().call("POST", "/dev/blocks/pause", Map.of());
        isPaused = true;
    }

    /** Makes blocks again. */
    public void resume() {
        running().call("POST", "/dev/blocks/resume", Map.of());
        isPaused = false;
    }

    /** Breaks every open event stream, as a restart would. */
    public void cutStreams() {
        running().call("POST", "/dev/streams/cut", Map.of());
    }

    @Override
    public synchronized void close() {
        if (process != null) {
            process.close();
            process = null;
        }
    }

    @Override
    public synchronized void beforeAll(ExtensionContext context) {
        if (process == null) {
            start();
            owner = context.getUniqueId();
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        beforeAll(context);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        afterAll(context);
        if (process != null) {
            clearFaults();
            if (isPaused) {
                resume();
            }
        }
    }

    @Override
    public synchronized void afterAll(ExtensionContext context) {
        if (context.getUniqueId().equals(owner)) {
            close();
        }
    }

    private DevProcess running() {
        DevProcess current = process;
        if (current == null) {
            throw new IllegalStateException("the test network is not running: add @RegisterExtension, or call start");
        }
        return current;
    }

    private JsonNode member(String group, String name) {
        JsonNode members = running().description().path(group);
        if (!members.has(name)) {
            throw new IllegalArgumentException(name + " is not among the test network's " + group + ": "
                    + members.properties().stream().map(Map.Entry::getKey).toList());
        }
        return members.get(name);
    }

    private static TestAccount account(JsonNode json) {
        return new TestAccount(AccountId.parse(json.path("account").asText()), signer(keyFile(json)), keyFile(json));
    }

    private static Path keyFile(JsonNode json) {
        return Path.of(json.path("key_file").asText());
    }

    private static Signer signer(Path file) {
        try {
            return KeyFile.read(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
