package io.pgbaton.monitor.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the permissions and expiry of OIDC tokens.
@QuarkusTest
@QuarkusTestResource(SharedKafkaAndHistory.class)
@QuarkusTestResource(value = FakeOidcProviderResource.class, restrictToAnnotatedClass = true)
@Tag("monitor")
class OidcTokenTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TestHTTPResource("/")
    @SuppressWarnings("NullAway.Init")
    URI baseUri;

    private final HttpClient client = HttpClient.newHttpClient();

    private AccessMatrix.Caller member(String group) throws IOException {
        return new AccessMatrix.Caller(
                client, Optional.of(FakeOidcProviderResource.token(group, Duration.ofMinutes(10))));
    }

    @Test
    @Tag("features")
    void groupGrantsExactlyItsRole() throws Exception {
        AccessMatrix matrix = new AccessMatrix(baseUri);
        matrix.createClusters(member("admin-of-all"));

        matrix.verify(client, (name, _, _) -> member(name));

        HttpRequest audit = HttpRequest.newBuilder(baseUri.resolve("/api/v1/audit?limit=500"))
                .header(
                        "Authorization",
                        "Bearer " + member("admin-of-all").token().orElseThrow())
                .build();
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(client.send(audit, HttpResponse.BodyHandlers.ofString())
                                .body())
                        .contains("Access denied to operator-of-orders: POST /api/v1/history/cleanup"));
    }

    @Test
    void closesStreamWhenTokenExpires() throws Exception {
        String token = FakeOidcProviderResource.token("viewer-of-all", Duration.ofSeconds(8));
        HttpResponse<Stream<String>> stream = client.send(
                HttpRequest.newBuilder(baseUri.resolve("/api/v1/stream"))
                        .header("Authorization", "Bearer " + token)
                        .build(),
                HttpResponse.BodyHandlers.ofLines());
        assertThat(stream.statusCode()).isEqualTo(200);
        CompletableFuture<Void> end =
                CompletableFuture.runAsync(() -> stream.body().forEach(_ -> {}));

        await("the stream closes before its one-hour limit").atMost(TIMEOUT).until(end::isDone);
    }
}
