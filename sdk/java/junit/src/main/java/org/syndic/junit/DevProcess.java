package org.syndic.junit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.syndic.SyndicException;

/** A running {@code syndic-node dev}, and its control routes. */
final class DevProcess implements AutoCloseable {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY).build();
    private final Process process;
    private final JsonNode description;

    DevProcess(List<String> options) {
        String program = Objects.requireNonNullElse(System.getenv("SYNDIC_DEV_PROGRAM"), "syndic-node");
        List<String> command = new ArrayList<>(List.of(program, "dev", "--port", "0"));
        command.addAll(options);
        try {
            process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        } catch (IOException e) {
            throw new SyndicException(
                    "cannot start " + program + ": put syndic-node on the PATH, or set SYNDIC_DEV_PROGRAM", e);
        }
        try {
            description = awaitReadyLine(program);
        } catch (SyndicException e) {
            close();
            throw e;
        }
    }

    JsonNode description() {
        return description;
    }

    /** Calls a control route. A null body means none. */
    JsonNode call(String method, String path, Map<String, ?> body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(description.path("url").asText() + path))
                .timeout(PATIENCE).header("Content-Type", "application/json");
        request.method(method, body == null
                ? HttpRequest.BodyPublishers.noBody()
                : HttpRequest.BodyPublishers.ofString(MAPPER.valueToTree(body).toString()));
        try {
            HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new SyndicException(method + " " + path + " failed: " + response.body());
            }
            return MAPPER.readTree(response.body());
        } catch (IOException e) {
            throw new SyndicException(method + " " + path + " failed: " + e, e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** Sends SIGTERM first, so that the node removes its directory. */
    @Override
    public void close() {
        // Process.destroy would also close the node's standard output.
        process.toHandle().destroy();
        try {
            if (!process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private JsonNode awaitReadyLine(String program) {
        FutureTask<String> line = new FutureTask<>(process.inputReader(StandardCharsets.UTF_8)::readLine);
        Thread.ofPlatform().name("syndic-node dev").daemon().start(line);
        try {
            String text = line.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            if (text == null) {
                throw new SyndicException(program + " dev ended before it was ready: see its standard error");
            }
            return MAPPER.readTree(text);
        } catch (IOException | ExecutionException | TimeoutException e) {
            throw new SyndicException(program + " dev did not report that it is ready: " + e, e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private static SyndicException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new SyndicException("the thread was interrupted", cause);
    }
}
