package io.pgbaton.agent.http;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Streams a large response body. Each write waits until its chunk is sent, so only one chunk is in memory.
final class ResponseStream extends OutputStream {

    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(10);

    private final HttpServerResponse response;
    private final Runnable beforeWrite;

    /// `beforeWrite` runs before each chunk.
    ResponseStream(HttpServerResponse response, Runnable beforeWrite) {
        this.response = response;
        this.beforeWrite = beforeWrite;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        beforeWrite.run();
        await(response.write(Buffer.buffer(length).appendBytes(bytes, from, length)), WRITE_TIMEOUT);
    }

    /// Waits for a future. Must not be called on the event loop.
    static <T> T await(Future<T> future, Duration timeout) throws IOException {
        try {
            return future.toCompletionStage().toCompletableFuture().get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } catch (TimeoutException e) {
            throw new IOException("timed out after " + timeout.toMillis() + " ms", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
