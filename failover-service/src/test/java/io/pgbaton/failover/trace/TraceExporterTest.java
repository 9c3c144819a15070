package io.pgbaton.failover.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.text.Traceparent;
import io.pgbaton.failover.script.World;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests the traces of failovers and switchovers as an OpenTelemetry collector receives them.
class TraceExporterTest {

    private final List<JsonNode> received = new CopyOnWriteArrayList<>();
    private final List<String> authorizations = new CopyOnWriteArrayList<>();
    private final World world = World.ofNodes(3);
    private final HttpServer receiver;
    private final AtomicInteger failuresLeft = new AtomicInteger();

    TraceExporterTest() throws IOException {
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    }

    @BeforeEach
    void listen() {
        receiver.createContext("/v1/traces", exchange -> {
            JsonNode body = JsonCodec.mapper().readTree(exchange.getRequestBody());
            boolean refuses = failuresLeft.getAndDecrement() > 0;
            if (!refuses) {
                authorizations.add(exchange.getRequestHeaders().getFirst("Authorization"));
                received.add(body);
            }
            exchange.sendResponseHeaders(refuses ? 503 : 200, -1);
            exchange.close();
        });
        receiver.start();
    }

    @AfterEach
    void stop() {
        receiver.stop(0);
    }

    private List<JsonNode> export() {
        String endpoint = "http://127.0.0.1:" + receiver.getAddress().getPort();
        try (TraceExporter export =
                new TraceExporter(TraceExporter.Collector.of(endpoint, Map.of("authorization", "Bearer t")))) {
            world.events.forEach(export);
            await().atMost(Duration.ofSeconds(20)).until(() -> !received.isEmpty());
        }
        List<JsonNode> spans = new ArrayList<>();
        received.forEach(body -> body.at("/resourceSpans/0/scopeSpans/0/spans").forEach(spans::add));
        return spans;
    }

    private static String text(JsonNode span, String field) {
        return span.path(field).asText();
    }

    @Test
    void exportsFailoverAsOneTraceWithOrderedPhases() {
        world.get(1).crash();
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(5)))
                .isTrue();

        List<JsonNode> spans = export();

        assertThat(spans)
                .extracting(span -> text(span, "name"))
                .containsExactly("failover", "detected", "frozen", "answered", "decided", "promoted");
        JsonNode root = spans.getFirst();
        assertThat(spans).extracting(span -> text(span, "traceId")).containsOnly(text(root, "traceId"));
        assertThat(spans).extracting(span -> text(span, "spanId")).doesNotHaveDuplicates();
        assertThat(spans.subList(1, 6))
                .extracting(span -> text(span, "parentSpanId"))
                .containsOnly(text(root, "spanId"));
        for (int phase = 1; phase < 6; phase++) {
            JsonNode before = phase == 1 ? root : spans.get(phase - 1);
            assertThat(text(spans.get(phase), "startTimeUnixNano"))
                    .isEqualTo(text(before, phase == 1 ? "startTimeUnixNano" : "endTimeUnixNano"));
        }
        assertThat(text(spans.getLast(), "endTimeUnixNano")).isEqualTo(text(root, "endTimeUnixNano"));
        assertThat(root.path("attributes").toString()).contains("pgbaton.cluster", "orders", "pgbaton.term");
        assertThat(authorizations).containsOnly("Bearer t");
    }

    @Test
    void viewAndEventsCarryTraceOfChange() {
        Optional<Traceparent> before = trace(world.view());
        world.get(1).crash();
        world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(5));
        Optional<Traceparent> failover = trace(world.view());
        world.run(Duration.ofSeconds(2));

        assertThat(failover).isPresent().isNotEqualTo(before).isEqualTo(trace(world.view()));
        assertThat(List.of(EventKind.FAILOVER_STARTED, EventKind.FAILOVER_PROMOTE, EventKind.DECISION_EXPLAINED))
                .allSatisfy(kind -> assertThat(trace(world.last(kind))).isEqualTo(failover));

        world.run(Duration.ofSeconds(10));
        world.submit(new Request.Switchover(null));
        world.run(Duration.ofSeconds(5));

        assertThat(trace(world.last(EventKind.STANDBY_SWITCHOVER)))
                .isPresent()
                .isNotEqualTo(failover)
                .isEqualTo(trace(world.view()));
    }

    private static Optional<Traceparent> trace(ClusterView view) {
        return Traceparent.parse(view.traceparent());
    }

    private static Optional<Traceparent> trace(ClusterEvent event) {
        return Traceparent.parse(event.outcome().data().get(Traceparent.NAME));
    }

    @Test
    void retriesWhenCollectorIsBusy() {
        failuresLeft.set(1);
        world.submit(new Request.Switchover(null));
        world.run(Duration.ofSeconds(5));

        assertThat(export())
                .first()
                .satisfies(root -> assertThat(text(root, "name")).isEqualTo("switchover"));
    }

    @Test
    void rejectsInvalidAddress() {
        assertThatThrownBy(() -> TraceExporter.Collector.of("collector:4317", Map.of()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("use http://HOST:4318");
    }
}
