package org.syndic;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.syndic.api.Problem;

/** Sends requests to the nodes of one chain, and remembers which node to use. */
final class Transport {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final int READ_ROUNDS_MAX = 11;
    private static final int RESPONSE_BYTES_MAX = 32 * 1024 * 1024;
    private static final int PROBLEM_BYTES_MAX = 1024 * 1024;

    private final HttpClient http;
    private final List<Node> nodes;
    private final Duration timeout;
    private final AtomicInteger current = new AtomicInteger();
    private final AtomicLong minHeight = new AtomicLong();

    /** A successful response whose body is still to be read. */
    record Response(HttpHeaders headers, Body body) { }

    Transport(List<Node> nodes, Optional<SSLContext> tls, Duration timeout) {
        HttpClient.Builder builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .connectTimeout(CONNECT_TIMEOUT);
        tls.ifPresent(builder::sslContext);
        this.http = builder.build();
        this.nodes = List.copyOf(nodes);
        this.timeout = timeout;
    }

    int nodeCount() {
        return nodes.size();
    }

    Duration timeout() {
        return timeout;
    }

    /** Returns the index of the node to try first. */
    int current() {
        return current.get();
    }

    /** Returns the node after one that failed. Many threads that see the same failure advance only once. */
    int failOver(int node) {
        int next = (node + 1) % nodes.size();
        current.compareAndSet(node, next);
        return next;
    }

    void requireHeight(long height) {
        minHeight.accumulateAndGet(height, Math::max);
    }

    /** Sends a request that changes nothing. It tries each node, and goes round again while responses are lost. */
    <T> T read(Request request, Function<JsonNode, T> convert) {
        // Each node gets one full timeout, and one node gets a second.
        Deadline deadline = new Deadline(timeout.multipliedBy(nodes.size() + 1));
        Backoff backoff = new Backoff(20, 500);
        int node = current();
        for (int round = 1;; round++) {
            SyndicException failure = null;
            boolean mayRecover = false;
            for (int tried = 0; tried < nodes.size(); tried++) {
                try {
                    return convert.apply(call(node, request, timeout));
                } catch (UnreachableException e) {
                    failure = failure == null ? e : failure;
                } catch (NoResponseException e) {
                    failure = e;
                    mayRecover = true;
                } catch (ProblemException e) {
                    if (!isTemporary(e.problem())) {
                        throw e;
                    }
                    failure = e;
                    mayRecover = true;
                }
                node = failOver(node);
            }
            if (!mayRecover || round == READ_ROUNDS_MAX || deadline.hasPassed()) {
                throw failure;
            }
            backoff.pause(deadline);
        }
    }

    /** Is like {@link #read}, but returns nothing if the node responds with status 404. */
    <T> Optional<T> find(Request request, Function<JsonNode, T> convert) {
        try {
            return Optional.of(read(request, convert));
        } catch (ProblemException e) {
            if (e.problem().status() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    static boolean isTemporary(Problem problem) {
        return problem.status() == 429 || problem.status() >= 500;
    }

    /** Sends a request once, to one node. */
    JsonNode call(int node, Request request, Duration limit) {
        Deadline deadline = new Deadline(limit);
        try (Body body = open(node, request, deadline).body()) {
            return Json.parse(body.readAll(deadline, RESPONSE_BYTES_MAX));
        }
    }

    /** Sends a request once, to one node, and waits for the headers. */
    Response open(int index, Request request, Deadline deadline) {
        Node node = nodes.get(index);
        HttpResponse<Flow.Publisher<List<ByteBuffer>>> response;
        try {
            response = http.send(build(node, request, deadline), HttpResponse.BodyHandlers.ofPublisher());
        } catch (ConnectException | HttpConnectTimeoutException | SSLHandshakeException e) {
            throw new UnreachableException("cannot connect to " + node.url() + ": " + e, e);
        } catch (IOException e) {
            throw new NoResponseException("no response from " + node.url() + ": " + e, e);
        } catch (InterruptedException e) {
            throw Backoff.interrupted(e);
        }
        Body body = new Body();
        response.body().subscribe(body);
        if (response.statusCode() / 100 == 2) {
            return new Response(response.headers(), body);
        }
        try (body) {
            JsonNode problem = Json.parse(body.readAll(deadline, PROBLEM_BYTES_MAX));
            throw new ProblemException(Json.convert(problem, Problem.class));
        } catch (NoResponseException e) {
            // A proxy's error page says nothing about what the node did.
            throw new NoResponseException(node.url() + " responded with HTTP status " + response.statusCode(), e);
        }
    }

    private HttpRequest build(Node node, Request request, Deadline deadline) {
        HttpRequest.Builder builder = HttpRequest.newBuilder(URI.create(node.url() + request.target()))
                .timeout(deadline.left().plusMillis(1));
        node.authorization().ifPresent(value -> builder.header("Authorization", value));
        if (minHeight.get() > 0) {
            builder.header("Syndic-Min-Height", minHeight.toString());
        }
        if (request.body().length > 0) {
            builder.header("Content-Type", request.contentType());
            builder.POST(HttpRequest.BodyPublishers.ofByteArray(request.body()));
        }
        return builder.build();
    }
}
