package io.pgbaton.notifier.receiver.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.contract.ContractServer;
import io.pgbaton.notifier.contract.ContractServer.Reply;
import io.pgbaton.notifier.contract.ContractServer.Request;
import io.pgbaton.notifier.contract.JsonShape;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.EdECPrivateKey;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests against CloudEvents 1.0, its HTTP binding, and Standard Webhooks 1.0.
class WebhookTest {

    private static final String NEW = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
    private static final String OLD = "whsec_b2xkIG9sZCBvbGQgb2xkIG9sZCBvbGQgb2xk";

    private static final JsonShape CLOUD_EVENT = JsonShape.fields()
            .with("specversion", JsonShape.oneOf("1.0"))
            .with("id", JsonShape.text(100))
            .with("source", JsonShape.matching("/pgbaton/clusters/.*"))
            .with("type", JsonShape.matching("io\\.pgbaton\\.cluster\\..*\\.v1"))
            .optional("subject", JsonShape.text(100))
            .optional("time", JsonShape.time())
            .optional("datacontenttype", JsonShape.oneOf("application/json"))
            .optional("partitionkey", JsonShape.text(100))
            .optional("severitytext", JsonShape.text(20))
            .optional("data", (at, value) -> value.has("id") ? List.of() : List.of(at + " is not an event"));

    private final ContractServer server = new ContractServer(WebhookTest::validate);

    private static Reply validate(Request request) {
        return Reply.unless(problems(request), 400, new Reply(204, ""));
    }

    private static List<String> problems(Request request) {
        List<String> problems = new ArrayList<>();
        if (!request.header("webhook-id").matches("dlv_[0-9a-f]{32}")) {
            problems.add("webhook-id");
        }
        if (!request.header("webhook-timestamp").equals(Long.toString(ContractServer.NOW.getEpochSecond()))) {
            problems.add("webhook-timestamp");
        }
        switch (request.header("content-type")) {
            case "application/cloudevents+json; charset=utf-8" ->
                problems.addAll(CLOUD_EVENT.problems("event", request.json()));
            case "application/cloudevents-batch+json; charset=utf-8" ->
                problems.addAll(JsonShape.list(1, CLOUD_EVENT).problems("batch", request.json()));
            default -> {
                if (request.header("ce-id").isEmpty()) {
                    problems.addAll(JsonShape.fields()
                            .with("type", JsonShape.matching("[A-Za-z0-9_.]+"))
                            .with("timestamp", JsonShape.time())
                            .with("data", (_, _) -> List.of())
                            .problems("payload", request.json()));
                } else if (!request.header("ce-specversion").equals("1.0")
                        || !request.header("ce-source").matches("[!-~&&[^\"]]+")) {
                    problems.add("ce-specversion, ce-source");
                }
            }
        }
        return problems;
    }

    @AfterEach
    void close() {
        server.close();
    }

    private Webhook webhook(WebhookFormat payload, String... keys) {
        return new Webhook(
                "hook",
                server.address("/hook"),
                payload,
                List.of(keys).stream()
                        .map(key -> SigningKey.parse(key).orElseThrow())
                        .toList(),
                0);
    }

    /// Verifies the signature as the specification describes.
    private static boolean isSignedWith(Request request, String secret) {
        try {
            byte[] key = Base64.getDecoder().decode(secret.substring("whsec_".length()));
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            String expected = "v1," + Base64.getEncoder().encodeToString(mac.doFinal(signed(request)));
            return List.of(request.header("webhook-signature").split(" ", -1)).contains(expected);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] signed(Request request) {
        return (request.header("webhook-id") + "." + request.header("webhook-timestamp") + "." + request.body())
                .getBytes(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @EnumSource
    void deliversEveryEventTypeInEveryFormat(WebhookFormat payload) {
        Webhook webhook = webhook(payload, NEW);

        assertThat(Events.all())
                .allSatisfy(event -> assertThat(ContractServer.deliver(webhook, event))
                        .as(event.subject().kind())
                        .isEqualTo(new AttemptOutcome.Delivered("HTTP 204")));
        assertThat(server.requests()).allMatch(request -> isSignedWith(request, NEW));
    }

    @Test
    void sendsStructuredCloudEvent() throws Exception {
        ClusterEvent event = Events.failover("orders");
        ContractServer.deliver(webhook(WebhookFormat.STRUCTURED, NEW), event);

        JsonNode body = server.last().json();
        assertThat(body.get("type").asText()).isEqualTo("io.pgbaton.cluster.failover_promote.v1");
        assertThat(body.get("id").asText()).isEqualTo(event.id());
        assertThat(body.at("/data/outcome/details").asText()).startsWith("n2 is primary");
    }

    @Test
    void putsEnvelopeInHeadersInBinaryMode() throws Exception {
        ClusterEvent event = Events.failover("orders");
        ContractServer.deliver(webhook(WebhookFormat.BINARY, NEW), event);

        assertThat(server.last().header("ce-type")).isEqualTo("io.pgbaton.cluster.failover_promote.v1");
        assertThat(URLDecoder.decode(server.last().header("ce-subject"), StandardCharsets.UTF_8))
                .isEqualTo("orders");
        assertThat(server.last().json().path("id").asText()).isEqualTo(event.id());
    }

    @Test
    void signsWithOldAndNewSecretDuringRotation() throws Exception {
        ContractServer.deliver(webhook(WebhookFormat.STRUCTURED, NEW, OLD), Events.failover("orders"));

        assertThat(isSignedWith(server.last(), NEW)).isTrue();
        assertThat(isSignedWith(server.last(), OLD)).isTrue();
        assertThat(isSignedWith(server.last(), "whsec_YW5vdGhlciBhbm90aGVyIGFub3RoZXI="))
                .isFalse();
    }

    @Test
    void ed25519SignatureVerifiesWithPublicKey() throws Exception {
        KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        byte[] seed = ((EdECPrivateKey) pair.getPrivate()).getBytes().orElseThrow();
        String key = "whsk_" + Base64.getEncoder().encodeToString(seed);

        ContractServer.deliver(webhook(WebhookFormat.STRUCTURED, key, NEW), Events.failover("orders"));

        String header = server.last().header("webhook-signature");
        assertThat(header).startsWith("v1a,").contains(" v1,");
        Signature check = Signature.getInstance("Ed25519");
        check.initVerify(pair.getPublic());
        check.update(signed(server.last()));
        assertThat(check.verify(Base64.getDecoder().decode(header.substring(4, header.indexOf(' ')))))
                .isTrue();
    }

    /// Uses the test vector of the Standard Webhooks reference libraries.
    @Test
    void matchesReferenceSignature() {
        assertThat(SigningKey.signature(
                        List.of(SigningKey.parse(NEW).orElseThrow()),
                        "msg_p5jXN8AQM9LWM0D4loKWxJek",
                        1614265330,
                        "{\"test\": 2432232314}"))
                .isEqualTo("v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=");
    }

    @ParameterizedTest
    @CsvSource({"whsec_YWJj", "whsk_YWJj", "MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw", "whsec_***", "whsec_", "''"})
    void rejectsMalformedKeys(String text) {
        assertThat(SigningKey.parse(text)).isEmpty();
    }
}
