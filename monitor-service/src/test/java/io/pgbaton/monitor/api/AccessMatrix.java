package io.pgbaton.monitor.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.TestPublisher;
import io.pgbaton.monitor.fixture.Views;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Verifies which caller may use which route of the service, for any authentication method.
record AccessMatrix(URI baseUri) {

    /// One letter per caller: anonymous, then viewer, operator and admin of `orders-*`, then the same roles for all
    /// clusters. A: allowed, L: login required, R: rejected, H: hidden (404), P: proxied, which requires a token
    /// because a certificate cannot be forwarded.
    private static final List<String> EXPECTED_ACCESS = List.of(
            "GET /q/health/ready AAAAAAA",
            "GET /login AAAAAAA",
            "GET /assets/live.js AAAAAAA",
            "GET / LAAAAAA",
            "GET /clusters/orders-eu LAAAAAA",
            "GET /clusters/billing LHHHAAA",
            "GET /live/clusters/billing LHHH---",
            "GET /api/v1/clusters LAAAAAA",
            "GET /api/v1/fleet LAAAAAA",
            "GET /api/v1/clusters/orders-eu LAAAAAA",
            "GET /api/v1/clusters/orders-eu/readiness LAAAAAA",
            "GET /api/v1/clusters/billing/series LHHHAAA",
            "GET /api/v1/clusters/billing/view LHHHPPP",
            "GET /api/v1/clusters/billing LHHHAAA",
            "GET /api/v1/clusters/nowhere LHHHHHH",
            "GET /api/v1/events?cluster=billing LHHHAAA",
            "GET /api/v1/findings?cluster=billing LHHHAAA",
            "GET /api/v1/discovery LAAAAAA",
            "GET /api/v1/history?cluster=billing LHHHAAA",
            "GET /api/v1/stream?cluster=billing LHHH---",
            "GET /api/v1/audit LRRRRRA",
            "GET /metrics LRRRAAA",
            "GET /q/openapi LAAAAAA",
            "GET /nothing LHHHHHH",
            "CHECK billing LRHHRAA",
            "CHECK orders-eu LRAARAA",
            "CLEAN orders-eu LRRARRA",
            "CLEAN billing LRHHRRA");

    /// `token` is empty for an anonymous caller or one with a client certificate.
    record Caller(HttpClient client, Optional<String> token) {}

    interface Login {
        Caller of(String name, String role, String clusters) throws Exception;
    }

    /// Callers are named `ROLE-of-orders` or `ROLE-of-all`.
    void verify(HttpClient anonymous, Login login) throws Exception {
        List<Caller> callers = new ArrayList<>(List.of(new Caller(anonymous, Optional.empty())));
        for (String clusters : List.of("orders-*", "*")) {
            for (String role : List.of("viewer", "operator", "admin")) {
                callers.add(login.of(role + (clusters.equals("*") ? "-of-all" : "-of-orders"), role, clusters));
            }
        }
        verify(callers);
    }

    /// Takes the callers in column order.
    void verify(List<Caller> callers) {
        char forwarded = callers.getLast().token().isPresent() ? 'A' : 'R';
        assertThat(EXPECTED_ACCESS).allSatisfy(row -> {
            String[] columns = row.split(" ", -1);
            StringBuilder letters = new StringBuilder();
            for (int each = 0; each < callers.size(); each++) {
                // Skip permitted streams, because they never end.
                letters.append(
                        columns[2].charAt(each) == '-' ? '-' : outcome(callers.get(each), columns[0], columns[1]));
            }
            assertThat(letters.toString()).as(row).isEqualTo(columns[2].replace('P', forwarded));
        });
    }

    private char outcome(Caller caller, String method, String target) throws IOException, InterruptedException {
        HttpRequest.Builder request = switch (method) {
            case "CHECK", "CLEAN" -> cleanUp(target, method.equals("CHECK"));
            default -> HttpRequest.newBuilder(baseUri.resolve(target));
        };
        caller.token().ifPresent(token -> request.header("Authorization", "Bearer " + token));
        return switch (caller.client()
                .send(request.timeout(Duration.ofSeconds(20)).build(), HttpResponse.BodyHandlers.discarding())
                .statusCode()) {
            case 200 -> 'A';
            case 401 -> 'L';
            case 403 -> 'R';
            case 404 -> 'H';
            default -> '?';
        };
    }

    private HttpRequest.Builder cleanUp(String cluster, boolean dryRun) {
        return HttpRequest.newBuilder(baseUri.resolve("/api/v1/history/cleanup"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(
                        "{\"cluster\":\"%s\",\"keepDays\":30,\"asked\":{\"by\":\"tidy\",\"dryRun\":%s},\"deletedBefore\":0}"
                                .formatted(cluster, dryRun)));
    }

    /// Creates the two clusters and waits until the monitor is ready and a fleet-wide administrator can see them.
    void createClusters(Caller admin) {
        try (TestPublisher bus = new TestPublisher(SharedKafkaAndHistory.bootstrapServers())) {
            for (String cluster : List.of("orders-eu", "billing")) {
                bus.publish(Views.steady(cluster, 1, 2));
                bus.publish(Node.of(cluster, 1).described());
                bus.publish(Views.event(cluster, cluster + "-1", EventKind.SERVER_UP, "it is up", Instant.now()));
            }
            bus.flush();
        }
        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            assertThat(outcome(admin, "GET", "/q/health/ready")).isEqualTo('A');
            for (String path : List.of("/clusters/orders-eu", "/clusters/billing", "/history?cluster=billing")) {
                assertThat(outcome(admin, "GET", "/api/v1" + path)).as(path).isEqualTo('A');
            }
        });
    }
}
