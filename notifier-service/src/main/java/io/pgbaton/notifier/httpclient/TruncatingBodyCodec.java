package io.pgbaton.notifier.httpclient;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.WriteStream;
import io.vertx.ext.web.codec.BodyCodec;
import io.vertx.ext.web.codec.spi.BodyStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// Captures the start of a response body and aborts the request once it has enough.
final class TruncatingBodyCodec implements BodyCodec<Void>, BodyStream<Void> {

    private static final int MAX_TEXT_LENGTH = 200;
    private static final int MAX_BYTES = 4096;

    private final InFlightRequest post;
    private final Promise<Void> end = Promise.promise();
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();

    TruncatingBodyCodec(InFlightRequest post) {
        this.post = post;
    }

    InFlightRequest post() {
        return post;
    }

    /// Returns the captured text as a single line.
    String text() {
        if (body.size() == 0) {
            return "";
        }
        String read = body.toString(StandardCharsets.UTF_8);
        return read.substring(0, Math.min(read.length(), MAX_TEXT_LENGTH))
                .replaceAll("[\\p{Cntrl}\\s]+", " ")
                .strip();
    }

    private boolean appendAndCheckFull(Buffer chunk) {
        body.write(chunk.getBytes(), 0, Math.min(chunk.length(), MAX_BYTES - body.size()));
        return body.size() >= MAX_BYTES;
    }

    @Override
    public void create(Handler<AsyncResult<BodyStream<Void>>> handler) {
        handler.handle(Future.succeededFuture(this));
    }

    @Override
    public Future<Void> write(Buffer chunk) {
        if (appendAndCheckFull(chunk)) {
            post.abort();
        }
        return Future.succeededFuture();
    }

    @Override
    public void write(Buffer chunk, Handler<AsyncResult<Void>> handler) {
        handler.handle(write(chunk));
    }

    @Override
    public void end(@Nullable Handler<AsyncResult<Void>> handler) {
        end.tryComplete();
        if (handler != null) {
            handler.handle(Future.succeededFuture());
        }
    }

    @Override
    public Future<Void> result() {
        return end.future();
    }

    @Override
    public void handle(Throwable failure) {
        end.tryFail(failure);
    }

    @Override
    public WriteStream<Buffer> exceptionHandler(@Nullable Handler<Throwable> handler) {
        return this;
    }

    @Override
    public WriteStream<Buffer> setWriteQueueMaxSize(int size) {
        return this;
    }

    @Override
    public boolean writeQueueFull() {
        return false;
    }

    @Override
    public WriteStream<Buffer> drainHandler(@Nullable Handler<Void> handler) {
        return this;
    }
}
