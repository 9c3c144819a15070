package io.pgbaton.service;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.renewal.RenewalSchedule;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Exports how long this service's certificate and those of its brokers remain valid. A broker's certificate
/// comes from a handshake, because a broker can keep presenting one whose file was renewed.
@ApplicationScoped
class CertificateGauges {

    private static final Logger LOG = LoggerFactory.getLogger(CertificateGauges.class);
    private static final int TIMEOUT_MILLIS = 5_000;

    private final Optional<LiveCredentials> credentials;
    private final List<String> brokers;
    private final Map<String, X509Certificate> presented = new ConcurrentHashMap<>();
    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("broker certificates").factory());

    CertificateGauges(
            ServiceCredentials service,
            @ConfigProperty(name = "pgbaton.bus", defaultValue = ServiceCredentials.DEFAULT_BOOTSTRAP_SERVERS)
                    String servers,
            MeterRegistry registry) {
        credentials = service.own();
        // with `pgbaton.kafka.…`, the brokers' certificates are from another CA
        brokers = credentials
                .filter(service.kafkaEndpoint(servers).security().settings()::containsValue)
                .map(_ -> Stream.of(servers.split(",", -1))
                        .map(String::strip)
                        .filter(broker -> !broker.isEmpty())
                        .toList())
                .orElse(List.of());
        credentials.ifPresent(own -> register(
                registry,
                own.current().identity().uri(),
                () -> Optional.of(own.current().tls().certificate())));
        brokers.forEach(broker -> register(registry, broker, () -> Optional.ofNullable(presented.get(broker))));
    }

    void start(@Observes StartupEvent event) {
        if (!brokers.isEmpty()) {
            var _ = executor.scheduleWithFixedDelay(
                    this::probe, 0, RenewalSchedule.POLL_INTERVAL.toSeconds(), TimeUnit.SECONDS);
        }
    }

    void stop(@Observes ShutdownEvent event) {
        executor.shutdownNow();
    }

    private static void register(
            MeterRegistry registry, String holder, Supplier<Optional<X509Certificate>> certificate) {
        Gauge.builder(
                        "pgbaton.certificate.remaining.ratio",
                        () -> certificate
                                .get()
                                .map(CertificateGauges::remaining)
                                .orElse(Double.NaN))
                .description("The part of a certificate's lifetime that remains; negative once it has expired")
                .tag("holder", holder)
                .register(registry);
    }

    private static double remaining(X509Certificate certificate) {
        long end = certificate.getNotAfter().toInstant().toEpochMilli();
        return (double) (end - System.currentTimeMillis())
                / (end - certificate.getNotBefore().toInstant().toEpochMilli());
    }

    /// An unreachable broker keeps its last certificate, so that an alert does not resolve when that expires.
    void probe() {
        for (String broker : brokers) {
            int colon = broker.lastIndexOf(':');
            try (SSLSocket socket = (SSLSocket)
                    credentials.orElseThrow().context().getSocketFactory().createSocket()) {
                socket.connect(
                        new InetSocketAddress(
                                broker.substring(0, colon), Integer.parseInt(broker.substring(colon + 1))),
                        TIMEOUT_MILLIS);
                socket.setSoTimeout(TIMEOUT_MILLIS);
                socket.startHandshake();
                presented.put(broker, (X509Certificate) socket.getSession().getPeerCertificates()[0]);
            } catch (IOException | RuntimeException e) {
                LOG.debug("Failed to read the certificate of Kafka at {}: {}", broker, e.toString());
            }
        }
    }
}
