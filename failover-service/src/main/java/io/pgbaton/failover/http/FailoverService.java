package io.pgbaton.failover.http;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.pgbaton.contracts.conf.Units;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.RequestStatus;
import io.pgbaton.credentials.NativeSignatures;
import io.pgbaton.failover.decide.FailoverPolicy;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.decide.state.SynchronousRules;
import io.pgbaton.failover.instance.FailoverThread;
import io.pgbaton.failover.kafka.KafkaSettings;
import io.pgbaton.failover.run.DecisionLoop;
import io.pgbaton.failover.run.DecisionWarmUp;
import io.pgbaton.failover.trace.TraceExporter;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.RecordSigning;
import io.pgbaton.service.ServiceCredentials;
import io.pgbaton.service.access.CommandLabels;
import io.pgbaton.service.settings.KnownSettings;
import io.pgbaton.service.settings.SettingsCheck;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.configuration.ConfigurationException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts and stops the decision thread with the application.
@ApplicationScoped
class FailoverService implements CommandLabels {

    private static final Logger LOG = LoggerFactory.getLogger(FailoverService.class);
    private static final String KAFKA = "pgbaton.kafka.";
    private static final int START_SECONDS = 3;
    private static final int SLOW_START_SECONDS = 60;
    private static final long SEND_SECONDS = 4;
    /// Enough rounds for the JIT to compile the frequently used code.
    private static final int WARM_UP_ROUNDS = 5;

    /// With more clusters, the warm-up is repeated. Otherwise the JIT specializes the code for healthy clusters,
    /// and must discard it in the first failover.
    private static final int LARGE_FLEET = 200;

    private static final Duration WARM_UP_INTERVAL = Duration.ofSeconds(10);

    private final KafkaEndpoint bus;
    private final FailoverThread thread;
    private final FailoverPolicy policy;
    private final FailoverRules rules;
    private final Optional<RecordSigning> records;
    private final Optional<TraceExporter> traces;

    FailoverService(FailoverConfig config, ServiceCredentials credentials, MeterRegistry registry) {
        this.records = credentials.records();
        this.rules = rulesOf(config.failover()).withLeaseGrace(config.failover().leaseGrace());
        this.policy = new FailoverPolicy(rules);
        this.bus = credentials.kafkaEndpoint(config.bus());
        this.traces = tracesOf(config.traces());
        RegistryMeters meters = new RegistryMeters(registry, event -> traces.ifPresent(export -> export.accept(event)));
        this.thread = new FailoverThread(
                new KafkaSettings(
                        bus, config.topics().partitions(), config.topics().replicationFactor()),
                rules,
                meters,
                new FailoverThread.Origin(
                        InstantSource.system(), UUID.randomUUID().toString()));
        meters.watch(thread);
    }

    private static Optional<TraceExporter> tracesOf(FailoverConfig.Traces config) {
        try {
            return config.endpoint()
                    .map(endpoint -> new TraceExporter(TraceExporter.Collector.of(endpoint, config.headers())));
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException("pgbaton.traces.endpoint: " + e.getMessage());
        }
    }

    private static FailoverRules rulesOf(FailoverConfig.Failover config) {
        return new FailoverRules(
                config.lease(),
                config.drift(),
                new FailoverRules.Timeouts(
                        config.electionTimeout(),
                        config.promotionTimeout(),
                        config.switchoverTimeout(),
                        config.tailRescueTimeout()),
                bytes("pgbaton.failover.maximum-lag", config.maximumLag()),
                new FailoverRules.Options(
                        config.minimumFailoverInterval(),
                        config.failoverWhenPrimaryGone(),
                        config.onServerCrash(),
                        synchronousRulesOf(config),
                        new FailoverRules.SwitchoverLimits(
                                config.switchoverArchiveReady(),
                                config.switchoverOldestTransaction(),
                                bytes("pgbaton.failover.switchover-spare-wal", config.switchoverSpareWal()))));
    }

    private static SynchronousRules synchronousRulesOf(FailoverConfig.Failover config) {
        Map<ClusterId, SynchronousRules.Rule> overrides = new HashMap<>();
        config.clusters()
                .forEach((name, settings) -> overrides.put(
                        new ClusterId(name),
                        new SynchronousRules.Rule(
                                settings.synchronousMode().orElse(config.synchronousMode()),
                                settings.synchronousStandbys().orElse(config.synchronousStandbys()))));
        return new SynchronousRules(
                new SynchronousRules.Rule(config.synchronousMode(), config.synchronousStandbys()), overrides);
    }

    @Produces
    static KnownSettings knownSettings() {
        return new KnownSettings(List.of(FailoverConfig.class), List.of());
    }

    /// The constructor has validated the settings.
    void validate(@Observes SettingsCheck.Requested check) {
        warnings().forEach(LOG::warn);
    }

    void start(@Observes StartupEvent event) {
        warnings().forEach(LOG::warn);
        thread.start();
        Thread.ofPlatform().daemon().name("pgbaton-rehearsal").start(this::warmUp);
    }

    private void awaitReady(int seconds) throws InterruptedException {
        for (int waited = 0; waited < seconds * 10 && !thread.isReady(); waited++) {
            Thread.sleep(100);
        }
    }

    /// Waits for the startup to finish and pauses between rounds, so that real decisions take priority.
    private void warmUp() {
        RegistryMeters discardedMeters = new RegistryMeters(new SimpleMeterRegistry(), _ -> {});
        try {
            awaitReady(START_SECONDS);
            NativeSignatures.load();
            // a training run of pgbaton-aot has no Kafka, so it never becomes ready
            if (System.getenv("PGBATON_AOT_OUTPUT") == null) {
                awaitReady(SLOW_START_SECONDS);
            }
            for (int round = 0; round < WARM_UP_ROUNDS; round++) {
                DecisionWarmUp.simulate(rules, discardedMeters);
                records.ifPresent(RecordSigning::warmUp);
                Thread.sleep(50);
            }
            while (thread.isAlive()) {
                Thread.sleep(WARM_UP_INTERVAL);
                if (thread.fleet().map(DecisionLoop::size).orElse(0) > LARGE_FLEET) {
                    DecisionWarmUp.simulate(rules, discardedMeters);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.warn("Failed to warm up the decision code, so the first failover may be slower: {}", e.toString());
        }
    }

    void stop(@Observes ShutdownEvent event) {
        thread.close();
        traces.ifPresent(TraceExporter::close);
    }

    /// Returns one line for each insecure aspect of this service's configuration.
    List<String> warnings() {
        return Stream.concat(
                        bus.warning(KAFKA).stream(),
                        records.stream().flatMap(read -> read.violations().problems().stream()))
                .toList();
    }

    /// Returns no labels until the service has caught up, because the decision log also contains outdated ones.
    @Override
    public Map<String, String> labelsOf(ClusterId cluster) {
        return thread.fleet()
                .filter(_ -> thread.isCaughtUp())
                .flatMap(fleet -> fleet.stateOf(cluster))
                .map(state -> CommandLabels.in(state.view()))
                .orElse(Map.of());
    }

    /// Writes a request to Kafka, and responds with `body` or with an error.
    Response send(Request request, Function<RequestStatus, Object> body) {
        try {
            thread.sender().send(request).get(SEND_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return JsonResponses.error(
                    Response.Status.SERVICE_UNAVAILABLE,
                    "Timed out sending the request to Kafka. Try again with the same ID.");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return JsonResponses.error(
                    Response.Status.SERVICE_UNAVAILABLE, "The failover service is stopping. Try again.");
        }
        return JsonResponses.json(
                Response.Status.ACCEPTED, body.apply(thread.ledger().announced(request)));
    }

    FailoverThread thread() {
        return thread;
    }

    FailoverPolicy policy() {
        return policy;
    }

    private static long bytes(String setting, String text) {
        return Units.bytes(text)
                .orElseThrow(() -> new IllegalArgumentException(setting + " is \"" + text
                        + "\": use a number of bytes, or a number with KiB, MiB, GiB or TiB"));
    }
}
