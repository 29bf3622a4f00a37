package org.syndic.conformance;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;
import org.syndic.Client;
import org.syndic.ClientBuilder;
import org.syndic.wire.AccountId;
import org.syndic.wire.AssetCode;

/** The fields of a step, or of an object within one. */
record Step(JsonNode json) {
    boolean has(String field) {
        return json.hasNonNull(field);
    }

    String text(String field) {
        return json.required(field).asText();
    }

    /** Passes on a field, if it is present. */
    void ifText(String field, Consumer<String> setter) {
        if (has(field)) {
            setter.accept(text(field));
        }
    }

    void ifDuration(String field, Consumer<Duration> setter) {
        ifText(field, millis -> setter.accept(Duration.ofMillis(Long.parseLong(millis))));
    }

    List<String> texts(String field) {
        return children(field).stream().map(each -> each.json.asText()).toList();
    }

    boolean flag(String field) {
        return json.path(field).asBoolean();
    }

    int number(String field) {
        return json.required(field).asInt();
    }

    Path path(String field) {
        return Path.of(text(field));
    }

    Instant time(String field) {
        return Instant.ofEpochMilli(Long.parseLong(text(field)));
    }

    AccountId account(String field) {
        return AccountId.parse(text(field));
    }

    AssetCode asset() {
        return new AssetCode(text("asset"));
    }

    Step child(String field) {
        return new Step(json.required(field));
    }

    List<Step> children(String field) {
        return StreamSupport.stream(json.required(field).spliterator(), false).map(Step::new).toList();
    }

    Client client(String field) throws IOException {
        Step settings = child(field);
        ClientBuilder builder = Client.builder();
        builder.nodes(settings.texts("nodes"));
        if (settings.has("token")) {
            builder.token(settings.text("token"));
        }
        if (settings.has("ca")) {
            builder.ca(settings.path("ca"));
        }
        if (settings.has("certificate")) {
            builder.clientCertificate(settings.path("certificate"), settings.path("certificate"));
        }
        return builder.build();
    }
}
