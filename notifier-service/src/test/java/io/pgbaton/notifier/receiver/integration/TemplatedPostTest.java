package io.pgbaton.notifier.receiver.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.config.section.ConfigNode;
import io.pgbaton.notifier.config.section.SecretReader;
import io.pgbaton.notifier.config.section.YamlText;
import io.pgbaton.notifier.contract.ContractServer;
import io.pgbaton.notifier.contract.ContractServer.Reply;
import io.pgbaton.notifier.contract.ContractServer.Request;
import io.pgbaton.notifier.contract.JsonShape;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.receiver.NotificationReceiver;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests the templates from docs/monitoring/notifications.md against the Grafana OnCall and ntfy APIs.
class TemplatedPostTest {

    private static final JsonShape ON_CALL = JsonShape.fields()
            .with("alert_uid", JsonShape.text(1_000))
            .with("title", JsonShape.text(1_000))
            .with("state", JsonShape.oneOf("alerting", "ok"))
            .optional("link_to_upstream_details", JsonShape.matching("https?://.*"))
            .optional("image_url", JsonShape.text(1_000))
            .with("message", JsonShape.text(10_000));
    private static final JsonShape NTFY = JsonShape.fields()
            .with("topic", JsonShape.matching("[-_A-Za-z0-9]{1,64}"))
            .with("title", JsonShape.text(1_000))
            .with("message", JsonShape.text(10_000))
            .optional("priority", JsonShape.number(1, 5))
            .optional("click", JsonShape.text(1_000));

    private final ContractServer server = new ContractServer(TemplatedPostTest::validate);

    private static Reply validate(Request request) {
        return switch (request.path()) {
            case "/integrations/v1/formatted_webhook/x/" ->
                Reply.unless(request.problems(ON_CALL), 400, new Reply(200, "Ok."));
            case "/" ->
                request.header("authorization").equals("Bearer tk_secret")
                        ? Reply.unless(request.problems(NTFY), 400, new Reply(200, "{}"))
                        : new Reply(403, "forbidden");
            default -> new Reply(200, "");
        };
    }

    @AfterEach
    void close() {
        server.close();
    }

    private NotificationReceiver read(String path, String rest) throws Exception {
        JsonNode to =
                YamlText.tree("", "post: " + server.address(path).url() + "\nname: x\nallow-private: true\n" + rest);
        SecretReader secrets = new SecretReader(name -> "NTFY_TOKEN".equals(name) ? "tk_secret" : null);
        return new TemplatedPostReader(secrets)
                .read(new ConfigNode(Path.of("s.yaml"), "to", to))
                .getFirst();
    }

    @Test
    void deliversEveryEventTypeToGrafanaOnCall() throws Exception {
        NotificationReceiver onCall = read("/integrations/v1/formatted_webhook/x/", """
                json:
                  alert_uid: ${incident}
                  title: ${title}
                  state: ${state}
                  link_to_upstream_details: ${link}
                  message: ${details}
                """);

        assertThat(Events.all())
                .allSatisfy(event -> assertThat(ContractServer.deliver(onCall, event))
                        .isEqualTo(new AttemptOutcome.Delivered("HTTP 200")));
        ContractServer.deliver(onCall, Events.of(EventKind.FAILOVER_STARTED, "orders", "primary n1 is lost"));
        assertThat(server.last().json().path("state").asText()).isEqualTo("alerting");
        ContractServer.deliver(onCall, Events.failover("orders"));
        assertThat(server.last().json().path("state").asText()).isEqualTo("ok");
    }

    @Test
    void deliversEveryEventTypeToNtfyWithoutExposingToken() throws Exception {
        NotificationReceiver ntfy = read("/", """
                headers: {Authorization: "Bearer ${env:NTFY_TOKEN}"}
                json: {topic: postgres, title: "${title}", message: "${details}", priority: "${priority}", click: "${link}"}
                """);

        assertThat(Events.all())
                .allSatisfy(event -> assertThat(ContractServer.deliver(ntfy, event))
                        .isEqualTo(new AttemptOutcome.Delivered("HTTP 200")));
        assertThat(ntfy.toString()).doesNotContain("tk_secret");
    }

    @Test
    void expandsEventDataInTextBody() throws Exception {
        ContractServer.deliver(
                read("/text", "text: \"${cluster} at ${data.lsn}${data.none}\""), Events.failover("orders"));

        assertThat(server.last().body()).isEqualTo("orders at 0/5000060");
    }

    @Test
    void rejectsUnknownPlaceholderAndMissingBody() {
        assertThatThrownBy(() -> read("/", "json: {title: \"${titel}\"}"))
                .hasMessageContaining(
                        "to.json.title: ${titel} is not a valid placeholder; valid placeholders are title,");
        assertThatThrownBy(() -> read("/", "headers: {A: b}"))
                .hasMessageContaining("a post receiver requires exactly one of json and text");
    }
}
