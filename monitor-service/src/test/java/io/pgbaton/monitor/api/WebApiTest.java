package io.pgbaton.monitor.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.monitor.fixture.ApiLinter;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.TestPublisher;
import io.pgbaton.monitor.fixture.Views;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the REST API as clients use it: pagination, ETags, stream resumption, invalid requests, the OpenAPI
/// description and the documented examples.
@QuarkusTest
@QuarkusTestResource(SharedKafkaAndHistory.class)
@Tag("monitor")
class WebApiTest extends MonitorApiTestBase {

    private static final Pattern NEXT = Pattern.compile("<([^>]+)>; rel=\"next\"");

    private void publishLabelledCluster(String cluster) {
        publisher.publish(Views.labelled(Views.steady(cluster, 1, 2), Map.of("team", "payments")));
        publisher.publish(Node.of(cluster, 1).described());
        long sequence = TestPublisher.nextSequence();
        publisher.publish(Node.of(cluster, 1).primary(sequence, 9_000));
        publisher.publish(Node.of(cluster, 2).standby(sequence, 1, 8_000, 8_000));
        publisher.flush();
    }

    /// Follows the Link headers and returns `field` of every item.
    private List<String> readAllPages(String path, String field) {
        List<String> found = new ArrayList<>();
        Optional<String> next = Optional.of(path);
        while (next.isPresent()) {
            HttpResponse<String> page = get(next.get());
            assertThat(page.statusCode()).as(page.body()).isEqualTo(200);
            StreamSupport.stream(json(page.body()).spliterator(), false)
                    .forEach(one -> found.add(one.path(field).asText()));
            next = page.headers()
                    .firstValue("Link")
                    .map(NEXT::matcher)
                    .filter(link -> link.matches())
                    .map(link -> link.group(1));
        }
        return found;
    }

    @Test
    void paginatesCachesAndCompressesLists() throws IOException {
        List<String> names =
                IntStream.range(10, 24).mapToObj(number -> "page-" + number).toList();
        names.forEach(this::publishLabelledCluster);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(readAllPages("/api/v1/clusters?q=page-&limit=5", "cluster"))
                        .isEqualTo(names));
        // A cluster whose score changes between requests may appear on two pages.
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(readAllPages(
                                "/api/v1/clusters?q=page-&limit=3&sort=score&label=team=payments", "cluster"))
                        .containsExactlyInAnyOrderElementsOf(names));

        await().atMost(TIMEOUT).untilAsserted(() -> {
            String tag =
                    get("/api/v1/clusters/page-10").headers().firstValue("ETag").orElseThrow();
            HttpResponse<String> again = get("/api/v1/clusters/page-10", "If-None-Match", tag);
            assertThat(again.statusCode()).isEqualTo(304);
            assertThat(again.body()).isEmpty();
        });
        HttpResponse<byte[]> compressed = send(
                HttpRequest.newBuilder(baseUri.resolve("/api/v1/clusters?q=page-"))
                        .header("Accept-Encoding", "gzip"),
                HttpResponse.BodyHandlers.ofByteArray());
        assertThat(compressed.headers().allValues("Content-Encoding")).containsExactly("gzip");
        String text = new String(
                new GZIPInputStream(new ByteArrayInputStream(compressed.body())).readAllBytes(),
                StandardCharsets.UTF_8);
        assertThat(json(text)).hasSize(names.size());
    }

    @Test
    void paginatesEventsWithEqualTimestamps() {
        publishLabelledCluster("paged");
        List<String> ids =
                IntStream.range(0, 40).mapToObj(number -> "paged-" + number).toList();
        ids.forEach(
                id -> publisher.publish(Views.event("paged", id, EventKind.SERVER_DOWN, "it stopped", Instant.now())));
        publisher.flush();

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(readAllPages(
                                "/api/v1/events?cluster=paged&event=server_down&severity=notice&limit=7", "id"))
                        .isEqualTo(ids.reversed()));
        assertThat(json(get("/api/v1/events?cluster=paged&from=2030-01-01T00:00:00Z")
                        .body()))
                .isEmpty();
    }

    @Test
    void omitsAuditEventsOnlyOnRequest() {
        publishLabelledCluster("audited");
        publishEvent("audited", "audited-down", EventKind.SERVER_DOWN);
        // More audit events than the cluster's list of recent events holds.
        IntStream.range(0, 80)
                .forEach(number -> publishEvent("audited", "audited-" + number, EventKind.ACCESS_GRANTED));
        String events = "/api/v1/events?cluster=audited&limit=100";
        String stored = "SELECT count(*) FROM repmgr.events WHERE cluster = 'audited' AND event = 'access_granted'";
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> SharedKafkaAndHistory.history().query(stored).equals("80"));
        await().atMost(TIMEOUT).until(() -> get(events).statusCode() == 200);

        assertThat(readAllPages(events, "id")).contains("audited-down", "audited-0", "audited-79");
        assertThat(readAllPages(events + "&audit=true", "id")).contains("audited-down", "audited-0", "audited-79");
        assertThat(readAllPages(events + "&audit=false", "id"))
                .filteredOn(id -> id.startsWith("audited-"))
                .containsExactly("audited-down");
    }

    @Test
    void resumesStreamFromLastEventId() throws InterruptedException {
        publishLabelledCluster("resumed");
        await().atMost(TIMEOUT).until(() -> get("/api/v1/clusters/resumed").statusCode() == 200);
        List<String> first = new CopyOnWriteArrayList<>();
        Thread reader = read("/api/v1/stream?cluster=resumed&severity=warning", "", first);
        await().atMost(TIMEOUT).until(() -> first.contains("event:cluster"));
        publishEvent("resumed", "heard", EventKind.SERVER_DOWN);
        await().atMost(TIMEOUT).until(() -> first.contains("event:event"));
        reader.interrupt();
        reader.join();
        String last = first.stream()
                .filter(line -> line.startsWith("id:"))
                .reduce((_, later) -> later)
                .orElseThrow();

        publishEvent("resumed", "missed-1", EventKind.SERVER_DOWN);
        publishEvent("resumed", "of-no-matter", EventKind.SERVER_UP);
        publishEvent("resumed", "missed-2", EventKind.SERVER_DOWN);
        await().atMost(TIMEOUT)
                .until(() -> get("/api/v1/events?cluster=resumed").body().contains("missed-2"));
        List<String> second = new CopyOnWriteArrayList<>();
        Thread next = read("/api/v1/stream?cluster=resumed&severity=warning", last.substring(3), second);
        List<String> after = new CopyOnWriteArrayList<>();
        Thread elsewhere = read(
                "/api/v1/stream?cluster=resumed&severity=warning",
                "otherrun.5." + Instant.now().toEpochMilli(),
                after);

        await().atMost(TIMEOUT).until(() -> second.contains("event:cluster") && after.contains("event:cluster"));
        next.interrupt();
        elsewhere.interrupt();
        assertThat(events(second)).containsExactly("missed-1", "missed-2");
        assertThat(second.indexOf("event:event")).isLessThan(second.indexOf("event:cluster"));
        assertThat(events(after)).endsWith("missed-1", "missed-2").doesNotHaveDuplicates();
    }

    private void publishEvent(String cluster, String id, EventKind kind) {
        publisher.publish(Views.event(cluster, id, kind, "so it was", Instant.now()));
        publisher.flush();
    }

    private static List<String> events(List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith("data:"))
                .map(line -> json(line.substring(5)).path("id").asText())
                .filter(id -> !id.isEmpty())
                .toList();
    }

    @Test
    void returnsProblemDocumentForInvalidRequest() {
        publishLabelledCluster("asked");
        await().atMost(TIMEOUT).until(() -> get("/api/v1/clusters/asked").statusCode() == 200);
        assertThat(List.of(
                        "400 /api/v1/clusters?after=nowhere",
                        "400 /api/v1/clusters?limit=99999999999",
                        "400 /api/v1/clusters?sort=size",
                        "400 /api/v1/clusters?health=ill",
                        "400 /api/v1/clusters?label=payments",
                        "400 /api/v1/fleet?since=-1",
                        "400 /api/v1/events?before=x",
                        "400 /api/v1/events?audit=maybe",
                        "400 /api/v1/events?severity=red",
                        "400 /api/v1/events?from=2026-01-02T00:00:00Z&to=2026-01-01T00:00:00Z",
                        "400 /api/v1/clusters/asked/series?from=%2B1000000000-01-01T00:00:00Z",
                        "400 /api/v1/clusters/asked/series?from=1971-01-01T00:00:00Z",
                        "400 /api/v1/clusters/asked/series?points=0",
                        "400 /api/v1/clusters/As%20ked",
                        "400 /api/v1/clusters/%FF%FE",
                        "404 /api/v1/clusters/nowhere/readiness",
                        "404 /api/v1/clusters/nowhere/series",
                        "404 /api/v1/events?cluster=nowhere",
                        "404 /api/v1/nothing",
                        "404 /api/v1/clusters/asked/nothing"))
                .allSatisfy(
                        line -> assertProblem(get(line.substring(4)), Integer.parseInt(line.substring(0, 3)), line));
        assertProblem(request("PUT", "/api/v1/clusters", "{}", "Content-Type", "application/json"), 405, "PUT");
        assertProblem(request("POST", "/api/v1/history/cleanup", "a=b"), 415, "no JSON");
        assertProblem(get("/api/v1/findings", "Accept", "text/csv"), 406, "Accept");
        assertThat(get("/api/v1/clusters/?limit=1").statusCode()).isEqualTo(200);
    }

    private static void assertProblem(HttpResponse<String> response, int status, String description) {
        assertThat(response.statusCode())
                .as("%s: %s", description, response.body())
                .isEqualTo(status);
        assertThat(response.headers().firstValue("Content-Type"))
                .as(description)
                .hasValue("application/problem+json");
        JsonNode problem = json(response.body());
        assertThat(problem.path("status").asInt()).isEqualTo(status);
        assertThat(problem.path("detail").asText())
                .isNotBlank()
                .doesNotContain("Exception", "\n")
                .isEqualTo(problem.path("error").asText());
    }

    @Test
    void rejectsMalformedHttpWithClientError() throws IOException {
        assertThat(sendRaw("GET /api/v1/clusters?q=%zz HTTP/1.1\r\nHost: localhost\r\n\r\n"))
                .matches("HTTP/1\\.[01] [24]\\d\\d");
        assertThat(sendRaw("GET /api/v1/clusters/%zz HTTP/1.1\r\nHost: localhost\r\n\r\n"))
                .matches("HTTP/1\\.[01] 4\\d\\d");
        assertThat(sendRaw(
                        "GET /api/v1/clusters HTTP/1.1\r\nHost: localhost\r\nX: " + "x".repeat(1 << 20) + "\r\n\r\n"))
                .endsWith(" 431");
        assertThat(sendRaw("GET /" + "x".repeat(1 << 16) + " HTTP/1.1\r\nHost: localhost\r\n\r\n"))
                .endsWith(" 414");
    }

    /// Returns the HTTP version and status of the response.
    private String sendRaw(String request) throws IOException {
        try (Socket socket = new Socket(baseUri.getHost(), baseUri.getPort())) {
            socket.setSoTimeout(20_000);
            try {
                socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
            } catch (SocketException _) {
                // The server closes the connection before it has read an oversized request.
            }
            byte[] statusLine = socket.getInputStream().readNBytes(12);
            return new String(statusLine, StandardCharsets.ISO_8859_1);
        }
    }

    @Test
    void forwardsRequestsToOtherServices() {
        assertThat(get("/api/v1/clusters/orders/what-if?node=1").body())
                .isEqualTo("GET /api/v1/clusters/orders/what-if?node=1 null ");
        assertThat(request(
                        "POST",
                        "/api/v1/clusters/orders/requests",
                        "{\"by\":\"alice\"}",
                        "Content-Type",
                        "application/json"))
                .satisfies(response -> assertThat(response.statusCode()).isEqualTo(202))
                .satisfies(response -> assertThat(response.body())
                        .isEqualTo("POST /api/v1/clusters/orders/requests null {\"by\":\"alice\"}"));
        assertProblem(get("/api/v1/silences"), 503, "silences");
        assertThat(get("/api/v1/silences").body()).contains("set pgbaton.notifier.url");
    }

    @Test
    void openApiDescriptionPassesLinter() throws IOException, InterruptedException {
        String description = get("/q/openapi?format=json").body();

        assertThat(ApiLinter.lint(description))
                .contains("Your API description is valid")
                .doesNotContain("warning");
        assertThat(description).contains("\"openapi\" : \"3.1", "acknowledgeIncident", "getReadiness");
    }

    /// Sends each documented request and checks that the response has the documented fields.
    @Test
    void documentedExamplesMatchResponses() throws IOException {
        publishLabelledCluster("orders");
        publisher.publish(
                Views.event("orders", "orders-1", EventKind.FAILOVER_PROMOTE, "n2 was chosen", Instant.now()));
        publisher.flush();
        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(get("/api/v1/events?cluster=orders").body()).contains("orders-1");
            assertThat(get("/api/v1/clusters?label=team=payments&q=orders").body())
                    .contains("n1");
        });
        String page = Files.readString(Path.of("..", "docs", "reference", "api.md"));
        List<String[]> examples = Pattern.compile("```\nGET (\\S+)\n(.+?)\n```", Pattern.DOTALL)
                .matcher(page)
                .results()
                .map(example -> new String[] {example.group(1), example.group(2)})
                .toList();

        assertThat(examples)
                .hasSizeGreaterThan(5)
                .allSatisfy(example -> await().atMost(TIMEOUT).untilAsserted(() -> {
                    sendHeartbeats("orders");
                    assertHas(example[0], json(get(example[0]).body()), json(example[1]));
                }));
    }

    private static void assertHas(String where, JsonNode response, JsonNode example) {
        boolean isSame = response.getNodeType() == example.getNodeType() || example.isNull() || response.isNull();
        assertThat(isSame).as("%s: %s, not %s", where, response, example).isTrue();
        example.properties().forEach(field -> {
            assertThat(response.has(field.getKey()))
                    .as("%s has %s: %s", where, field.getKey(), response)
                    .isTrue();
            if (!field.getKey().equals("labels") && !field.getKey().equals("data")) {
                assertHas(where + " " + field.getKey(), response.get(field.getKey()), field.getValue());
            }
        });
        if (example.isArray() && !example.isEmpty() && !response.isEmpty()) {
            assertHas(where + "[0]", response.get(0), example.get(0));
        }
    }
}
