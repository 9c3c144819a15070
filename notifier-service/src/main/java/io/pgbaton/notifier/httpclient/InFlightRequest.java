package io.pgbaton.notifier.httpclient;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// A request in flight. It is sent once, to the first validated address that accepts a connection. Long responses
/// are truncated, so an endless body cannot exhaust memory or stall the delivery. All methods run on one event
/// loop.
final class InFlightRequest {

    private static final int MAX_BODY_BYTES = 4096;

    private final PostRequest post;
    private final Vertx vertx;
    private final HttpMethod method;
    private final int maxBodyBytes;
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private final CompletableFuture<ReceiverResponse> responseFuture = new CompletableFuture<>();
    private @Nullable HttpClientRequest request;
    private @Nullable HttpClientResponse head;

    InFlightRequest(PostRequest post, Vertx vertx) {
        this(HttpMethod.POST, post, MAX_BODY_BYTES, vertx);
    }

    InFlightRequest(HttpMethod method, PostRequest post, int maxBodyBytes, Vertx vertx) {
        this.method = method;
        this.maxBodyBytes = maxBodyBytes;
        this.post = post;
        this.vertx = vertx;
    }

    /// Returns the response, or fails with a `TimeoutException` if none arrives in time. A status code counts even
    /// if the body is incomplete.
    CompletableFuture<ReceiverResponse> responseFuture() {
        return responseFuture;
    }

    void start(HttpClient client, List<InetAddress> addresses, Duration timeout) {
        long timer = vertx.setTimer(Math.max(1, timeout.toMillis()), _ -> abort());
        post.to()
                .proxy()
                .map(proxy -> connect(client, new RequestOptions().setProxyOptions(proxy.options())))
                .orElseGet(() -> connect(client, addresses))
                .compose(this::send)
                .onComplete(result -> {
                    vertx.cancelTimer(timer);
                    if (!complete()) {
                        responseFuture.completeExceptionally(result.cause());
                    }
                });
    }

    /// Connects to the validated address without resolving the name again. TLS still verifies the host name.
    private Future<HttpClientRequest> connect(HttpClient client, List<InetAddress> addresses) {
        SocketAddress first = SocketAddress.inetSocketAddress(
                post.to().port(), addresses.getFirst().getHostAddress());
        return connect(client, new RequestOptions().setServer(first))
                .recover(failure -> responseFuture.isDone() || addresses.size() == 1
                        ? Future.failedFuture(failure)
                        : connect(client, addresses.subList(1, addresses.size())));
    }

    private Future<HttpClientRequest> connect(HttpClient client, RequestOptions options) {
        try {
            options.setMethod(method)
                    .setHost(post.to().host())
                    .setPort(post.to().port())
                    .setSsl(post.to().isSecure())
                    .setURI(post.to().path())
                    .putHeader("user-agent", "pgbaton-notifier");
            post.to().headers().forEach(options::putHeader);
            post.headers().forEach(options::putHeader);
            return client.request(options);
        } catch (RuntimeException e) {
            // For example, an illegal header value or an invalid private key.
            return Future.failedFuture(e);
        }
    }

    private Future<Void> send(HttpClientRequest connected) {
        request = connected;
        if (responseFuture.isDone()) {
            connected.reset();
            return Future.failedFuture(new TimeoutException());
        }
        return connected.send(Buffer.buffer(post.body())).compose(response -> {
            head = response;
            return response.handler(this::append).end();
        });
    }

    private void append(Buffer chunk) {
        body.write(chunk.getBytes(), 0, Math.min(chunk.length(), maxBodyBytes - body.size()));
        if (body.size() >= maxBodyBytes) {
            abort();
        }
    }

    /// Aborts the request and completes with whatever has been received.
    private void abort() {
        if (!complete()) {
            responseFuture.completeExceptionally(new TimeoutException());
        }
        if (request != null) {
            request.reset();
        }
    }

    /// Completes the response, or returns false if no status has been received.
    private boolean complete() {
        HttpClientResponse response = head;
        if (response != null) {
            String retryAfter = response.getHeader(HttpHeaders.RETRY_AFTER);
            responseFuture.complete(new ReceiverResponse(
                    response.statusCode(),
                    body.toString(StandardCharsets.UTF_8),
                    retryAfter == null ? "" : retryAfter));
        }
        return response != null;
    }
}
