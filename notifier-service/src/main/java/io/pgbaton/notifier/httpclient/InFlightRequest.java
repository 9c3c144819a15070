package io.pgbaton.notifier.httpclient;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import io.vertx.ext.web.client.impl.HttpContext;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// A request in flight. It is sent once, to the first validated address that accepts a connection. Long responses
/// are truncated, so an endless body cannot exhaust memory or stall the delivery. All methods run on one event
/// loop.
final class InFlightRequest {

    private final PostRequest post;
    private final Vertx vertx;
    private final TruncatingBodyCodec body = new TruncatingBodyCodec(this);
    private final CompletableFuture<ReceiverResponse> responseFuture = new CompletableFuture<>();
    private @Nullable HttpClientRequest request;
    private @Nullable HttpClientResponse head;

    InFlightRequest(PostRequest post, Vertx vertx) {
        this.post = post;
        this.vertx = vertx;
    }

    /// Returns the response, or fails with a `TimeoutException` if none arrives in time. A status code counts even
    /// if the body is incomplete.
    CompletableFuture<ReceiverResponse> responseFuture() {
        return responseFuture;
    }

    void start(WebClient client, List<InetAddress> addresses, Duration timeout) {
        long timer = vertx.setTimer(Math.max(1, timeout.toMillis()), _ -> abort());
        Future<HttpResponse<Void>> sent = send(client, addresses.getFirst());
        for (InetAddress next : addresses.subList(1, addresses.size())) {
            sent = sent.recover(failure ->
                    request != null || responseFuture.isDone() ? Future.failedFuture(failure) : send(client, next));
        }
        sent.onComplete(result -> {
            vertx.cancelTimer(timer);
            if (!complete()) {
                responseFuture.completeExceptionally(result.cause());
            }
        });
    }

    /// Connects to the validated address without resolving the name again. TLS still verifies the host name.
    private Future<HttpResponse<Void>> send(WebClient client, InetAddress address) {
        try {
            return prepared(client, address).sendBuffer(Buffer.buffer(post.body()));
        } catch (RuntimeException e) {
            // For example, an illegal header value or an invalid private key.
            return Future.failedFuture(e);
        }
    }

    private HttpRequest<Void> prepared(WebClient client, InetAddress address) {
        HttpRequest<Void> prepared = client.request(
                        HttpMethod.POST,
                        SocketAddress.inetSocketAddress(post.to().port(), address.getHostAddress()),
                        new RequestOptions()
                                .setHost(post.to().url().getHost())
                                .setPort(post.to().port())
                                .setSsl(post.to().isSecure())
                                .setURI(post.to().path()))
                .as(body);
        post.headers().forEach(prepared::putHeader);
        return prepared;
    }

    /// Intercepts the client's phases to capture the request and response. The client otherwise exposes them only
    /// after the end of the body, which may never arrive.
    static void intercept(HttpContext<?> step) {
        if (step.request().bodyCodec() instanceof TruncatingBodyCodec codec) {
            switch (step.phase()) {
                case SEND_REQUEST -> codec.post().connected(step.clientRequest());
                case RECEIVE_RESPONSE -> codec.post().head = step.clientResponse();
                default -> {
                    // No state to capture.
                }
            }
        }
        step.next();
    }

    /// Cancels the request if it timed out while connecting.
    private void connected(HttpClientRequest connected) {
        request = connected;
        if (responseFuture.isDone()) {
            connected.reset();
        }
    }

    /// Aborts the request and completes with whatever has been received.
    void abort() {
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
            responseFuture.complete(
                    new ReceiverResponse(response.statusCode(), body.text(), retryAfter == null ? "" : retryAfter));
        }
        return response != null;
    }
}
