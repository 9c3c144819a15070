package io.pgbaton.notifier.httpclient;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.impl.VertxInternal;
import io.vertx.ext.web.client.WebClient;
import io.vertx.ext.web.client.WebClientOptions;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// Measures the raw throughput of the notifier's HTTP client for `./bench notify`. Run it as `PostLoop URL POSTS`;
/// it prints requests per second. Request size and concurrency match webhooks to twenty receivers.
public final class PostLoop {

    private static final int CONCURRENCY = 80;
    private static final int CONNECTIONS = 64;
    private static final Buffer BODY = Buffer.buffer("x".repeat(600));

    private static final int LOOPS = 2;

    private final List<Context> loops;
    private final WebClient client;
    private final String url;

    private PostLoop(Vertx vertx, String url) {
        this.loops = Stream.generate(((VertxInternal) vertx)::createEventLoopContext)
                .limit(LOOPS)
                .map(Context.class::cast)
                .toList();
        this.client = WebClient.wrap(
                vertx.createHttpClient(new WebClientOptions(), new PoolOptions().setHttp1MaxSize(CONNECTIONS)));
        this.url = url;
    }

    public static void main(String[] arguments) throws InterruptedException {
        int posts = Integer.parseInt(arguments[1]);
        Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(LOOPS));
        PostLoop loop = new PostLoop(vertx, arguments[0]);
        loop.perSecond(posts * 2);
        System.out.println(Math.round(loop.perSecond(posts)));
        vertx.close();
    }

    private double perSecond(int posts) throws InterruptedException {
        CountDownLatch completed = new CountDownLatch(posts);
        AtomicInteger remaining = new AtomicInteger(posts);
        long startNanos = System.nanoTime();
        for (int i = 0; i < CONCURRENCY; i++) {
            // Start on the event loop. Otherwise the response could arrive before its handler is set.
            loops.get(i % LOOPS).runOnContext(_ -> next(remaining, completed));
        }
        completed.await();
        return posts * 1e9 / (System.nanoTime() - startNanos);
    }

    /// Aborts the run, because failed requests would inflate the rate.
    private static void abort(Throwable failure) {
        System.err.println("Request failed: " + failure);
        Runtime.getRuntime().halt(1);
    }

    private void next(AtomicInteger remaining, CountDownLatch completed) {
        if (remaining.getAndDecrement() > 0) {
            client.postAbs(url)
                    .putHeader("content-type", "application/cloudevents+json")
                    .putHeader("webhook-id", "dlv_0123456789abcdef0123456789abcdef")
                    .putHeader("webhook-timestamp", "1766577600")
                    .putHeader("webhook-signature", "v1,K5oZfzN95Z9UVu1EsfQmfVNQhnkZ2pj9o9NDN/H/pI4=")
                    .sendBuffer(BODY)
                    .onSuccess(_ -> {
                        completed.countDown();
                        next(remaining, completed);
                    })
                    .onFailure(PostLoop::abort);
        }
    }
}
