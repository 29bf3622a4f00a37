package org.syndic;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** An HTTP request without its node. It is a POST if it has a body. */
record Request(String target, String contentType, byte[] body) {
    static Request get(String path) {
        return new Request(path, "", new byte[0]);
    }

    static Request post(String path, byte[] body) {
        return new Request(path, "application/octet-stream", body);
    }

    static Request post(String path, JsonNode body) {
        return new Request(path, "application/json", body.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Adds a query parameter. */
    Request with(String name, Object value) {
        String pair = escape(name) + "=" + escape(value.toString());
        return new Request(target + (target.contains("?") ? "&" : "?") + pair, contentType, body);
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
