package io.pgbaton.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.CloudEvents;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.request.Request;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests round trips and compatibility between versions.
class JsonCodecTest {

    @ParameterizedTest
    @MethodSource("io.pgbaton.contracts.Samples#reports")
    void everyReportRoundTrips(Report report) {
        assertThat(JsonCodec.read(JsonCodec.write(report), Report.class)).isEqualTo(new JsonCodec.Known<>(report));
    }

    @ParameterizedTest
    @MethodSource("io.pgbaton.contracts.Samples#decisions")
    void everyDecisionRoundTrips(Decision decision) {
        assertThat(JsonCodec.read(JsonCodec.write(decision), Decision.class))
                .isEqualTo(new JsonCodec.Known<>(decision));
    }

    @ParameterizedTest
    @MethodSource("io.pgbaton.contracts.Samples#requests")
    void everyRequestRoundTrips(Request request) {
        assertThat(JsonCodec.read(JsonCodec.write(request), Request.class)).isEqualTo(new JsonCodec.Known<>(request));
    }

    @ParameterizedTest
    @MethodSource("io.pgbaton.contracts.Samples#events")
    void everyEventRoundTrips(ClusterEvent event) {
        assertThat(JsonCodec.read(JsonCodec.write(event), ClusterEvent.class)).isEqualTo(new JsonCodec.Known<>(event));
    }

    /// Input that the fast heartbeat parser does not handle falls back to the general one.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"node\":1,\"fromTomorrow\":{\"a\":[1,2,{}],\"b\":[],\"c\":false}",
                "\"node\":1,\"fromTomorrow\":\"a \\\\\"word\\\\\" in quotes, and ä\"",
                "\"node\":1,\"fromTomorrow\":[1.5,null,-3]",
                "\"node\": 1",
                "\"node\":01",
                "\"node\":99999999999999999999",
                "\"node\":\"1\"",
                "\"node\":0",
                "\"node\":null",
                "\"nodes\":1"
            })
    void fastAndGeneralHeartbeatParsersAgree(String node) throws IOException {
        String json =
                new String(JsonCodec.write(Samples.HEARTBEAT), StandardCharsets.UTF_8).replaceFirst("\"node\":1", node);
        byte[] typeLast = json.replace("\"type\":\"heartbeat\",", "")
                .replaceFirst("}$", ",\"type\":\"heartbeat\"}")
                .getBytes(StandardCharsets.UTF_8);

        assertThat(JsonCodec.read(json.getBytes(StandardCharsets.UTF_8), Report.class))
                .isEqualTo(JsonCodec.read(typeLast, Report.class));
    }

    @Test
    void explanationRoundTripsAndIsBounded() {
        Explanation explanation = Samples.explanation();
        assertThat(JsonCodec.read(JsonCodec.write(explanation), Explanation.class))
                .isEqualTo(new JsonCodec.Known<>(explanation));
        List<Explanation.Observation> observations =
                Collections.nCopies(1000, explanation.evidence().getFirst());
        List<Explanation.Answer> answers =
                Collections.nCopies(1000, explanation.answers().getFirst());
        var large = new Explanation(
                explanation.at(),
                explanation.decided(),
                observations,
                List.of(),
                Map.of(),
                answers,
                explanation.waitedFor());
        assertThat(JsonCodec.write(large)).hasSizeLessThan(8_000);
    }

    @Test
    void viewWithoutPolicyGetsDefault() throws IOException {
        ClusterView view = Samples.view(new Phase.Steady());
        var older = (ObjectNode) JsonCodec.mapper().readTree(JsonCodec.write(view));
        older.remove("policy");
        assertThat(JsonCodec.read(JsonCodec.write(older), ClusterView.class)).isEqualTo(new JsonCodec.Known<>(view));
        assertThat(view.policy()).isEqualTo(ClusterPolicy.NONE);
    }

    @ParameterizedTest
    @CsvSource({"1, 3, 3", "2, 3, 2", "3, 3, 1", "0, 3, 0"})
    void quorumIntersectsEveryCommit(int required, int standbys, int quorum) {
        List<NodeId> nodes =
                IntStream.rangeClosed(1, standbys).mapToObj(NodeId::new).toList();
        var synchronous = new ClusterPolicy.Synchronous(required, nodes);
        assertThat(synchronous.quorum()).isEqualTo(quorum);
        assertThat(synchronous.isCoveredBy(Set.copyOf(nodes.subList(0, quorum))))
                .isTrue();
        assertThat(synchronous.isCoveredBy(Set.of(new NodeId(9)))).isEqualTo(quorum == 0);
    }

    @Test
    void everyRecordTypeHasSample() {
        assertThat(leavesOf(Report.class)).isEqualTo(classesOf(Samples.reports()));
        assertThat(leavesOf(Decision.class)).isEqualTo(classesOf(Samples.decisions()));
        assertThat(leavesOf(Phase.class)).isEqualTo(classesOf(Samples.phases()));
        assertThat(leavesOf(Request.Wish.class))
                .isEqualTo(classesOf(Samples.requests().map(Request::wish)));
    }

    @ParameterizedTest
    @MethodSource("io.pgbaton.contracts.Samples#reports")
    void ignoresUnknownFields(Report report) throws IOException {
        var newer = (ObjectNode) JsonCodec.mapper().readTree(JsonCodec.write(report));
        newer.put("addedLater", true);
        newer.forEach(field -> {
            if (field instanceof ObjectNode nested) {
                nested.put("addedLater", "too");
            }
        });
        assertThat(JsonCodec.read(JsonCodec.write(newer), Report.class)).isEqualTo(new JsonCodec.Known<>(report));
    }

    @Test
    void reportsUnknownRecordType() {
        assertThat(JsonCodec.read(json("{\"type\":\"teleport\",\"cluster\":\"orders\"}"), Decision.class))
                .isEqualTo(new JsonCodec.Unknown<>("teleport"));
    }

    @Test
    void mapsUnknownReasonToUnknown() {
        String written = text(JsonCodec.write(
                new Decision.ViewChanged(ClusterView.empty(Samples.ORDERS), 0, Reason.PROMOTED, "because")));
        assertThat(JsonCodec.read(json(written.replace("PROMOTED", "BLESSED")), Decision.class))
                .isEqualTo(new JsonCodec.Known<>(
                        new Decision.ViewChanged(ClusterView.empty(Samples.ORDERS), 0, Reason.UNKNOWN, "because")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "not json",
                "null",
                "[]",
                "{}",
                "{\"type\":\"heartbeat\"}",
                "{\"type\":\"heartbeat\",\"cluster\":\"orders\",\"node\":1}",
                "{\"type\":\"marker\",\"cluster\":\"Not A Cluster\",\"writer\":\"w\",\"number\":1}",
                "{\"type\":\"node\",\"cluster\":\"orders\",\"node\":-1,\"boot\":\"b\"}",
                "{\"type\":\"marker\",\"cluster\":null,\"writer\":null,\"number\":1}"
            })
    void reportsMalformedInputWithoutThrowing(String malformed) {
        assertThat(JsonCodec.read(json(malformed), Report.class)).isInstanceOfAny(JsonCodec.Malformed.class);
    }

    @Test
    void heartbeatIsUnder600Bytes() {
        assertThat(JsonCodec.write(Samples.HEARTBEAT)).hasSizeLessThan(600);
    }

    @Test
    void eventIsValidCloudEvent() throws IOException {
        ClusterEvent event = Samples.events().findFirst().orElseThrow();
        assertThat(CloudEvents.kafkaHeaders(event))
                .containsEntry("ce_specversion", "1.0")
                .containsEntry("ce_id", event.id())
                .containsEntry("ce_type", "io.pgbaton.cluster.standby_promote.v1")
                .containsEntry("ce_source", "/pgbaton/clusters/orders/nodes/2")
                .containsEntry("ce_time", "2026-11-23T03:00:00.123Z");
        var structured = JsonCodec.mapper().readTree(CloudEvents.structured(event));
        assertThat(structured.get("specversion").asText()).isEqualTo("1.0");
        assertThat(structured.get("data").get("id").asText()).isEqualTo(event.id());
    }

    private static Set<Class<?>> leavesOf(Class<?> sealed) {
        return Arrays.stream(sealed.getPermittedSubclasses())
                .flatMap(permitted -> permitted.isSealed() ? leavesOf(permitted).stream() : Stream.of(permitted))
                .collect(Collectors.toSet());
    }

    private static Set<Class<?>> classesOf(Stream<?> samples) {
        return samples.<Class<?>>map(Object::getClass).collect(Collectors.toSet());
    }

    private static byte[] json(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] json) {
        return new String(json, StandardCharsets.UTF_8);
    }

    @Test
    void conninfoKeepsOnlyAddressAndUser() {
        String secret =
                "host='a b' hostaddr=10.0.0.1 port=5433 user=u dbname='it\\'s' password=p sslpassword='x host=evil'"
                        + " sslkey=/k options='-c a=b' passfile = /p";

        assertThat(new NodeProfile.Address(secret, "").conninfo())
                .isEqualTo("host='a b' hostaddr=10.0.0.1 port=5433 user=u dbname='it\\'s'");
        assertThat(new NodeProfile.Address("", "").conninfo()).isEmpty();
        assertThat(new NodeProfile.Address("host='\\".repeat(200_000), "").conninfo())
                .isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "Z\u00fcrich", "a b", "pgbaton-x", "7", "n\n1", ""})
    void rejectsInvalidNodeName(String name) throws IOException {
        Report described = Samples.reports()
                .filter(NodeDescribed.class::isInstance)
                .findFirst()
                .orElseThrow();
        ObjectNode json = (ObjectNode) JsonCodec.mapper().readTree(JsonCodec.write(described));
        ((ObjectNode) json.path("profile")).put("name", name);

        assertThat(JsonCodec.read(json.toString().getBytes(StandardCharsets.UTF_8), Report.class))
                .isInstanceOf(JsonCodec.Malformed.class);
    }
}
