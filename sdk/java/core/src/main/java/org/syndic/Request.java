package org.syndic;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.syndic.wire.Unsigned;

/** An HTTP request without its node. It is a POST if it has a body. A read may ask the node to wait. */
record Request(String target, String contentType, byte[] body, Duration waitTime) {
    static Request get(String path) {
        if (!path.startsWith("/")) {
            throw new IllegalArgumentException("a path starts with a slash");
        }
        return new Request(path, "", new byte[0], Duration.ZERO);
    }

    static Request post(String path, byte[] body) {
        return new Request(path, "application/octet-stream", body, Duration.ZERO);
    }

    static Request post(String path, JsonNode body) {
        return new Request(path, "application/json", body.toString().getBytes(StandardCharsets.UTF_8),
                Duration.ofMillis(body.path("wait").asLong()));
    }

    /** Adds a query parameter. */
    Request with(String name, Object value) {
        String pair = escape(name) + "=" + escape(value.toString());
        return new Request(target + (target.contains("?") ? "&" : "?") + pair, contentType, body, waitTime);
    }

    /** Adds a time, in milliseconds since 1970. */
    Request with(String name, Instant time) {
        return with(name, Long.toUnsignedString(Unsigned.toMillis(time)));
    }

    Request with(Map<String, ?> parameters) {
        Request request = this;
        for (Map.Entry<String, ?> parameter : parameters.entrySet()) {
            request = request.with(parameter.getKey(), parameter.getValue());
        }
        return request;
    }

    private static String escape(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
