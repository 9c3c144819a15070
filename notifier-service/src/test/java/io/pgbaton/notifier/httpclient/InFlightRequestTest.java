package io.pgbaton.notifier.httpclient;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.notifier.ReceivingHook;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.http.HttpClient;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class InFlightRequestTest {

    private final ReceivingHook hook = new ReceivingHook();
    /// A second DNS lookup would return an address where the receiver is not listening.
    private final Vertx vertx = Vertx.vertx(new VertxOptions()
            .setEventLoopPoolSize(1)
            .setAddressResolverOptions(
                    new AddressResolverOptions().setHostsValue(Buffer.buffer("127.0.0.2 hooks.example\n"))));

    @AfterEach
    void close() {
        hook.close();
        vertx.close();
    }

    @Test
    void connectsToValidatedAddressWithoutResolvingAgain() throws Exception {
        URI url = URI.create("http://hooks.example:" + hook.port() + "/hook");
        PostRequest post = PostRequest.json(
                new HttpAddress(url, HttpAddress.AddressPolicy.PRIVATE_TOO, HttpTls.DEFAULT), Map.of());
        List<InetAddress> checked = List.of(InetAddress.getLoopbackAddress());
        HttpClient client = vertx.createHttpClient();
        InFlightRequest inFlight = new InFlightRequest(post, vertx);

        vertx.runOnContext(_ -> inFlight.start(client, checked, Duration.ofSeconds(30)));

        assertThat(inFlight.responseFuture().get(1, TimeUnit.MINUTES).status()).isEqualTo(204);
        assertThat(hook.received()).hasSize(1);
        client.close();
    }
}
