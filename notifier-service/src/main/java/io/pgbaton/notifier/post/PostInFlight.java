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

/// One request under way: sent once, to the first of the checked addresses that takes a connection. Of the
/// answer the beginning is read, and a long one cut off: nobody can fill the memory or keep a delivery busy
/// with an endless body. All of it happens on one event loop.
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

    /// The answer, or why there is none: a `TimeoutException` when it has not come in time. A status counts also when
    /// the rest does not come.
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

    /// To this address, whatever its name leads to by now; TLS still asks for the name.
    private Future<HttpResponse<Void>> send(WebClient client, InetAddress address) {
        try {
            return prepared(client, address).sendBuffer(Buffer.buffer(post.body()));
        } catch (RuntimeException e) {
            // a header that HTTP cannot carry, a key that is none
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

    /// What the client does at each step. It keeps request and answer to itself until the end of the body,
    /// which may never come.
    static void follow(HttpContext<?> step) {
        if (step.request().bodyCodec() instanceof AnswerBeginning beginning) {
            switch (step.phase()) {
                case SEND_REQUEST -> beginning.post().connected(step.clientRequest());
                case RECEIVE_RESPONSE -> beginning.post().head = step.clientResponse();
                default -> {
                    // nothing to remember
                }
            }
        }
        step.next();
    }

    /// What nobody waits for any more is not sent.
    private void connected(HttpClientRequest connected) {
        request = connected;
        if (answer.isDone()) {
            connected.reset();
        }
    }

    /// What has not come of the answer does not matter.
    void cut() {
        if (!complete()) {
            answer.completeExceptionally(new TimeoutException());
        }
        if (request != null) {
            request.reset();
        }
    }

    /// False while there is no status.
    private boolean complete() {
        HttpClientResponse response = head;
        if (response != null) {
            String retryAfter = response.getHeader(HttpHeaders.RETRY_AFTER);
            answer.complete(new HttpAnswer(response.statusCode(), body.text(), retryAfter == null ? "" : retryAfter));
        }
        return response != null;
    }
}
