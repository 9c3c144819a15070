package io.pgbaton.notifier.httpclient;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.ReceivingHook;
import io.pgbaton.notifier.config.SubscriptionsFile;
import io.pgbaton.notifier.contract.ContractServer;
import io.pgbaton.notifier.receiver.HttpReceiver;
import io.pgbaton.notifier.receiver.NotificationReceiver;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompanyNetworkTest {

    private final AtomicInteger status = new AtomicInteger(202);
    private final ContractServer server = new ContractServer(_ -> new ContractServer.Reply(status.get(), ""));
    private final Map<String, String> environment =
            new HashMap<>(Map.of("KEY", "k".repeat(32), "HOOK", ReceivingHook.SECRET));

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        server.close();
    }

    private NotificationReceiver receiver(String entry) throws Exception {
        Path file = Files.writeString(
                directory.resolve("subscriptions.yaml"),
                "subscriptions: {name: all, to: {allow-private: true, "
                        + entry.replace("URL", server.address("").url().toString()) + "}}");
        return new SubscriptionsFile(file, environment::get)
                .read()
                .directory()
                .endpoints()
                .values()
                .iterator()
                .next();
    }

    private String deliver(String entry) throws Exception {
        return ContractServer.deliver(receiver(entry), Events.of(EventKind.SERVER_DOWN, "orders", "crashed"))
                .label();
    }

    @Test
    @Tag("notifier")
    void usesProxyOfEnvironmentOrReceiver() throws Exception {
        try (RunningProxy proxy = new RunningProxy(directory)) {
            environment.put("http_proxy", proxy.url());
            deliver("alertmanager: 'URL'");
            deliver("alertmanager: 'URL', proxy: none");
            environment.put("NO_PROXY", "127.0.0.0/8");
            deliver("alertmanager: 'URL'");
            deliver("alertmanager: 'URL', proxy: '${env:http_proxy}'");

            assertThat(server.requests())
                    .extracting(request -> request.header("via").contains("tinyproxy"))
                    .containsExactly(true, false, false, true);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "*, true",
        "example.com, true",
        ".EXAMPLE.com, true",
        "*.example.com, true",
        "'a, hook.example.com:443', true",
        "example.com:80, false",
        "ample.com, false",
        "'', false"
    })
    void matchesNoProxy(String list, boolean direct) {
        ProxyEnvironment proxies = ProxyEnvironment.of(Map.of("HTTPS_PROXY", "proxy:3128", "no_proxy", list)::get);

        assertThat(proxies.proxyFor(URI.create("https://hook.example.com/")).isEmpty())
                .isEqualTo(direct);
    }

    @Test
    void keepsHostNameWithUnderscore() throws Exception {
        HttpAddress address = ((HttpReceiver) receiver("alertmanager: 'http://alert_manager:9093'")).address();

        assertThat(address.host() + ":" + address.port()).isEqualTo("alert_manager:9093");
    }

    @ParameterizedTest
    @CsvSource({
        "opsgenie, /jsm/ops/integration/, /jsm/ops/integration/v2/alerts",
        "opsgenie, /jsm/ops/integration/v2/alerts, /jsm/ops/integration/v2/alerts",
        "pagerduty, /v2/enqueue, /v2/enqueue",
        "pagerduty, /a|b?tenant=1, /a%7Cb/v2/enqueue?tenant=1"
    })
    void keepsPathOfUrl(String type, String path, String requested) throws Exception {
        deliver(type + ": '${env:KEY}', url: 'URL" + path + "'");

        assertThat(server.last().path()).isEqualTo(requested);
    }

    @Test
    void authenticatesToAlertmanager() throws Exception {
        environment.put("KEY", "open sesame");
        deliver("alertmanager: 'URL', user: Aladdin, password: '${env:KEY}'");
        deliver("alertmanager: 'URL/am/api/v2/alerts', bearer-token: '${env:KEY}', headers: {X-Scope-OrgID: dba}");

        assertThat(server.requests())
                .extracting(request -> request.header("authorization"))
                .containsExactly("Basic QWxhZGRpbjpvcGVuIHNlc2FtZQ==", "Bearer open sesame");
        assertThat(server.last().header("x-scope-orgid")).isEqualTo("dba");
        assertThat(server.last().path()).isEqualTo("/am/api/v2/alerts");
    }

    @ParameterizedTest
    @CsvSource({"400, failed, refused", "401, failed, failed", "404, failed, failed", "410, gone, gone"})
    void retriesWhatAnIngressMayReturn(int code, String webhook, String other) throws Exception {
        status.set(code);

        assertThat(deliver("webhook: 'URL', secret: '${env:HOOK}'")).isEqualTo(webhook);
        assertThat(deliver("alertmanager: 'URL'")).isEqualTo(other);
    }

    @Test
    void closesOpsgenieAlertOfOneOffEvent() throws Exception {
        ContractServer.deliver(
                receiver("opsgenie: '${env:KEY}', url: 'URL'"),
                Events.of(EventKind.REQUEST_FAILED, "orders", "failed"));

        assertThat(server.requests())
                .extracting(ContractServer.Request::path)
                .containsExactly("/v2/alerts", "/v2/alerts/orders%2Frequest_failed%2F2/close?identifierType=alias");
    }
}
