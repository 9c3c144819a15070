package io.pgbaton.notifier.post;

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
final class PostInFlight {

    private final Post post;
    private final Vertx vertx;
    private final AnswerBeginning body = new AnswerBeginning(this);
    private final CompletableFuture<HttpAnswer> answer = new CompletableFuture<>();
    private @Nullable HttpClientRequest request;
    private @Nullable HttpClientResponse head;

    PostInFlight(Post post, Vertx vertx) {
        this.post = post;
        this.vertx = vertx;
    }

    /// Returns the response, or fails with a `TimeoutException` if none arrives in time. A status code counts even
    /// if the body is incomplete.
    CompletableFuture<HttpAnswer> answer() {
        return answer;
    }

    void begin(WebClient client, List<InetAddress> addresses, Duration patience) {
        long timer = vertx.setTimer(Math.max(1, patience.toMillis()), _ -> cut());
        Future<HttpResponse<Void>> sent = send(client, addresses.getFirst());
        for (InetAddress next : addresses.subList(1, addresses.size())) {
            sent = sent.recover(
                    why -> request != null || answer.isDone() ? Future.failedFuture(why) : send(client, next));
        }
        sent.onComplete(result -> {
            vertx.cancelTimer(timer);
            if (!complete()) {
                answer.completeExceptionally(result.cause());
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
    static void follow(HttpContext<?> step) {
        if (step.request().bodyCodec() instanceof AnswerBeginning beginning) {
            switch (step.phase()) {
                case SEND_REQUEST -> beginning.post().connected(step.clientRequest());
                case RECEIVE_RESPONSE -> beginning.post().head = step.clientResponse();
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
        if (answer.isDone()) {
            connected.reset();
        }
    }

    /// Aborts the request and completes with whatever has been received.
    void cut() {
        if (!complete()) {
            answer.completeExceptionally(new TimeoutException());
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
            answer.complete(new HttpAnswer(response.statusCode(), body.text(), retryAfter == null ? "" : retryAfter));
        }
        return response != null;
    }
}
