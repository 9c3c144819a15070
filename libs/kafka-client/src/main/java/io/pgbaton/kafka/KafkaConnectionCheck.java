package io.pgbaton.kafka;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/// Checks within ten seconds that this component can connect and authenticate to Kafka. It retries once if the port
/// is correct but the broker is slow.
public final class KafkaConnectionCheck {

    private static final int CONNECT_TIMEOUT_MILLIS = 1_000;
    private static final int READ_TIMEOUT_MILLIS = 2_000;

    private final KafkaEndpoint kafka;
    private final String prefix;

    /// `prefix` precedes Kafka's setting names in the configuration file.
    public KafkaConnectionCheck(KafkaEndpoint kafka, String prefix) {
        this.kafka = kafka;
        this.prefix = prefix;
    }

    /// Returns a one-line error, or empty if Kafka responds and allows the `needed` operations on each topic.
    /// Topics that do not exist yet are skipped.
    public Optional<String> problem(Map<String, Set<AclOperation>> needed) throws InterruptedException {
        Optional<String> portProblem = PlaintextPortCheck.problem(kafka, prefix);
        return portProblem.isPresent()
                ? portProblem.map(reason -> "Kafka at " + kafka.bootstrapServers() + ": " + reason)
                : problem(needed, true);
    }

    private Optional<String> problem(Map<String, Set<AclOperation>> needed, boolean firstAttempt)
            throws InterruptedException {
        try (Admin admin = Admin.create(ClientSettings.admin(kafka, "pgbaton-check"))) {
            String _ = admin.describeCluster().clusterId().get();
            Map<String, KafkaFuture<TopicDescription>> topics = admin.describeTopics(
                            needed.keySet(), new DescribeTopicsOptions().includeAuthorizedOperations(true))
                    .topicNameValues();
            for (Map.Entry<String, Set<AclOperation>> entry : new TreeMap<>(needed).entrySet()) {
                Set<AclOperation> missing = EnumSet.copyOf(entry.getValue());
                missing.removeAll(allowed(topics.get(entry.getKey()), entry.getValue()));
                if (!missing.isEmpty()) {
                    return Optional.of("Kafka at " + kafka.bootstrapServers()
                            + " authenticated this client but does not authorize " + missing + " on topic "
                            + entry.getKey() + ": see docs/installation/kafka.md for the required ACLs");
                }
            }
            return Optional.empty();
        } catch (ExecutionException | KafkaException e) {
            boolean timedOut = KafkaErrors.find(e, TimeoutException.class).isPresent();
            Optional<String> reason = timedOut ? diagnoseTimeout() : Optional.of(KafkaErrors.describe(e));
            if (reason.isEmpty() && firstAttempt) {
                return problem(needed, false);
            }
            return Optional.of("Kafka at " + kafka.bootstrapServers() + ": "
                    + reason.orElse("the port accepts connections but does not respond: check that " + prefix
                            + "security.protocol matches the listener"));
        }
    }

    private static Set<AclOperation> allowed(
            @Nullable KafkaFuture<TopicDescription> description, Set<AclOperation> needed)
            throws ExecutionException, InterruptedException {
        try {
            Set<AclOperation> found =
                    description == null ? null : description.get().authorizedOperations();
            return found == null ? needed : found;
        } catch (ExecutionException e) {
            if (KafkaErrors.find(e, TopicAuthorizationException.class).isPresent()) {
                return Set.of();
            }
            if (KafkaErrors.find(e, UnknownTopicOrPartitionException.class).isPresent()) {
                return needed;
            }
            throw e;
        }
    }

    /// Looks for the cause of a timeout. A broker closes the connection without a response if the client uses the
    /// wrong protocol. Returns empty if the port appears to be correct.
    private Optional<String> diagnoseTimeout() {
        Optional<InetSocketAddress> open = Stream.of(kafka.bootstrapServers().split(",", -1))
                .map(KafkaConnectionCheck::addressOf)
                .filter(KafkaConnectionCheck::connects)
                .findFirst();
        if (open.isEmpty()) {
            return Optional.of("cannot connect to any bootstrap server");
        }
        if (kafka.security().isEncrypted() && !usesTls(open.get())) {
            return Optional.of("the port does not use TLS, but " + prefix + "security.protocol requires it");
        }
        if (!kafka.security().isEncrypted() && usesTls(open.get())) {
            // the broker closed the connection without a TLS alert
            return Optional.of(PlaintextPortCheck.tlsRequiredMessage(prefix));
        }
        return Optional.empty();
    }

    static InetSocketAddress addressOf(String server) {
        int colon = server.lastIndexOf(':');
        String host = server.substring(0, colon).strip();
        return new InetSocketAddress(
                host.startsWith("[") ? host.substring(1, host.length() - 1) : host,
                Integer.parseInt(server.substring(colon + 1).strip()));
    }

    private static boolean connects(InetSocketAddress server) {
        try (Socket socket = new Socket()) {
            socket.connect(server, CONNECT_TIMEOUT_MILLIS);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// Whether the port uses TLS, even with a certificate that this JVM does not trust.
    private static boolean usesTls(InetSocketAddress server) {
        SSLSocketFactory sockets = (SSLSocketFactory) SSLSocketFactory.getDefault();
        try (Socket plain = new Socket()) {
            plain.connect(server, CONNECT_TIMEOUT_MILLIS);
            plain.setSoTimeout(READ_TIMEOUT_MILLIS);
            try (SSLSocket socket =
                    (SSLSocket) sockets.createSocket(plain, server.getHostString(), server.getPort(), true)) {
                socket.startHandshake();
                return true;
            }
        } catch (IOException e) {
            return KafkaErrors.find(e, GeneralSecurityException.class).isPresent();
        }
    }
}
