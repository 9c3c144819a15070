package io.pgbaton.notifier.bench;

import io.vertx.core.AbstractVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/// Measures the throughput of the notifier's HTTP client alone. `./bench notify` runs it as `PostLoop URL POSTS`, and
/// it prints requests per second. Request size and concurrency match a notifier with twenty webhook receivers.
@NullMarked
public final class PostLoop extends AbstractVerticle {

    private static final int LOOPS = 2;
    private static final int REQUESTS_PER_LOOP = 40;
    private static final int CONNECTIONS_PER_LOOP = 32;
    private static final Buffer BODY = Buffer.buffer("x".repeat(600));

    private final RequestOptions options;
    private final AtomicInteger unsent;
    private final CountDownLatch unanswered;

    private PostLoop(String url, AtomicInteger unsent, CountDownLatch unanswered) {
        this.options = new RequestOptions()
                .setMethod(HttpMethod.POST)
                .setAbsoluteURI(url)
                .putHeader("content-type", "application/cloudevents+json")
                .putHeader("webhook-id", "dlv_0123456789abcdef0123456789abcdef")
                .putHeader("webhook-timestamp", "1766577600")
                .putHeader("webhook-signature", "v1,K5oZfzN95Z9UVu1EsfQmfVNQhnkZ2pj9o9NDN/H/pI4=");
        this.unsent = unsent;
        this.unanswered = unanswered;
    }

    public static void main(String[] arguments) throws InterruptedException {
        int posts = Integer.parseInt(arguments[1]);
        Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(LOOPS));
        // warm-up
        perSecond(vertx, arguments[0], posts * 2);
        System.out.println(Math.round(perSecond(vertx, arguments[0], posts)));
        vertx.close();
    }

    private static double perSecond(Vertx vertx, String url, int posts) throws InterruptedException {
        AtomicInteger unsent = new AtomicInteger(posts);
        CountDownLatch unanswered = new CountDownLatch(posts);
        long start = System.nanoTime();
        vertx.deployVerticle(() -> new PostLoop(url, unsent, unanswered), new DeploymentOptions().setInstances(LOOPS))
                .onFailure(PostLoop::abort);
        unanswered.await();
        return posts * 1e9 / (System.nanoTime() - start);
    }

    @Override
    public void start() {
        HttpClient client = vertx.createHttpClient(
                new HttpClientOptions(), new PoolOptions().setHttp1MaxSize(CONNECTIONS_PER_LOOP));
        for (int i = 0; i < REQUESTS_PER_LOOP; i++) {
            sendNext(client);
        }
    }

    private void sendNext(HttpClient client) {
        if (unsent.getAndDecrement() > 0) {
            client.request(options)
                    .compose(request -> request.send(BODY).compose(HttpClientResponse::end))
                    .onSuccess(_ -> {
                        unanswered.countDown();
                        sendNext(client);
                    })
                    .onFailure(PostLoop::abort);
        }
    }

    /// Exits, because requests that fail quickly would inflate the result.
    private static void abort(Throwable failure) {
        System.err.println("A request failed: " + failure);
        Runtime.getRuntime().halt(1);
    }
}
