package org.syndic;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A response body that is read chunk by chunk, with a timeout. The JDK's own timeout covers only the headers. */
final class Body implements Flow.Subscriber<List<ByteBuffer>>, AutoCloseable {
    /** Holds chunks, and then an empty value for the end. It stays short, because one chunk is requested at a time. */
    private final BlockingQueue<Optional<List<ByteBuffer>>> chunks = new LinkedBlockingQueue<>();
    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
    private volatile Throwable failure;
    private boolean hasEnded;

    /** Returns the bytes that arrive next, or none if the timeout passes or the body ends or breaks off. */
    byte[] read(Duration timeout) {
        Optional<List<ByteBuffer>> chunk;
        try {
            chunk = chunks.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            throw Backoff.interrupted(e);
        }
        if (chunk == null) {
            return new byte[0];
        }
        if (chunk.isEmpty()) {
            hasEnded = true;
            return new byte[0];
        }
        ByteBuffer joined = ByteBuffer.allocate(chunk.get().stream().mapToInt(ByteBuffer::remaining).sum());
        chunk.get().forEach(joined::put);
        subscription.thenAccept(source -> source.request(1));
        return joined.array();
    }

    byte[] readAll(Deadline deadline, int bytesMax) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        while (!hasEnded) {
            if (deadline.hasPassed()) {
                throw new NoResponseException("the response timed out");
            }
            byte[] chunk = read(deadline.left());
            if (chunk.length > bytesMax - all.size()) {
                throw new NoResponseException("the response exceeds " + bytesMax + " bytes");
            }
            all.writeBytes(chunk);
        }
        if (failure != null) {
            throw new NoResponseException("the response broke off: " + failure, failure);
        }
        return all.toByteArray();
    }

    boolean hasEnded() {
        return hasEnded;
    }

    /** Drops the connection, unless the body is complete, and wakes a thread that is reading. */
    @Override
    public void close() {
        if (!hasEnded) {
            subscription.thenAccept(Flow.Subscription::cancel);
            onComplete();
        }
    }

    @Override
    public void onSubscribe(Flow.Subscription source) {
        subscription.complete(source);
        source.request(1);
    }

    @Override
    public void onNext(List<ByteBuffer> chunk) {
        chunks.add(Optional.of(chunk));
    }

    @Override
    public void onError(Throwable error) {
        failure = error;
        onComplete();
    }

    @Override
    public void onComplete() {
        chunks.add(Optional.empty());
    }
}
