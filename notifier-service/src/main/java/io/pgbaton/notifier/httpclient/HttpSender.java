package io.pgbaton.notifier.httpclient;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.vertx.core.AbstractVerticle;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Sends thousands of concurrent requests on a few threads. It reuses connections and uses HTTP/2 if TLS negotiates
/// it.
public final class HttpSender implements AutoCloseable {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    /// Shorter than the idle timeout of common servers, so that requests do not race with a closing connection.
    private static final int IDLE_SECONDS = 4;
    private static final int MAX_CONNECTIONS = 64;
    private static final int MAX_API_RESPONSE_BYTES = 16 << 20;
    private static final String PRIVATE_ADDRESS =
            "the host resolves to a private address; set allow-private: true in the subscription to allow it";
    /// Half of the cores. The rest are needed to build and record deliveries.
    private static final int LOOPS = Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, 4);
    /// A request outlives its timeout only if the event loop has stopped.
    private static final Duration TIMEOUT_MARGIN = Duration.ofSeconds(5);

    private final Vertx vertx = Vertx.vertx(new VertxOptions()
            .setEventLoopPoolSize(LOOPS)
            .setUseDaemonThread(true)
            .setFileSystemOptions(
                    new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));
    private final List<Context> loops =
            Stream.generate(this::newEventLoopContext).limit(LOOPS).toList();
    private final AtomicInteger sent = new AtomicInteger();
    private final HttpClientCache<ClientKey, HttpClient> clients =
            new HttpClientCache<>(this::client, HttpClient::close, System::nanoTime);
    private final DnsCache hosts = new DnsCache(System::nanoTime);
    private final Duration timeout;
    private final Clock clock;

    /// Creates a sender. `timeout` covers a whole request, from connecting to the response.
    public HttpSender(Duration timeout, Clock clock) {
        this.timeout = timeout;
        this.clock = clock;
    }

    /// Each event loop has its own connections. Using another loop's would cost two wakeups per request.
    private record ClientKey(boolean secure, HttpTls tls, int loop) {}

    /// Resolves the host, sends the request and blocks until the response arrives.
    public AttemptOutcome send(PostRequest post) throws InterruptedException {
        CompletableFuture<AttemptOutcome> outcome;
        try {
            outcome = sendAsync(post, resolve(post.to()));
        } catch (UnknownHostException e) {
            return AttemptOutcome.Failed.because("cannot resolve the host name");
        }
        try {
            return outcome.get(timeout.plus(TIMEOUT_MARGIN).toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return failed(e, post);
        } catch (ExecutionException e) {
            return failed(e.getCause() == null ? e : e.getCause(), post);
        }
    }

    /// Sends without blocking; the stage completes on an event loop. If the host's addresses are not cached, it
    /// returns empty without building the request, and the caller must use [#send].
    public Optional<CompletionStage<AttemptOutcome>> sendAsync(HttpAddress to, Supplier<PostRequest> post) {
        return hosts.cached(to.host()).map(addresses -> sendAsync(post.get(), addresses));
    }

    private CompletableFuture<AttemptOutcome> sendAsync(PostRequest post, List<InetAddress> addresses) {
        if (isForbidden(post.to(), addresses)) {
            return CompletableFuture.completedFuture(new AttemptOutcome.Refused(PRIVATE_ADDRESS));
        }
        return start(new InFlightRequest(post, vertx), post.to(), addresses)
                .handle((response, error) ->
                        error == null ? response.outcome(post.convention(), clock.instant()) : failed(error, post));
    }

    /// Calls a receiver's API and returns the body of its successful response.
    public String call(String method, PostRequest request) throws IOException, InterruptedException {
        List<InetAddress> addresses = resolve(request.to());
        if (isForbidden(request.to(), addresses)) {
            throw new IOException(PRIVATE_ADDRESS);
        }
        InFlightRequest inFlight =
                new InFlightRequest(HttpMethod.valueOf(method), request, MAX_API_RESPONSE_BYTES, vertx);
        try {
            ReceiverResponse response = start(inFlight, request.to(), addresses)
                    .get(timeout.plus(TIMEOUT_MARGIN).toMillis(), TimeUnit.MILLISECONDS);
            if (!response.isSuccess()) {
                throw new IOException(response.describe());
            }
            return response.body();
        } catch (TimeoutException | ExecutionException e) {
            throw new IOException(
                    failed(e.getCause() == null ? e : e.getCause(), request).reply(), e);
        }
    }

    /// In many networks, only the proxy can resolve external names.
    private List<InetAddress> resolve(HttpAddress to) throws UnknownHostException {
        try {
            return hosts.lookUp(to.host());
        } catch (UnknownHostException e) {
            if (to.proxy().isEmpty()) {
                throw e;
            }
            return List.of();
        }
    }

    private static boolean isForbidden(HttpAddress to, List<InetAddress> addresses) {
        return to.addressPolicy() == HttpAddress.AddressPolicy.PUBLIC_ONLY
                && addresses.stream().anyMatch(AddressGuard::isPrivate);
    }

    private CompletableFuture<ReceiverResponse> start(
            InFlightRequest inFlight, HttpAddress to, List<InetAddress> addresses) {
        int loop = Math.floorMod(sent.getAndIncrement(), LOOPS);
        var shared = clients.acquire(new ClientKey(to.isSecure(), to.tls(), loop));
        // Start on the event loop. Otherwise the response could arrive before its handler is set.
        loops.get(loop).runOnContext(_ -> inFlight.start(shared.client(), addresses, timeout));
        var _ = inFlight.responseFuture().whenComplete((_, _) -> shared.close());
        return inFlight.responseFuture();
    }

    private AttemptOutcome failed(Throwable error, PostRequest post) {
        return AttemptOutcome.Failed.because(
                error instanceof TimeoutException
                        ? "no response within " + timeout.toSeconds() + " s"
                        : describe(error, post));
    }

    private HttpClient client(ClientKey key) {
        HttpClientOptions options = new HttpClientOptions()
                .setConnectTimeout((int) Math.min(CONNECT_TIMEOUT.toMillis(), timeout.toMillis()))
                .setKeepAliveTimeout(IDLE_SECONDS)
                .setHttp2KeepAliveTimeout(IDLE_SECONDS)
                .setUseAlpn(key.secure)
                // Do not attempt a cleartext HTTP/2 upgrade, which old servers may mishandle.
                .setProtocolVersion(key.secure ? HttpVersion.HTTP_2 : HttpVersion.HTTP_1_1);
        if (!key.tls.trusted().isEmpty()) {
            options.setTrustOptions(new PemTrustOptions().addCertValue(Buffer.buffer(key.tls.trusted())));
        }
        if (!key.tls.certificate().isEmpty()) {
            options.setKeyCertOptions(new PemKeyCertOptions()
                    .addCertValue(Buffer.buffer(key.tls.certificate()))
                    .addKeyValue(Buffer.buffer(key.tls.key())));
        }
        PoolOptions pool = new PoolOptions().setHttp1MaxSize(MAX_CONNECTIONS / LOOPS);
        return vertx.createHttpClient(options, pool);
    }

    /// Deploying a verticle is the public way to obtain a context on the next event loop.
    private Context newEventLoopContext() {
        CompletableFuture<Context> deployed = new CompletableFuture<>();
        vertx.deployVerticle(new AbstractVerticle() {
                    @Override
                    public void start() {
                        deployed.complete(context);
                    }
                })
                .onFailure(deployed::completeExceptionally);
        return deployed.join();
    }

    /// Describes a failure without the URL path, which may contain a secret.
    private static String describe(Throwable failure, PostRequest post) {
        String message = failure.getMessage() == null ? "" : ": " + failure.getMessage();
        String path = post.to().url().getRawPath();
        String shown = path == null || path.length() < 2 ? message : message.replace(path, "/…");
        return failure.getClass().getSimpleName() + shown;
    }

    @Override
    public void close() {
        vertx.close();
    }
}
