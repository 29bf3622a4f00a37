package org.syndic;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;

/** Splits server-sent events into their data. An event counts only once its closing blank line has arrived. */
final class EventParser {
    private static final int EVENT_BYTES_MAX = 16 * 1024 * 1024;

    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final ByteArrayOutputStream data = new ByteArrayOutputStream();
    private final Queue<byte[]> complete = new ArrayDeque<>();
    private boolean isAfterCarriageReturn;

    void feed(byte[] chunk) {
        for (byte each : chunk) {
            if (each == '\r' || each == '\n' && !isAfterCarriageReturn) {
                endLine();
            } else if (each != '\n') {
                line.write(each);
            }
            isAfterCarriageReturn = each == '\r';
        }
        if (line.size() + data.size() > EVENT_BYTES_MAX) {
            throw new NoResponseException("an event exceeds " + EVENT_BYTES_MAX + " bytes");
        }
    }

    Optional<byte[]> poll() {
        return Optional.ofNullable(complete.poll());
    }

    private void endLine() {
        String text = line.toString(StandardCharsets.ISO_8859_1);
        line.reset();
        if (text.startsWith("data:")) {
            // The data is JSON, so the space after the colon and the final line break do no harm.
            data.writeBytes((text.substring("data:".length()) + "\n").getBytes(StandardCharsets.ISO_8859_1));
        } else if (text.isEmpty() && data.size() > 0) {
            complete.add(data.toByteArray());
            data.reset();
        }
    }
}
