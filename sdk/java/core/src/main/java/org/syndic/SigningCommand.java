package org.syndic;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The external program that a key file names. It runs without a shell, in the key file's directory. It reads the
 * message from standard input, and writes the signature to standard output. Its standard error is this process's.
 */
record SigningCommand(List<String> words, long timeoutSeconds, Path directory) {
    private static final int TIMEOUT_SECONDS_MAX = 600;
    private static final int OUTPUT_BYTES_MAX = 4096;

    /** Parses the {@code secret} line of a key file. */
    static SigningCommand parse(String line, Path directory) {
        String expected = "the secret must be JSON with `command`, a list of words, and `timeout_seconds`, from 1 to "
                + TIMEOUT_SECONDS_MAX;
        JsonNode json;
        try {
            json = Json.parse(line.getBytes(StandardCharsets.UTF_8));
        } catch (NoResponseException e) {
            // The parser's message would quote the command, which may contain a credential.
            throw new IllegalArgumentException(expected);
        }
        List<String> words = new ArrayList<>();
        json.path("command").forEach(word -> words.add(word.textValue()));
        JsonNode seconds = json.path("timeout_seconds");
        if (json.size() != 2 || !json.path("command").isArray() || words.isEmpty() || words.contains(null)
                || !seconds.isInt() || seconds.intValue() < 1 || seconds.intValue() > TIMEOUT_SECONDS_MAX) {
            throw new IllegalArgumentException(expected);
        }
        if (words.getFirst().contains("/")) {
            words.set(0, directory.resolve(words.getFirst()).toString());
        }
        return new SigningCommand(List.copyOf(words), seconds.intValue(), directory);
    }

    byte[] run(byte[] message) {
        Deadline deadline = new Deadline(Duration.ofSeconds(timeoutSeconds));
        Process process;
        try {
            process = new ProcessBuilder(words).directory(directory.toFile())
                    .redirectError(ProcessBuilder.Redirect.INHERIT).start();
        } catch (IOException e) {
            throw new SyndicException(this + " cannot be started: " + e.getMessage(), e);
        }
        try {
            FutureTask<byte[]> exchange = new FutureTask<>(() -> exchange(process, message));
            Thread.ofPlatform().name("syndic signing command").daemon().start(exchange);
            byte[] output = exchange.get(deadline.left().toNanos(), TimeUnit.NANOSECONDS);
            if (output.length > OUTPUT_BYTES_MAX) {
                throw new SyndicException(this + " wrote more than " + OUTPUT_BYTES_MAX + " bytes");
            }
            if (!process.waitFor(deadline.left().toNanos(), TimeUnit.NANOSECONDS)) {
                throw new TimeoutException();
            }
            if (process.exitValue() != 0) {
                throw new SyndicException(this + " failed with exit status " + process.exitValue());
            }
            return output;
        } catch (TimeoutException e) {
            throw new SyndicException(this + " did not finish within " + timeoutSeconds
                    + " s: check that it can reach its key, or raise `timeout_seconds` in the key file", e);
        } catch (ExecutionException e) {
            throw new SyndicException("cannot read the output of " + this + ": " + e.getCause(), e);
        } catch (InterruptedException e) {
            throw Backoff.interrupted(e);
        } finally {
            // The handle leaves the streams alone. Closing them would wait for the thread that is reading.
            process.toHandle().destroyForcibly();
        }
    }

    /** Leaves out the arguments, which may contain a credential. */
    @Override
    public String toString() {
        return "the signing command " + words.getFirst() + " in " + directory;
    }

    private static byte[] exchange(Process process, byte[] message) throws IOException {
        try (OutputStream input = process.getOutputStream()) {
            input.write(message);
        } catch (IOException e) {
            // The command has ended already. Its exit status or its output shows why.
        }
        try (InputStream output = process.getInputStream()) {
            return output.readNBytes(OUTPUT_BYTES_MAX + 1);
        }
    }
}
