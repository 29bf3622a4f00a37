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
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.syndic.api.Problem;

/** Sends requests to the nodes of one chain, and remembers which node to use. */
final class Transport {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final int READ_ROUNDS_MAX = 11;
    private static final int RESPONSE_BYTES_MAX = 32 * 1024 * 1024;
    private static final int PROBLEM_BYTES_MAX = 1024 * 1024;
    /** Tasks read these routes only for the clock, for advice, and for facts that hardly change. */
    private static final Pattern TIMELESS =
            Pattern.compile("/v1/(status|gateway|assets/[^/]+|reviews|locations/query)");
    /** A 404 from these routes is about the node, and not about something that a stale node has yet to see. */
    private static final List<String> WITHOUT_SUBJECT = List.of("/v1/status", "/v1/gateway", Reviews.PATH, Routes.PATH);

    private final HttpClient http;
    private final List<Node> nodes;
    private final Duration timeout;
    private final AtomicInteger current;
    private final AtomicLong minHeight;
    private final BiConsumer<String, String> onStale;
    private final boolean requiresCurrent;
    private final TaskTimer timer;

    /** What a request does with a stale answer. */
    enum Stale {
        /** For submissions, because a receipt is final on any node. */
        ACCEPT,
        REPORT,
        REJECT,
        /** Also asks the node to answer only if it is current. */
        PROBE
    }

    /** A successful response whose body is still to be read. */
    record Response(HttpHeaders headers, Body body) { }

    Transport(List<Node> nodes, Optional<SSLContext> tls, Duration timeout, BiConsumer<String, String> onStale) {
        HttpClient.Builder builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .connectTimeout(CONNECT_TIMEOUT);
        tls.ifPresent(builder::sslContext);
        this.http = builder.build();
        this.nodes = List.copyOf(nodes);
        this.timeout = timeout;
        this.current = new AtomicInteger();
        this.minHeight = new AtomicLong();
        this.onStale = onStale;
        this.requiresCurrent = false;
        this.timer = TaskTimer.UNLIMITED;
    }

    private Transport(Transport shared, TaskTimer timer) {
        this.http = shared.http;
        this.nodes = shared.nodes;
        this.timeout = shared.timeout;
        this.current = shared.current;
        this.minHeight = shared.minHeight;
        this.onStale = shared.onStale;
        this.requiresCurrent = true;
        this.timer = timer;
    }

    /** Returns a view for tasks, whose reads fail if no node is current. */
    Transport requiringCurrent() {
        return requiresCurrent ? this : within(timer);
    }

    /** Returns such a view for one call of a task, whose timeout ends the reads. */
    Transport within(TaskTimer limit) {
        return new Transport(this, limit);
    }

    TaskTimer timer() {
        return timer;
    }

    String currentUrl() {
        return nodes.get(current()).url();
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
        Deadline cutoff = timer.cutoff();
        // Each node gets one full timeout, and one node gets a second.
        Deadline deadline = new Deadline(cutoff.left(timeout.multipliedBy(nodes.size() + 1)));
        Backoff backoff = new Backoff(20, 500);
        boolean allowsStale = !requiresCurrent || TIMELESS.matcher(request.target()).matches();
        Stale policy = allowsStale && nodes.size() == 1 ? Stale.REPORT : Stale.REJECT;
        int node = current();
        for (int round = 1;; round++) {
            SyndicException failure = null;
            boolean mayRecover = false;
            boolean isBusy = false;
            int fallback = -1;
            for (int tried = 0; tried < nodes.size(); tried++) {
                boolean hasUntried = round == 1 && tried + 1 < nodes.size();
                Duration share = hasUntried ? cutoff.left().plus(request.waitTime()).dividedBy(2) : timeout;
                try {
                    return convert.apply(call(node, request, cutoff.left(Deadline.min(timeout, share)), policy));
                } catch (UnreachableException e) {
                    failure = failure == null ? e : failure;
                } catch (NoResponseException e) {
                    failure = e;
                    mayRecover = true;
                } catch (ProblemException e) {
                    if (!isTemporary(e.problem())) {
                        throw e;
                    }
                    isBusy |= e.problem().status() == 429;
                    if (e instanceof StaleException stale && stale.hasAnswer()) {
                        fallback = node;
                    }
                    failure = e;
                    mayRecover = true;
                }
                node = failOver(node);
            }
            // A busy node may well be current.
            if (allowsStale && fallback >= 0 && !isBusy) {
                return convert.apply(call(fallback, request, cutoff.left(timeout), Stale.REPORT));
            }
            if (!mayRecover || round == READ_ROUNDS_MAX || deadline.hasPassed()) {
                throw failure;
            }
            backoff.pause(deadline);
        }
    }

    /** Reads a record whose fields must have the values in {@code subject}. */
    <T> T read(Request request, Class<T> type, Map<String, ?> subject) {
        return read(request, json -> Json.convert(Json.about(json, subject), type));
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

    /** Is like {@link #read}, but returns nothing if the node is of a release that lacks the route. */
    <T> Optional<T> ifServed(Request request, Function<JsonNode, T> convert) {
        try {
            return find(request, convert);
        } catch (ProblemException e) {
            // The path may match another route of such a node, which takes no POST.
            if (e.problem().status() == 405) {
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
        return call(node, request, limit, Stale.ACCEPT);
    }

    private JsonNode call(int node, Request request, Duration limit, Stale policy) {
        Deadline deadline = new Deadline(limit);
        Response response = open(node, request, deadline, policy);
        try (Body body = response.body()) {
            JsonNode json = Json.parse(body.readAll(deadline, RESPONSE_BYTES_MAX));
            StaleException.reason(response.headers()).ifPresent(reason -> {
                if (request.target().startsWith("/v1/transactions")
                        && json.findValuesAsText("state").contains("expired")) {
                    throw new NoResponseException(nodes.get(node).url() + " is not current: " + reason);
                }
                if (policy == Stale.REPORT) {
                    onStale.accept(request.target(), reason);
                }
            });
            return json;
        }
    }

    /** Throws if the node is not current. Nodes of 0.3.0 mark neither their errors nor a stream that is open. */
    void checkCurrent(int node) {
        call(node, Request.get("/v1/status"), timer.cutoff().left(timeout), Stale.PROBE);
    }

    private void checkStaleness(int node, Request request, HttpResponse<?> response, Stale policy) {
        int status = response.statusCode();
        boolean isSuccess = status / 100 == 2;
        boolean isAbsent = status == 404 && !WITHOUT_SUBJECT.contains(request.target());
        Optional<String> reason = StaleException.reason(response.headers());
        if (reason.isPresent() && (isAbsent || status == 503 || isSuccess && policy != Stale.REPORT)) {
            throw new StaleException(
                    nodes.get(node).url() + " is not current: " + reason.get(), isSuccess && policy == Stale.REJECT);
        }
        if (isAbsent) {
            checkCurrent(node);
        }
    }

    /** Sends a request once, to one node, and waits for the headers. */
    Response open(int index, Request request, Deadline deadline, Stale policy) {
        Node node = nodes.get(index);
        HttpResponse<Flow.Publisher<List<ByteBuffer>>> response;
        try {
            response = http.send(build(node, request, deadline, policy), HttpResponse.BodyHandlers.ofPublisher());
        } catch (ConnectException | HttpConnectTimeoutException | SSLHandshakeException e) {
            throw new UnreachableException("cannot connect to " + node.url() + ": " + e, e);
        } catch (IOException e) {
            throw new NoResponseException("no response from " + node.url() + ": " + e, e);
        } catch (InterruptedException e) {
            throw Backoff.interrupted(e);
        }
        Body body = new Body();
        response.body().subscribe(body);
        if (policy != Stale.ACCEPT) {
            try {
                checkStaleness(index, request, response, policy);
            } catch (RuntimeException e) {
                body.close();
                throw e;
            }
        }
        if (response.statusCode() / 100 == 2) {
            return new Response(response.headers(), body);
        }
        try (body) {
            JsonNode problem = Json.parse(body.readAll(deadline, PROBLEM_BYTES_MAX));
            throw new ProblemException(Json.convert(problem, Problem.class), problem.path("instance").asText());
        } catch (NoResponseException e) {
            // A proxy's error page says nothing about what the node did.
            throw new NoResponseException(node.url() + " responded with HTTP status " + response.statusCode(), e);
        }
    }

    private HttpRequest build(Node node, Request request, Deadline deadline, Stale policy) {
        HttpRequest.Builder builder = HttpRequest.newBuilder(URI.create(node.url() + request.target()))
                .timeout(deadline.left().plusMillis(1));
        node.authorization().ifPresent(value -> builder.header("Authorization", value));
        if (policy == Stale.PROBE) {
            builder.header("Syndic-Require-Current", "true");
        }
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
