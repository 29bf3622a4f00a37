package org.syndic;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.syndic.wire.Bytes;

/** Gives scripted responses on loopback, for faults that a real node cannot be made to show on demand. */
final class ScriptedNode implements AutoCloseable {
    private final HttpServer server;
    private final Queue<Reply> replies = new ConcurrentLinkedQueue<>();
    private final List<Received> received = new CopyOnWriteArrayList<>();

    /** The body has single quotes in place of double ones. Status 0 drops the connection. */
    record Reply(int status, String body) { }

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

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    ScriptedNode reply(int status, String body) {
        replies.add(new Reply(status, body.replace('\'', '"')));
        return this;
    }

    ScriptedNode drop() {
        return reply(0, "");
    }

    ScriptedNode problem(int status, String code) {
        return reply(status, "{'status': %d, 'code': '%s', 'detail': 'scripted'}".formatted(status, code));
    }

    List<Received> received() {
        return received;
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            received.add(new Received(exchange.getRequestURI().toString(),
                    exchange.getRequestHeaders().getFirst("Syndic-Min-Height"),
                    Bytes.of(exchange.getRequestBody().readAllBytes())));
            Reply reply = replies.poll();
            if (reply != null && reply.status() != 0) {
                exchange.getResponseHeaders().add("Syndic-Chain", "11".repeat(32));
                exchange.getResponseHeaders().add("Syndic-Cursor", "7:0");
                exchange.sendResponseHeaders(reply.status(), 0);
                exchange.getResponseBody().write(reply.body().getBytes(StandardCharsets.UTF_8));
            }
        }
    }
}
