package io.pgbaton.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.service.SecurityConfig.Choice;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateGaugesTest {

    private static final Identity MONITOR = new Identity.Service("prod", Identity.Kind.MONITOR, "s1");
    private static final Identity BROKER = new Identity.Server("prod", "kafka-1");

    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final Path directory;
    private final CertificateAuthority authority;
    private Instant issuedAt = Instant.now().minus(Duration.ofDays(200));

    CertificateGaugesTest(@TempDir Path directory) {
        this.directory = directory;
        this.authority = CertificateAuthority.create(new CaDirectory(directory.resolve("ca")), "prod", () -> issuedAt);
    }

    /// Issues a certificate that is valid for 100 days.
    private CredentialsDirectory issue(Identity identity, String name, int daysAgo) {
        issuedAt = Instant.now().minus(Duration.ofDays(daysAgo));
        return new CredentialsWriter(authority, Duration.ofDays(100))
                .write(identity, List.of("127.0.0.1"), directory.resolve(name));
    }

    private double remaining(String holder) {
        return registry.get("pgbaton.certificate.remaining.ratio")
                .tag("holder", holder)
                .gauge()
                .value();
    }

    @Test
    void reportsOwnCertificateAndTheOneThatTheBrokerPresents() throws IOException {
        AtomicLong nanos = new AtomicLong();
        LiveCredentials loaded = new LiveCredentials(issue(BROKER, "kafka", 95), nanos::get);
        ServiceCredentials service = new ServiceCredentials(
                new ServiceCredentialsTest.TestSecurityConfig(
                        Optional.of(issue(MONITOR, "monitor", 50).path()),
                        Optional.empty(),
                        "off",
                        false,
                        Choice.OFF,
                        Choice.OFF,
                        Map.of()),
                new SmallRyeConfigBuilder().build());
        CertificateGauges gauges;
        String broker;
        try (ServerSocket listener = loaded.context()
                .getServerSocketFactory()
                .createServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.1"))) {
            Thread.ofPlatform().daemon().start(() -> serve(listener));
            broker = "127.0.0.1:" + listener.getLocalPort();
            gauges = new CertificateGauges(service, broker, registry);
            assertThat(remaining(MONITOR.uri())).isBetween(0.49, 0.51);
            assertThat(remaining(broker)).isNaN();

            issue(BROKER, "kafka", 0);
            gauges.probe();
            assertThat(remaining(broker)).isBetween(0.04, 0.06);

            nanos.addAndGet(Duration.ofMinutes(1).toNanos());
            loaded.current();
            gauges.probe();
            assertThat(remaining(broker)).isBetween(0.99, 1.0);
        }
        gauges.probe();
        assertThat(remaining(broker)).isBetween(0.99, 1.0);
    }

    private static void serve(ServerSocket listener) {
        while (!listener.isClosed()) {
            try (Socket client = listener.accept()) {
                client.getInputStream().readAllBytes();
            } catch (IOException _) {
                // the client or the listener was closed
            }
        }
    }
}
