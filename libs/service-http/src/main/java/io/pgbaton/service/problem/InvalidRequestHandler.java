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

/// Sends problem responses for requests that are not valid HTTP or are too long to parse. Vert.x responds to them
/// with only a status, and Quarkus does not expose the server on which a handler could be set. A tracer is the only
/// hook that sees such a request before the response.
@ApplicationScoped
class InvalidRequestHandler implements VertxOptionsCustomizer {

    /// A client that is still sending when the connection closes cannot read the response.
    private static final long LINGER_MILLIS = 2_000;

    @Override
    @SuppressWarnings("deprecation") // the replacement is a builder that Quarkus does not expose
    public void accept(VertxOptions options) {
        options.setTracingOptions(new TracingOptions().setFactory(_ -> new InterceptingTracer()));
    }

    private static final class InterceptingTracer implements VertxTracer<Void, Void> {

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
                connection.invalidRequestHandler(unreadable -> reject(unreadable, context.owner()));
            }
            return null;
        }
    }

    /// Closes the connection, because the start of the next request can no longer be found.
    private static void reject(HttpServerRequest request, Vertx vertx) {
        int status = switch (request.decoderResult().cause()) {
            case TooLongHttpLineException _ -> 414;
            case TooLongHttpHeaderException _ -> 431;
            default -> 400;
        };
        Buffer problem =
                Buffer.buffer(JsonCodec.write(Problem.of(status, ProblemFilter.defaultDetail(status, "", ""))));
        request.response()
                .setStatusCode(status)
                .putHeader(HttpHeaders.CONTENT_TYPE, Problem.MEDIA_TYPE)
                .putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(problem.length()))
                .putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE)
                .write(problem);
        // `end` would make Vert.x close the connection immediately
        vertx.setTimer(LINGER_MILLIS, _ -> request.connection().close());
    }
}
