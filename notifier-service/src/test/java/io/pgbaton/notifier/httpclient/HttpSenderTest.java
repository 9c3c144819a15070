package io.pgbaton.notifier.httpclient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.notifier.ReceivingHook;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpSenderTest {

    private final ReceivingHook hook = new ReceivingHook();
    private final HttpSender http =
            new HttpSender(Duration.ofSeconds(2), Clock.fixed(Instant.parse("2026-11-23T04:00:00Z"), ZoneOffset.UTC));

    @AfterEach
    void close() {
        hook.close();
        http.close();
    }

    private AttemptOutcome post(String url, HttpAddress.AddressPolicy reach) throws InterruptedException {
        return http.send(PostRequest.json(new HttpAddress(URI.create(url), reach, HttpTls.DEFAULT), Map.of()));
    }

    private AttemptOutcome post() throws InterruptedException {
        return post(hook.url(), HttpAddress.AddressPolicy.PRIVATE_TOO);
    }

    @ParameterizedTest
    @CsvSource({
        "200, delivered",
        "202, delivered",
        "302, failed",
        "400, refused",
        "404, failed",
        "408, failed",
        "410, gone",
        "429, failed",
        "500, failed",
        "503, failed",
    })
    void mapsStatusToOutcome(int status, String result) throws Exception {
        hook.respondWith(_ -> ReceivingHook.Reply.of(status));

        assertThat(post().label()).isEqualTo(result);
    }

    @Test
    void sendsAsynchronouslyOnlyWithCachedAddress() throws Exception {
        HttpAddress to =
                new HttpAddress(URI.create(hook.url()), HttpAddress.AddressPolicy.PRIVATE_TOO, HttpTls.DEFAULT);
        assertThat(http.sendAsync(to, () -> PostRequest.json(to, Map.of()))).isEmpty();
        assertThat(hook.received()).isEmpty();

        assertThat(sendAsync(to).label()).isEqualTo("delivered");
    }

    @Test
    void refusesCachedPrivateAddress() {
        HttpAddress to =
                new HttpAddress(URI.create(hook.url()), HttpAddress.AddressPolicy.PUBLIC_ONLY, HttpTls.DEFAULT);

        assertThat(sendAsync(to)).isInstanceOf(AttemptOutcome.Refused.class);
        assertThat(hook.received()).isEmpty();
    }

    /// Sends asynchronously after a blocking request has cached the address.
    private AttemptOutcome sendAsync(HttpAddress to) {
        PostRequest post = PostRequest.json(to, Map.of());
        return await().atMost(Duration.ofMinutes(1))
                .until(
                        () -> {
                            http.send(post);
                            return http.sendAsync(to, () -> post);
                        },
                        Optional::isPresent)
                .orElseThrow()
                .toCompletableFuture()
                .join();
    }

    @Test
    void failsImmediatelyOnIllegalHeader() throws Exception {
        HttpAddress to =
                new HttpAddress(URI.create(hook.url()), HttpAddress.AddressPolicy.PRIVATE_TOO, HttpTls.DEFAULT);

        assertThat(http.send(PostRequest.json(to, Map.of()).with("x-odd", "a\r\nb"))
                        .reply())
                .startsWith("IllegalArgumentException");
    }

    @Test
    void doesNotFollowRedirects() throws Exception {
        hook.respondWith(_ -> new ReceivingHook.Reply(302, Map.of("Location", hook.url())));

        post();

        assertThat(hook.received()).hasSize(1);
    }

    @Test
    void reportsRetryAfter() throws Exception {
        hook.respondWith(_ -> new ReceivingHook.Reply(503, Map.of("Retry-After", "120")));

        assertThat(post()).isEqualTo(new AttemptOutcome.Failed("HTTP 503", Duration.ofMinutes(2)));
    }

    @Test
    void refusesPrivateAddressUnlessAllowed() throws Exception {
        AttemptOutcome outcome = post(hook.url(), HttpAddress.AddressPolicy.PUBLIC_ONLY);

        assertThat(outcome).isInstanceOf(AttemptOutcome.Refused.class);
        assertThat(outcome.reply()).contains("allow-private: true");
        assertThat(hook.received()).isEmpty();
    }

    @Test
    void timesOutWithoutResponse() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String url = "http://127.0.0.1:" + silent.getLocalPort() + "/";

            assertThat(post(url, HttpAddress.AddressPolicy.PRIVATE_TOO))
                    .isEqualTo(AttemptOutcome.Failed.because("no response within 2 s"));
        }
    }

    @Test
    void retriesRefusedConnectionWithoutExposingPath() throws Exception {
        hook.close();

        assertThat(post()).isInstanceOf(AttemptOutcome.Failed.class);
        assertThat(post().reply()).contains("refused").doesNotContain("/hook");
    }

    /// Only the start of the body is read.
    @Test
    void truncatesEndlessResponse() throws Exception {
        try (ServerSocket endless = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread serverThread = Thread.ofVirtual().start(() -> serveBody(endless, "500 No", 10_000_000_000L));

            AttemptOutcome outcome =
                    post("http://127.0.0.1:" + endless.getLocalPort() + "/", HttpAddress.AddressPolicy.PRIVATE_TOO);

            assertThat(outcome.reply()).startsWith("HTTP 500: xxxx").hasSizeLessThan(250);
            assertThat(serverThread.join(Duration.ofSeconds(10)))
                    .as("the connection is closed")
                    .isTrue();
        }
    }

    @Test
    void acceptsLongResponse() throws Exception {
        try (ServerSocket lengthy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread serverThread = Thread.ofVirtual().start(() -> serveBody(lengthy, "200 OK", 10 << 20));

            assertThat(post("http://127.0.0.1:" + lengthy.getLocalPort() + "/", HttpAddress.AddressPolicy.PRIVATE_TOO))
                    .isEqualTo(new AttemptOutcome.Delivered("HTTP 200"));
            assertThat(serverThread.join(Duration.ofSeconds(10))).isTrue();
        }
    }

    private static void serveBody(ServerSocket server, String status, long length) {
        byte[] chunk = "x".repeat(1 << 16).getBytes(StandardCharsets.US_ASCII);
        try (Socket caller = server.accept();
                OutputStream out = caller.getOutputStream()) {
            out.write(("HTTP/1.1 " + status + "\r\nContent-Length: " + length + "\r\n\r\n")
                    .getBytes(StandardCharsets.US_ASCII));
            for (long written = 0; written < length; written += chunk.length) {
                out.write(chunk);
            }
        } catch (IOException e) {
            // The client closed the connection.
        }
    }

    @Test
    void retriesUnresolvableHost() throws Exception {
        assertThat(post("http://nowhere.invalid/", HttpAddress.AddressPolicy.PUBLIC_ONLY))
                .isEqualTo(AttemptOutcome.Failed.because("cannot resolve the host name"));
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, true",
        "10.1.2.3, true",
        "172.16.0.1, true",
        "192.168.1.1, true",
        "169.254.169.254, true",
        "100.64.0.1, true",
        "0.0.0.0, true",
        "224.0.0.1, true",
        "255.255.255.255, true",
        "::1, true",
        "fe80::1, true",
        "fd00::1, true",
        "::ffff:127.0.0.1, true",
        "::127.0.0.1, true",
        "64:ff9b::7f00:1, true",
        "64:ff9b::a9fe:a9fe, true",
        "64:ff9b::808:808, false",
        "2002:7f00:1::, true",
        "2001:0:4136:e378:8000:63bf:3fff:fdd2, true",
        "8.8.8.8, false",
        "172.32.0.1, false",
        "2606:4700::1111, false",
        "2001:4860:4860::8888, false",
    })
    void detectsPrivateAddresses(String address, boolean isPrivate) throws UnknownHostException {
        assertThat(AddressGuard.isPrivate(InetAddress.getByName(address))).isEqualTo(isPrivate);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "120 | 120",
                "0 | 0",
                "Mon, 23 Nov 2026 04:01:00 GMT | 60",
                "Mon, 23 Nov 2026 03:00:00 GMT | 0",
                "999999999 | 86400",
                "soon | 0",
                "-5 | 0",
            })
    void parsesRetryAfterAndCapsItAtOneDay(String value, long seconds) {
        assertThat(RetryAfter.parse(value, Instant.parse("2026-11-23T04:00:00Z")))
                .isEqualTo(Duration.ofSeconds(seconds));
    }
}
