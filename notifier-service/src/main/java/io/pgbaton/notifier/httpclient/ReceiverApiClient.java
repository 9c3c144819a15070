package io.pgbaton.notifier.httpclient;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// An HTTP client that reads whole responses, for receivers whose API the notifier queries.
public final class ReceiverApiClient implements AutoCloseable {

    private final Vertx vertx = Vertx.vertx(new VertxOptions()
            .setEventLoopPoolSize(1)
            .setUseDaemonThread(true)
            .setFileSystemOptions(
                    new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));
    private final HttpClientCache<HttpTls, HttpClient> clients =
            new HttpClientCache<>(this::client, HttpClient::close, System::nanoTime);
    private final Duration timeout;

    public ReceiverApiClient(Duration timeout) {
        this.timeout = timeout;
    }

    /// A response. If there was none, `status` is 0 and `text` describes the error.
    public record Reply(int status, String text) {

        public boolean isSuccess() {
            return status / 100 == 2;
        }
    }

    /// Sends a request. `body` is JSON or empty.
    public Reply request(String method, HttpAddress to, String body) throws InterruptedException {
        InetAddress address;
        try {
            address = InetAddress.getByName(to.url().getHost());
        } catch (UnknownHostException e) {
            return new Reply(0, "cannot resolve the host name");
        }
        if (to.addressPolicy() == HttpAddress.AddressPolicy.PUBLIC_ONLY && AddressGuard.isPrivate(address)) {
            return new Reply(0, "the host resolves to a private address and allow-private is not set");
        }
        RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.valueOf(method))
                .setAbsoluteURI(to.url().toString())
                .setServer(SocketAddress.inetSocketAddress(to.port(), address.getHostAddress()))
                .putHeader("content-type", "application/json")
                .putHeader("user-agent", "pgbaton-notifier");
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        try (var shared = clients.acquire(to.tls())) {
            vertx.runOnContext(_ -> send(shared.client(), options, body)
                    .onSuccess(reply::complete)
                    .onFailure(reply::completeExceptionally));
            return reply.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return new Reply(0, "no response within " + timeout.toSeconds() + " s");
        } catch (ExecutionException e) {
            return new Reply(0, String.valueOf(e.getCause()));
        }
    }

    private static Future<Reply> send(HttpClient client, RequestOptions options, String body) {
        return client.request(options)
                .compose(request -> request.send(Buffer.buffer(body)))
                .compose(response -> response.body().map(read -> new Reply(response.statusCode(), read.toString())));
    }

    private HttpClient client(HttpTls tls) {
        HttpClientOptions options = new HttpClientOptions().setConnectTimeout((int) timeout.toMillis());
        if (!tls.trusted().isEmpty()) {
            options.setTrustOptions(new PemTrustOptions().addCertValue(Buffer.buffer(tls.trusted())));
        }
        if (!tls.certificate().isEmpty()) {
            options.setKeyCertOptions(new PemKeyCertOptions()
                    .addCertValue(Buffer.buffer(tls.certificate()))
                    .addKeyValue(Buffer.buffer(tls.key())));
        }
        return vertx.createHttpClient(options);
    }

    @Override
    public void close() {
        vertx.close();
    }
}
