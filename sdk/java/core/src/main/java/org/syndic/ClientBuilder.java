package org.syndic;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.syndic.wire.Digest;

/** The settings of a {@link Client}. */
public final class ClientBuilder {
    private final List<Node> nodes = new ArrayList<>();
    private Optional<Supplier<String>> token = Optional.empty();
    private Optional<SSLContext> tls = Optional.empty();
    private TrustManager[] trust;
    private KeyManager[] identity;
    private Duration timeout = Duration.ofSeconds(30);
    private BiConsumer<String, String> onStale = (route, reason) -> { };
    private Digest chain;

    ClientBuilder() { }

    /** Adds nodes, in order of preference. */
    public ClientBuilder nodes(List<String> urls) {
        urls.forEach(url -> nodes.add(new Node(url, Optional.empty())));
        return this;
    }

    /** Adds a node that has its own API token or JWT. */
    public ClientBuilder node(String url, String nodeToken) {
        nodes.add(new Node(url, Optional.of(() -> nodeToken)));
        return this;
    }

    /** Sets the API token or JWT for the nodes that do not have their own. */
    public ClientBuilder token(String sharedToken) {
        return token(() -> sharedToken);
    }

    /** Is like {@link #token(String)}, but asks for the token before each request, so that it can be renewed. */
    public ClientBuilder token(Supplier<String> supplier) {
        token = Optional.of(supplier);
        return this;
    }

    /** Trusts only the CA certificates in a PEM file, instead of the JDK's. */
    public ClientBuilder ca(Path file) throws IOException {
        trust = Tls.trust(file);
        return this;
    }

    /** Presents a client certificate. Both files are PEM and may be the same; the key is unencrypted PKCS #8. */
    public ClientBuilder clientCertificate(Path certificateFile, Path keyFile) throws IOException {
        identity = Tls.identity(certificateFile, keyFile);
        return this;
    }

    /** Uses your own TLS context, instead of {@link #ca} and {@link #clientCertificate}. */
    public ClientBuilder sslContext(SSLContext context) {
        tls = Optional.of(context);
        return this;
    }

    /** Sets how long one node may take to answer a read. The default is 30 seconds. */
    public ClientBuilder requestTimeout(Duration requestTimeout) {
        if (requestTimeout.isNegative() || requestTimeout.isZero()) {
            throw new IllegalArgumentException("the request timeout must be positive");
        }
        timeout = requestTimeout;
        return this;
    }

    /**
     * Fixes the chain for which the client signs, instead of asking a node. {@link Client#sign} then uses the
     * local clock.
     */
    public ClientBuilder chain(Digest id) {
        chain = id;
        return this;
    }

    /** Calls the handler with the route and the node's reason before a read returns a stale answer. */
    public ClientBuilder onStale(BiConsumer<String, String> handler) {
        onStale = handler;
        return this;
    }

    /** Creates the client. It does not connect yet. */
    public Client build() {
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("a client needs at least one node");
        }
        boolean hasPemFiles = trust != null || identity != null;
        if (hasPemFiles && tls.isPresent()) {
            throw new IllegalArgumentException("sslContext cannot be combined with ca or clientCertificate");
        }
        List<Node> all = nodes.stream().map(node -> new Node(node.url(), node.token().or(() -> token))).toList();
        Optional<SSLContext> context = hasPemFiles ? Optional.of(Tls.context(identity, trust)) : tls;
        var transport = new Transport(all, context, timeout, onStale);
        return new Client(transport, new NodeClock(transport, chain), chain != null);
    }
}
