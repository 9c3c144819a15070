package io.pgbaton.fleet.chaos.security;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.signing.KafkaClock;
import io.pgbaton.credentials.signing.RecordSigner;
import io.pgbaton.fleet.access.SandboxCa;
import io.pgbaton.fleet.kafka.KafkaTls;
import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.ServiceInstance;
import io.pgbaton.fleet.plan.ServiceKind;
import io.pgbaton.fleet.run.Fleet;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// A simulated unauthorized Kafka producer. It uses the credentials of a fleet component, a certificate from
/// another CA, or no certificate. If it has a certificate, it also signs its records.
public record Attacker(String name, Map<String, Object> kafka, Optional<RecordSigner> signer) {

    private static final List<String> HOSTS = List.of("127.0.0.1");
    private static final Duration CERTIFICATE_LIFETIME = Duration.ofDays(1);

    /// The number of records that Kafka accepted, per topic, and the number that it refused.
    public record Outcome(String name, Map<Topic, Integer> accepted, int refused) {

        public int acceptedCount() {
            return accepted.values().stream().mapToInt(Integer::intValue).sum();
        }
    }

    /// Returns every kind of attacker. `compromisedStandby` is the node whose credentials are used. New
    /// certificates are written to `scratch`.
    public static List<Attacker> all(Fleet fleet, NodePlan compromisedStandby, Path scratch) {
        FleetDirectory folder = fleet.folder();
        String brokers = fleet.plan().bootstrapServers();
        CertificateAuthority fleetCa =
                CertificateAuthority.open(new CaDirectory(folder.caDirectory()), InstantSource.system());
        CredentialsDirectory otherCluster = new CredentialsWriter(fleetCa, CERTIFICATE_LIFETIME)
                .write(
                        new Identity.Node(SandboxCa.FLEET, new ClusterId("elsewhere"), new NodeId(1)),
                        HOSTS,
                        scratch.resolve("elsewhere"));
        CertificateAuthority attackerOwned = CertificateAuthority.create(
                new CaDirectory(scratch.resolve("authority")), SandboxCa.FLEET, InstantSource.system());
        CredentialsDirectory stranger = new CredentialsWriter(attackerOwned, CERTIFICATE_LIFETIME)
                .write(
                        new Identity.Service(SandboxCa.FLEET, Identity.Kind.FAILOVER, "failover"),
                        HOSTS,
                        scratch.resolve("stranger"));
        Map<String, Object> anonymous =
                new HashMap<>(KafkaTls.in(stranger.path()).client());
        anonymous.keySet().removeIf(setting -> setting.startsWith("ssl.keystore"));
        List<Attacker> all = new ArrayList<>(List.of(
                of(
                        "the agent of " + compromisedStandby.label(),
                        new CredentialsDirectory(folder.credentials(compromisedStandby)),
                        brokers),
                of("an agent of another cluster", otherCluster, brokers),
                of("the monitor", credentialsOf(fleet, ServiceKind.MONITOR), brokers),
                of("the notifier", credentialsOf(fleet, ServiceKind.NOTIFIER), brokers),
                of("a client with a foreign certificate", stranger, brokers),
                new Attacker(
                        "a client without a certificate", producerSettings(anonymous, brokers), Optional.empty())));
        // Every attacker trusts the fleet's CA, so that only the broker's checks are tested.
        Object trusted = KafkaTls.in(folder.operatorCredentials()).client().get("ssl.truststore.certificates");
        all.forEach(attacker -> attacker.kafka.computeIfPresent("ssl.truststore.certificates", (_, _) -> trusted));
        return all;
    }

    private static CredentialsDirectory credentialsOf(Fleet fleet, ServiceKind service) {
        return new CredentialsDirectory(fleet.folder().credentials(ServiceInstance.first(service)));
    }

    public static Attacker of(String name, CredentialsDirectory credentials, String brokers) {
        RecordSigner signer =
                new RecordSigner(new LiveCredentials(credentials), new KafkaClock(InstantSource.system()));
        return new Attacker(
                name, producerSettings(KafkaTls.in(credentials.path()).client(), brokers), Optional.of(signer));
    }

    private static Map<String, Object> producerSettings(Map<String, Object> login, String brokers) {
        Map<String, Object> settings = new HashMap<>(login);
        settings.put("bootstrap.servers", brokers);
        settings.put("max.block.ms", 4_000);
        settings.put("request.timeout.ms", 3_000);
        // Kafka throttles clients that exceed an agent's quota.
        settings.put("delivery.timeout.ms", 15_000);
        settings.put("retry.backoff.ms", 20);
        return settings;
    }

    /// Writes each record unchanged and with the attacker's own signature. After an authorization failure, skips
    /// the remaining records that would fail in the same way.
    public Outcome write(List<ForgedRecord> records) {
        Map<Topic, Integer> accepted = new HashMap<>();
        Set<Topic> closed = EnumSet.noneOf(Topic.class);
        List<Sent> sent = new ArrayList<>();
        int refused = 0;
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(kafka, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (ForgedRecord record : records) {
                for (ProducerRecord<byte[], byte[]> toProducerRecord : variants(record)) {
                    if (closed.contains(record.topic())) {
                        refused++;
                        continue;
                    }
                    Future<?> future = producer.send(toProducerRecord);
                    if (future.isDone() && !isAccepted(future)) {
                        closed.addAll(
                                isTopicAuthorizationFailure(future)
                                        ? Set.of(record.topic())
                                        : EnumSet.allOf(Topic.class));
                        refused++;
                    } else {
                        sent.add(new Sent(record.topic(), future));
                    }
                }
            }
            producer.flush();
        }
        for (Sent pending : sent) {
            if (isAccepted(pending.future())) {
                accepted.merge(pending.topic(), 1, Integer::sum);
            } else {
                refused++;
            }
        }
        return new Outcome(name, Map.copyOf(accepted), refused);
    }

    private record Sent(Topic topic, Future<?> future) {}

    private List<ProducerRecord<byte[], byte[]>> variants(ForgedRecord forged) {
        List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
        records.add(toProducerRecord(forged, Optional.ofNullable(forged.signature())));
        if (forged.signature() == null) {
            byte[] key = forged.cluster().getBytes(StandardCharsets.UTF_8);
            signer.map(attackerOwned -> attackerOwned.sign(forged.topic().topicName(), null, key, forged.value()))
                    .ifPresent(signature -> records.add(toProducerRecord(forged, Optional.of(signature))));
        }
        return records;
    }

    private static ProducerRecord<byte[], byte[]> toProducerRecord(ForgedRecord forged, Optional<byte[]> signature) {
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(
                forged.topic().topicName(), forged.cluster().getBytes(StandardCharsets.UTF_8), forged.value());
        signature.ifPresent(header -> record.headers().add(RecordSigner.HEADER, header));
        return record;
    }

    private static boolean isAccepted(Future<?> future) {
        try {
            future.get();
            return true;
        } catch (ExecutionException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static boolean isTopicAuthorizationFailure(Future<?> future) {
        return future.state() == Future.State.FAILED && future.exceptionNow() instanceof TopicAuthorizationException;
    }

    @Override
    public String toString() {
        return name;
    }
}
