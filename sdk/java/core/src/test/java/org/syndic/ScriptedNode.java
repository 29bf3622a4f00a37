package org.syndic;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.syndic.wire.Bytes;
import org.syndic.wire.Wire;

/** Gives scripted responses on loopback, for faults that a real node cannot be made to show on demand. */
final class ScriptedNode implements AutoCloseable {
    private final HttpServer server;
    private volatile boolean isCutOff;
    private final Queue<Reply> replies = new ConcurrentLinkedQueue<>();
    private final List<Received> received = new CopyOnWriteArrayList<>();
    /** The replies by path that are outside the script. By default, it is an older node without a gateway. */
    private final Map<String, Reply> fixed = new ConcurrentHashMap<>(
            Map.of("/v1/gateway", lacking(404), Reviews.PATH, lacking(404), Routes.PATH, lacking(405)));

    /** The body has single quotes in place of double ones. Status 0 drops the connection. */
    record Reply(int status, Function<Bytes, String> body) { }

    record Received(String target, String minHeight, Bytes body) { }

    static {
        // Otherwise each response takes 40 ms.
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }

    ScriptedNode() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::respond);
        server.start();
    }

    ScriptedNode cutOff(boolean value) {
        isCutOff = value;
        return this;
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    ScriptedNode reply(int status, String body) {
        return reply(status, request -> body);
    }

    ScriptedNode reply(int status, Function<Bytes, String> body) {
        replies.add(new Reply(status, body.andThen(text -> text.replace('\'', '"'))));
        return this;
    }

    ScriptedNode withGatewayTo(String bank) {
        fixed.put("/v1/gateway", new Reply(200, request -> "{\"other_banks\": [\"" + bank + "\"]}"));
        return this;
    }

    /** Makes reviews and the locations of payees part of the script. */
    ScriptedNode withBankingRules() {
        fixed.keySet().removeAll(List.of(Reviews.PATH, Routes.PATH));
        return this;
    }

    ScriptedNode drop() {
        return reply(0, "");
    }

    ScriptedNode problem(int status, String code) {
        return reply(status, "{'status': %d, 'code': '%s', 'detail': 'scripted'}".formatted(status, code));
    }

    /** Reports the submitted transaction as applied, with the given events. */
    ScriptedNode applied(String events) {
        return reply(200, request -> "{'id': '%s', 'state': 'applied', 'height': '9', 'events': [%s]}".formatted(
                Transactions.id(Wire.SignedTransaction.CODEC.decode(request.toByteArray()).content()), events));
    }

    /** Refuses the submitted transaction in a dry run. */
    ScriptedNode refused(String code, int instruction, String moreFields) {
        return reply(422, ("{'status': 422, 'code': 'refused-dry-run', 'detail': 'scripted', 'refusal': {'code': '%s', "
                + "'instruction': %d, 'message': 'scripted', 'payment_transaction': '%s'%s}}")
                .formatted(code, instruction, Replies.EARLIER, moreFields));
    }

    List<Wire.Transaction> submitted() {
        return received.stream().filter(each -> each.target().startsWith("/v1/transactions?"))
                .map(each -> Wire.SignedTransaction.CODEC.decode(each.body().toByteArray()).content()).toList();
    }

    List<Received> received() {
        return received;
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private static Reply lacking(int status) {
        return new Reply(status,
                request -> "{\"status\": " + status + ", \"code\": \"not-found\", \"detail\": \"scripted\"}");
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            Bytes request = Bytes.of(exchange.getRequestBody().readAllBytes());
            Reply reply = fixed.get(exchange.getRequestURI().getPath());
            if (exchange.getRequestHeaders().containsKey("Syndic-Require-Current")) {
                reply = new Reply(200, body -> "{}");
            } else if (reply == null) {
                received.add(new Received(exchange.getRequestURI().toString(),
                        exchange.getRequestHeaders().getFirst("Syndic-Min-Height"), request));
                reply = replies.poll();
            }
            if (reply != null && reply.status() != 0) {
                exchange.getResponseHeaders().add("Syndic-Chain", "11".repeat(32));
                exchange.getResponseHeaders().add("Syndic-Cursor", "7:0");
                if (isCutOff && reply.status() == 200) {
                    exchange.getResponseHeaders().add("Syndic-Cut-Off", "true");
                }
                exchange.sendResponseHeaders(reply.status(), 0);
                exchange.getResponseBody().write(reply.body().apply(request).getBytes(StandardCharsets.UTF_8));
            }
        }
    }
}
