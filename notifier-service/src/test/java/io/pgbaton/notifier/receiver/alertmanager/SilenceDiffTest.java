package io.pgbaton.notifier.receiver.alertmanager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.route.Glob;
import io.pgbaton.notifier.route.LabelMatcher;
import io.pgbaton.notifier.route.Silence;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SilenceDiffTest {

    private static final Instant NOW = Instant.parse("2026-11-23T12:00:00Z");
    private static final Instant LATER = NOW.plusSeconds(3_600);
    private static final Map<String, String> RECEIVER_LABELS = Map.of("team", "payments");

    private static Silence silence(String id, Instant until) {
        return new Silence(
                id,
                new Silence.Scope(new Glob("orders-*"), new Glob("node_down"), false),
                NOW.minusSeconds(60),
                until,
                new Silence.Origin("alice", "new disks"));
    }

    /// Returns the silence as Alertmanager lists it after the export.
    private static AlertmanagerSilence copy(String id, String state, Silence silence) {
        ObjectNode json = JsonCodec.mapper().valueToTree(AlertmanagerSilence.toRequest(silence, RECEIVER_LABELS));
        json.put("id", id).putObject("status").put("state", state);
        return AlertmanagerSilence.read(json);
    }

    private static AlertmanagerSilence remoteSilence(String state, Instant until, LabelMatcher... matchers) {
        ObjectNode json = JsonCodec.mapper().createObjectNode();
        json.put("id", "4711")
                .put("startsAt", NOW.minusSeconds(9).toString())
                .put("endsAt", until.toString())
                .put("createdBy", "bob")
                .put("comment", "we know")
                .putObject("status")
                .put("state", state);
        json.set("matchers", JsonCodec.mapper().valueToTree(List.of(matchers)));
        return AlertmanagerSilence.read(json);
    }

    private static List<SilenceDiff.Change> changes(List<Silence> local, AlertmanagerSilence... remote) {
        Set<String> endedEarly = local.stream()
                .filter(each -> each.until().equals(NOW))
                .map(Silence::id)
                .collect(Collectors.toSet());
        return new SilenceDiff(local, endedEarly, List.of(remote), RECEIVER_LABELS).changes(NOW);
    }

    @Test
    void exportsLocalSilenceOnce() {
        Silence silence = silence("s1", LATER);

        assertThat(changes(List.of(silence))).containsExactly(new SilenceDiff.Create(silence));
        assertThat(changes(List.of(silence), copy("a", "active", silence))).isEmpty();
        assertThat(changes(List.of(silence), copy("b", "active", silence), copy("a", "pending", silence)))
                .as("two notifiers exported it concurrently")
                .containsExactly(new SilenceDiff.Expire("b"));
    }

    @Test
    void propagatesExpiryInBothDirections() {
        Silence silence = silence("s1", LATER);
        Silence ended = silence("s1", NOW);

        assertThat(changes(List.of(ended), copy("a", "active", silence))).containsExactly(new SilenceDiff.Expire("a"));
        assertThat(changes(List.of(silence), copy("a", "expired", silence))).containsExactly(new SilenceDiff.End("s1"));
        assertThat(changes(List.of(ended), copy("a", "expired", silence))).isEmpty();
    }

    @Test
    void importsSilenceThatCanMatchOurAlerts() {
        LabelMatcher cluster = LabelMatcher.regex("cluster", "ord.*");
        LabelMatcher team = LabelMatcher.equal("team", "payments");
        AlertmanagerSilence silence = remoteSilence("active", LATER, cluster, team);

        List<SilenceDiff.Change> changes = changes(List.of(), silence);

        assertThat(changes).containsExactly(new SilenceDiff.Import(silence.toLocalSilence(RECEIVER_LABELS)));
        assertThat(silence.toLocalSilence(RECEIVER_LABELS).scope().labels()).containsExactly(cluster);
        assertThat(silence.toLocalSilence(RECEIVER_LABELS).covers(Notice.of(Events.failover("orders")), NOW))
                .isTrue();
        assertThat(silence.toLocalSilence(RECEIVER_LABELS).covers(Notice.of(Events.failover("billing")), NOW))
                .isFalse();
        assertThat(changes(List.of(), remoteSilence("active", LATER, cluster, LabelMatcher.equal("job", "node"))))
                .as("pgbaton alerts have no job label")
                .isEmpty();
    }

    @Test
    void importsMatchersOnClusterLabels() {
        Notice first = Notice.of(Events.failover("orders").labelled(Map.of("tier", "1")));
        Notice other = Notice.of(Events.failover("billing"));
        AlertmanagerSilence matching = remoteSilence(
                "active",
                LATER,
                LabelMatcher.equal("alertname", "PgbatonPrimaryLost"),
                LabelMatcher.equal("tier", "1"));
        AlertmanagerSilence negated = remoteSilence("active", LATER, new LabelMatcher("tier", "1", false, false));

        assertThat(changes(List.of(), matching))
                .containsExactly(new SilenceDiff.Import(matching.toLocalSilence(RECEIVER_LABELS)));
        assertThat(List.of(first, other))
                .filteredOn(each -> matching.toLocalSilence(RECEIVER_LABELS).covers(each, NOW))
                .containsExactly(first);
        assertThat(List.of(first, other))
                .filteredOn(each -> negated.toLocalSilence(RECEIVER_LABELS).covers(each, NOW))
                .containsExactly(other);
    }

    @Test
    void importedSilenceCanBeExpiredOnEitherSide() {
        AlertmanagerSilence silence = remoteSilence("active", LATER, LabelMatcher.equal("cluster", "orders"));
        Silence known = silence.toLocalSilence(RECEIVER_LABELS);
        Silence ended = new Silence(known.id(), known.scope(), known.from(), NOW, known.origin());

        assertThat(changes(List.of(known), silence)).isEmpty();
        assertThat(changes(List.of(known), remoteSilence("expired", NOW)))
                .containsExactly(new SilenceDiff.End(known.id()));
        assertThat(changes(List.of(ended), silence)).containsExactly(new SilenceDiff.Expire("4711"));
    }

    @Test
    void convertsNamePatternsToLabelMatchers() {
        assertThat(SilenceMatchers.of(silence("s1", LATER).scope()))
                .extracting(LabelMatcher::toString)
                .containsExactly("alertname=\"PgbatonNodeDown\"", "cluster=~\"orders-.*\"");
        assertThat(SilenceMatchers.of(new Silence.Scope(new Glob("orders"), Glob.ANY, false)))
                .extracting(LabelMatcher::toString)
                .containsExactly("alertname=~\"(?i)Pgbaton.*\"", "cluster=\"orders\"");
        assertThat(SilenceMatchers.of(new Silence.Scope(Glob.ANY, new Glob("server_down"), false))
                        .getFirst())
                .as("includes the incident that the event opens")
                .hasToString("alertname=~\"(?i)PgbatonNodeDown|PgbatonServerDown\"");
    }

    @Test
    void expensiveOrInvalidRegexMatchesNothing() {
        LabelMatcher slow = LabelMatcher.regex("cluster", "(a+)+b");

        assertThat(slow.matches(Map.of("cluster", "a".repeat(60)))).isFalse();
        assertThat(LabelMatcher.regex("cluster", "(").matches(Map.of("cluster", "(")))
                .isFalse();
    }

    @Test
    void neverChangesSilenceOfAnotherFleet() {
        AlertmanagerSilence foreign = copy("a", "active", silence("unknown", LATER));

        assertThat(changes(List.of(), foreign)).isEmpty();
        assertThat(foreign.silence().scope().labels())
                .last()
                .matches(team -> team.matches(RECEIVER_LABELS)
                        && team.matches(Map.of())
                        && !team.matches(Map.of("team", "other")));
    }

    @ParameterizedTest
    @ValueSource(ints = {-5, 60})
    void adoptsExtensionEvenAfterLocalTimeout(int remainingSeconds) {
        Instant end = NOW.plusSeconds(remainingSeconds);
        Silence extended = silence("s1", LATER);
        AlertmanagerSilence imported = remoteSilence("active", LATER);

        assertThat(changes(List.of(silence("s1", end)), copy("a", "active", extended)))
                .containsExactly(new SilenceDiff.Import(extended));
        assertThat(changes(List.of(remoteSilence("active", end).toLocalSilence(RECEIVER_LABELS)), imported))
                .containsExactly(new SilenceDiff.Import(imported.toLocalSilence(RECEIVER_LABELS)));
    }
}
