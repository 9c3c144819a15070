package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NotifyTest {

    private static final Map<String, Object> MESSAGE = Map.of(
            "id", "dlv_1",
            "about",
                    Map.of(
                            "event", "e1",
                            "kind", "failover_promote",
                            "cluster", "orders",
                            "severity", "CRITICAL",
                            "at", "2026-11-23T12:00:00Z",
                            "incident", "inc_1",
                            "turn", "resolves"),
            "addressed", Map.of("subscription", "all", "kind", "webhook", "target", "hook"),
            "state", Map.of("state", "dead", "since", "2026-11-23T12:00:00Z", "why", "failed after 9 attempts"),
            "attempts",
                    List.of(Map.of(
                            "number",
                            1,
                            "at",
                            "2026-11-23T12:00:00Z",
                            "result",
                            "failed",
                            "reply",
                            "HTTP 500",
                            "millis",
                            12)));

    @AutoClose
    private final StubService notifier = new StubService();

    @TempDir
    private Path directory;

    private Run run(String... arguments) {
        return Run.line("notify --notifier-url " + notifier.url(), arguments);
    }

    @Test
    void logShowsDeliveriesAndFailureReason() {
        notifier.returning("/api/v1/deliveries", List.of(MESSAGE));

        Run run = run("log", "--event", "failover_promote");

        assertThat(run.out())
                .contains(
                        "dlv_1 | orders  | failover_promote | webhook:hook | dead  | 1        | 2026-11-23 13:00:00+01:00")
                .contains("failed after 9 attempts");
        assertThat(notifier.requests()).containsExactly("GET /api/v1/deliveries?limit=20&event=failover_promote");
        assertThat(run("log", "--json").out()).contains("\"incident\" : \"inc_1\"");
        run("log", "--cluster", "orders");
        assertThat(notifier.requests()).last().asString().endsWith("&event=&cluster=orders");
    }

    @Test
    void checkValidatesFileThroughNotifier() throws IOException {
        Path file = Files.writeString(directory.resolve("s.yaml"), "subscriptions: []");
        notifier.returning("/api/v1/subscriptions/check", Map.of("subscriptions", 0, "receivers", 0));
        assertThat(run("check", file.toString()).out()).isEqualTo(file + " is valid: 0 subscriptions, 0 receivers\n");
        notifier.close();
        try (StubService strict = new StubService()) {
            strict.failing("/api/v1/subscriptions/check", 400, "subscriptions.to: at least one is needed");

            Run run = Run.of("notify", "check", file.toString(), "--notifier-url", strict.url());

            assertThat(run.err()).isEqualTo("pgbaton: " + file + ": subscriptions.to: at least one is needed\n");
            assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
        }
    }

    @Test
    void testPrintsReceiverResponse() {
        notifier.returning(
                "/api/v1/targets/test",
                Map.of("target", "webhook:hook", "result", "delivered", "reply", "HTTP 204", "millis", 12),
                Map.of("target", "webhook:hook", "result", "refused", "reply", "HTTP 404", "millis", 3));

        assertThat(run("test", "webhook:hook").out()).isEqualTo("webhook:hook: delivered after 12 ms: HTTP 204\n");
        Run refused = run("test", "webhook:hook");
        assertThat(refused.err()).contains("refused after 3 ms: HTTP 404");
        assertThat(refused.code()).isEqualTo(ExitCode.BAD_CONFIG);
    }

    @Test
    void previewPrintsHeadersAndBody() {
        notifier.returning(
                "/api/v1/targets/preview",
                Map.of(
                        "head",
                        Map.of("To", "dba@example.com", "Subject", "[orders] FAILOVER"),
                        "body",
                        "n2 is primary"));

        assertThat(run("preview", "dba@example.com", "--event", "failover_promote")
                        .out())
                .isEqualTo("Subject: [orders] FAILOVER\nTo: dba@example.com\n\nn2 is primary\n");
        assertThat(notifier.requests())
                .containsExactly("GET /api/v1/targets/preview?target=dba%40example.com&event=failover_promote");
    }

    @Test
    void replayRequiresSelection() {
        notifier.returning("/api/v1/deliveries/replay", Map.of("replayed", 1));

        assertThat(run("replay").err()).contains("no messages selected");
        assertThat(run("replay", "dlv_1").out()).isEqualTo("1 message queued for redelivery\n");
        assertThat(notifier.requests())
                .containsExactly("POST /api/v1/deliveries/replay {\"id\":\"dlv_1\",\"delivered\":false}");
    }

    @Test
    void silenceSendsExpiryAndReason() {
        notifier.returning(
                "/api/v1/silences",
                Map.of(
                        "id",
                        "s1",
                        "clusters",
                        "orders",
                        "until",
                        "2026-11-23T12:00:00Z",
                        "by",
                        "alice",
                        "reason",
                        "x"));

        Run run = run("silence", "orders", "--for", "2h", "--reason", "new disks");

        assertThat(run.out()).startsWith("silenced orders until ").contains("--end s1");
        assertThat(notifier.requests().getFirst()).contains("\"clusters\":\"orders\"", "\"reason\":\"new disks\"");
        assertThat(run("silence", "--for", "2h").err()).contains("no clusters specified");
    }

    @Test
    void rejectsEndCombinedWithDuration() {
        assertThat(run("silence", "--end", "s1", "--for", "2h").err())
                .contains("--end s1 cannot be combined with options that create a silence");
        assertThat(notifier.requests()).isEmpty();
    }

    @Test
    void listsAndAcknowledgesIncident() {
        notifier.returning("/api/v1/incidents/inc_1/acknowledge", Map.of("acknowledged", "inc_1"))
                .returning(
                        "/api/v1/incidents",
                        List.of(Map.of(
                                "id",
                                "inc_1",
                                "cluster",
                                "orders",
                                "what",
                                "node_down",
                                "about",
                                "2",
                                "status",
                                "open",
                                "since",
                                "2026-11-23T12:00:00Z",
                                "times",
                                3,
                                "details",
                                "the server has crashed")));

        assertThat(run("incidents").out()).contains("inc_1 | orders  | node_down | 2       | open   | 3");
        assertThat(run("incidents", "--acknowledge", "inc_1").out()).contains("incident inc_1 acknowledged by ");
    }

    @Test
    void logAppliesFiltersAndFollowsPages() {
        notifier.paging("/api/v1/deliveries", List.of(MESSAGE), "/api/v1/deliveries?before=here")
                .returning("/api/v1/deliveries", List.of(MESSAGE));

        Run run = run("log", "--state", "dead", "--target", "webhook:hook", "--since", "2h", "--limit", "2000");

        assertThat(run.out().lines()).filteredOn(line -> line.contains("dlv_1")).hasSize(2);
        assertThat(notifier.requests().getFirst())
                .startsWith("GET /api/v1/deliveries?limit=1000&event=&state=dead&target=webhook%3Ahook&since=");
        assertThat(notifier.requests()).last().isEqualTo("GET /api/v1/deliveries?before=here");
    }

    @Test
    void resolvesIncident() {
        notifier.returning("/api/v1/incidents/inc_1/resolve", Map.of("resolved", "inc_1"));

        assertThat(run("incidents", "--resolve", "inc_1").out()).contains("incident inc_1 resolved by ");
        assertThat(notifier.requests()).singleElement().asString().startsWith("POST /api/v1/incidents/inc_1/resolve");
    }

    @Test
    void listsChangesAndRemovesSubscriptions() throws IOException {
        Path file = Files.writeString(directory.resolve("team.yaml"), "to:\n  topic: orders\n");
        notifier.returning(
                        "/api/v1/subscriptions",
                        Map.of(
                                "edition",
                                17,
                                "subscriptions",
                                List.of(
                                        Map.of("name", "on-call", "from", "file", "to", List.of("mail:a@b.c")),
                                        Map.of(
                                                "name",
                                                "team",
                                                "from",
                                                "rest",
                                                "to",
                                                List.of("topic:orders"),
                                                "subscription",
                                                Map.of("name", "team"))),
                                "complaints",
                                List.of()))
                .returning(
                        "/api/v1/subscriptions/team",
                        Map.of("edition", 18, "subscriptions", List.of("team"), "dryRun", false));

        assertThat(run("subscriptions").out())
                .contains("on-call | subscriptions file | mail:a@b.c", "team    | notify subscribe   | topic:orders");
        assertThat(run("subscriptions", "team").out()).isEqualTo("{\n  \"name\" : \"team\"\n}\n");
        assertThat(run("subscriptions", "on-call").err()).contains("no shared subscription named \"on-call\"");
        assertThat(run("subscribe", file.toString(), "--as", "team").out())
                .isEqualTo("subscribed: team (edition 18)\n");
        assertThat(run("unsubscribe", "team").out()).isEqualTo("team was removed (edition 18)\n");
        assertThat(run("subscribe", file.toString()).err())
                .contains("specify either --as NAME for one subscription, or --all");
        assertThat(notifier.requests())
                .anyMatch(request -> request.startsWith("PUT /api/v1/subscriptions/team?dryRun=false&by=")
                        && request.endsWith("{\"yaml\":\"to:\\n  topic: orders\\n\"}"))
                .anyMatch(request -> request.startsWith("DELETE /api/v1/subscriptions/team?"));
    }
}
