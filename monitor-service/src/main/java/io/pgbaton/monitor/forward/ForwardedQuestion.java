package io.pgbaton.monitor.forward;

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
final class ForwardedQuestion {

    private static final Duration TO_CONNECT = Duration.ofSeconds(2);
    private static final Duration TO_ANSWER = Duration.ofSeconds(30);
    private static final int OUT_OF_ORDER = 500;

    private static final List<CharSequence> ASKED = List.of(
            HttpHeaders.ACCEPT,
            HttpHeaders.CONTENT_TYPE,
            HttpHeaders.IF_NONE_MATCH,
            HttpHeaders.createOptimized("If-Match"));
    private static final List<CharSequence> ANSWERED = List.of(
            HttpHeaders.CONTENT_TYPE,
            HttpHeaders.CONTENT_LENGTH,
            HttpHeaders.ETAG,
            HttpHeaders.createOptimized("Link"),
            HttpHeaders.createOptimized("Warning"),
            HttpHeaders.createOptimized("Retry-After"));

    private final HttpClient client;
    private final OtherService service;
    private final RoutingContext exchange;
    private final Optional<String> token;

    ForwardedQuestion(HttpClient client, OtherService service, RoutingContext exchange, Optional<String> token) {
        this.client = client;
        this.service = service;
        this.exchange = exchange;
        this.token = token;
    }

    void ask(List<URI> addresses) {
        URI address = addresses.getFirst();
        List<URI> others = addresses.subList(1, addresses.size());
        client.request(options(address)).onComplete(connected -> {
            if (connected.succeeded()) {
                send(connected.result(), address, others);
            } else {
                goOn(others, address, connected.cause());
            }
        });
    }

    private RequestOptions options(URI address) {
        String base = address.toString().replaceFirst("/+$", "");
        RequestOptions options = new RequestOptions()
                .setAbsoluteURI(base + asked())
                .setMethod(exchange.request().method())
                .setConnectTimeout(TO_CONNECT.toMillis())
                .setTimeout(TO_ANSWER.toMillis());
        for (CharSequence name : ASKED) {
            String value = exchange.request().getHeader(name);
            if (value != null) {
                options.putHeader(name, value);
            }
        }
        // The target service writes the only audit entry, so it needs the client's address.
        String client = exchange.request().remoteAddress().hostAddress();
        options.putHeader("Forwarded", "for=\"" + (client.contains(":") ? "[" + client + "]" : client) + "\"");
        token.ifPresent(proof -> options.putHeader(HttpHeaders.AUTHORIZATION, "Bearer " + proof));
        return options;
    }

    /// Returns the normalized path that was authorized, and the query. The raw URI is not used because a client may
    /// send an absolute one.
    private String asked() {
        String query = exchange.request().query();
        return exchange.normalizedPath() + (query == null ? "" : "?" + query);
    }

    private void send(HttpClientRequest request, URI address, List<URI> others) {
        Future<HttpClientResponse> answer = exchange.body().buffer() == null
                ? request.send()
                : request.send(exchange.body().buffer());
        answer.onComplete(answered -> {
            if (answered.failed()) {
                if (changesNothing()) {
                    goOn(others, address, answered.cause());
                } else {
                    refuse(
                            504,
                            "the %s at %s did not respond in time; the request may have succeeded, so check before retrying"
                                    .formatted(service.title(), address));
                }
            } else if (answered.result().statusCode() >= OUT_OF_ORDER && changesNothing() && !others.isEmpty()) {
                request.reset();
                ask(others);
            } else {
                passOn(answered.result());
            }
        });
    }

    private boolean changesNothing() {
        HttpMethod method = exchange.request().method();
        return method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
    }

    private void goOn(List<URI> others, URI address, @Nullable Throwable why) {
        if (others.isEmpty()) {
            refuse(
                    502,
                    "no response from the %s at %s: %s"
                            .formatted(service.title(), address, why == null ? "unreachable" : why.getMessage()));
        } else {
            ask(others);
        }
    }

    private void refuse(int status, String sentence) {
        Problem.of(status, sentence).end(exchange.response());
    }

    /// Streams the response without buffering it.
    private void passOn(HttpClientResponse answer) {
        HttpServerResponse response = exchange.response().setStatusCode(answer.statusCode());
        for (CharSequence name : ANSWERED) {
            String value = answer.getHeader(name);
            if (value != null) {
                response.putHeader(name, value);
            }
        }
        if (answer.getHeader(HttpHeaders.CONTENT_LENGTH) == null) {
            response.setChunked(true);
        }
        answer.pipeTo(response).onFailure(_ -> response.reset());
    }
}
