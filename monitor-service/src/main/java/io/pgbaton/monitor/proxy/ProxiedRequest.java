package io.pgbaton.monitor.proxy;

import io.pgbaton.service.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.RequestOptions;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Proxies one request to another service, trying each address until one responds without a server error. A request
/// that changes state is retried only if the connection failed before it was sent.
final class ProxiedRequest {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);
    private static final int SERVER_ERROR = 500;

    private static final List<CharSequence> REQUEST_HEADERS = List.of(
            HttpHeaders.ACCEPT,
            HttpHeaders.CONTENT_TYPE,
            HttpHeaders.IF_NONE_MATCH,
            HttpHeaders.createOptimized("If-Match"));
    private static final List<CharSequence> RESPONSE_HEADERS = List.of(
            HttpHeaders.CONTENT_TYPE,
            HttpHeaders.CONTENT_LENGTH,
            HttpHeaders.ETAG,
            HttpHeaders.createOptimized("Link"),
            HttpHeaders.createOptimized("Warning"),
            HttpHeaders.createOptimized("Retry-After"));

    private final HttpClient client;
    private final ProxiedService service;
    private final RoutingContext context;
    private final Optional<String> token;

    ProxiedRequest(HttpClient client, ProxiedService service, RoutingContext context, Optional<String> token) {
        this.client = client;
        this.service = service;
        this.context = context;
        this.token = token;
    }

    void sendTo(List<URI> addresses) {
        URI address = addresses.getFirst();
        List<URI> others = addresses.subList(1, addresses.size());
        client.request(options(address)).onComplete(connected -> {
            if (connected.succeeded()) {
                send(connected.result(), address, others);
            } else {
                tryNext(others, address, connected.cause());
            }
        });
    }

    private RequestOptions options(URI address) {
        String base = address.toString().replaceFirst("/+$", "");
        RequestOptions options = new RequestOptions()
                .setAbsoluteURI(base + pathAndQuery())
                .setMethod(context.request().method())
                .setConnectTimeout(CONNECT_TIMEOUT.toMillis())
                .setTimeout(RESPONSE_TIMEOUT.toMillis());
        for (CharSequence name : REQUEST_HEADERS) {
            String value = context.request().getHeader(name);
            if (value != null) {
                options.putHeader(name, value);
            }
        }
        // The target service writes the only audit entry, so it needs the client's address.
        String client = context.request().remoteAddress().hostAddress();
        options.putHeader("Forwarded", "for=\"" + (client.contains(":") ? "[" + client + "]" : client) + "\"");
        token.ifPresent(bearer -> options.putHeader(HttpHeaders.AUTHORIZATION, "Bearer " + bearer));
        return options;
    }

    /// Returns the normalized path that was authorized, and the query. The raw URI is not used because a client may
    /// send an absolute one.
    private String pathAndQuery() {
        String query = context.request().query();
        return context.normalizedPath() + (query == null ? "" : "?" + query);
    }

    private void send(HttpClientRequest request, URI address, List<URI> others) {
        Future<HttpClientResponse> upstream = context.body().buffer() == null
                ? request.send()
                : request.send(context.body().buffer());
        upstream.onComplete(result -> {
            if (result.failed()) {
                if (isReadOnly()) {
                    tryNext(others, address, result.cause());
                } else {
                    fail(
                            504,
                            "the %s at %s did not respond in time; the request may have succeeded, so check before retrying"
                                    .formatted(service.title(), address));
                }
            } else if (result.result().statusCode() >= SERVER_ERROR && isReadOnly() && !others.isEmpty()) {
                request.reset();
                sendTo(others);
            } else {
                relay(result.result());
            }
        });
    }

    private boolean isReadOnly() {
        HttpMethod method = context.request().method();
        return method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
    }

    private void tryNext(List<URI> others, URI address, @Nullable Throwable cause) {
        if (others.isEmpty()) {
            fail(
                    502,
                    "no response from the %s at %s: %s"
                            .formatted(service.title(), address, cause == null ? "unreachable" : cause.getMessage()));
        } else {
            sendTo(others);
        }
    }

    private void fail(int status, String detail) {
        Problem.of(status, detail).end(context.response());
    }

    /// Streams the response without buffering it.
    private void relay(HttpClientResponse upstream) {
        HttpServerResponse response = context.response().setStatusCode(upstream.statusCode());
        for (CharSequence name : RESPONSE_HEADERS) {
            String value = upstream.getHeader(name);
            if (value != null) {
                response.putHeader(name, value);
            }
        }
        if (upstream.getHeader(HttpHeaders.CONTENT_LENGTH) == null) {
            response.setChunked(true);
        }
        upstream.pipeTo(response).onFailure(_ -> response.reset());
    }
}
