package io.pgbaton.service.problem;

import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.pgbaton.contracts.json.JsonCodec;
import io.quarkus.vertx.VertxOptionsCustomizer;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.impl.HttpServerConnection;
import io.vertx.core.spi.tracing.SpanKind;
import io.vertx.core.spi.tracing.TagExtractor;
import io.vertx.core.spi.tracing.VertxTracer;
import io.vertx.core.tracing.TracingOptions;
import io.vertx.core.tracing.TracingPolicy;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Problems of requests that are no HTTP, or too long to be read. Vert.x answers them with a status alone, and Quarkus
/// does not hand out the server that could be told otherwise: a tracer is the one thing that sees such a request
/// before it is answered.
@ApplicationScoped
class UnreadableRequests implements VertxOptionsCustomizer {

    /// Who is still sending when his connection is closed does not get to read the answer.
    private static final long LINGER_MILLIS = 2_000;

    @Override
    @SuppressWarnings("deprecation") // its successor is a builder, which Quarkus keeps to itself
    public void accept(VertxOptions options) {
        options.setTracingOptions(new TracingOptions().setFactory(_ -> new Watch()));
    }

    private static final class Watch implements VertxTracer<Void, Void> {

        @Override
        public <R> @Nullable Void receiveRequest(
                Context context,
                SpanKind kind,
                TracingPolicy policy,
                R request,
                String operation,
                Iterable<Map.Entry<String, String>> headers,
                TagExtractor<R> tags) {
            if (request instanceof HttpServerRequest http
                    && http.decoderResult().isFailure()
                    && http.connection() instanceof HttpServerConnection connection) {
                connection.invalidRequestHandler(unreadable -> refuse(unreadable, context.owner()));
            }
            return null;
        }
    }

    /// Where one request ends and the next begins is not known any more, so the connection ends.
    private static void refuse(HttpServerRequest request, Vertx vertx) {
        int status = switch (request.decoderResult().cause()) {
            case TooLongHttpLineException _ -> 414;
            case TooLongHttpHeaderException _ -> 431;
            default -> 400;
        };
        Buffer problem = Buffer.buffer(JsonCodec.write(Problem.of(status, ProblemFilter.sentence(status, "", ""))));
        request.response()
                .setStatusCode(status)
                .putHeader(HttpHeaders.CONTENT_TYPE, Problem.MEDIA_TYPE)
                .putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(problem.length()))
                .putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE)
                .write(problem);
        // not `end`: Vert.x would close at once
        vertx.setTimer(LINGER_MILLIS, _ -> request.connection().close());
    }
}
