package io.pgbaton.kafka.check;

import io.pgbaton.kafka.BusAddress;
import io.pgbaton.kafka.BusProblem;
import io.pgbaton.kafka.ClientSettings;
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
public final class BusCheck {

    private static final int CONNECT_MILLIS = 1_000;
    private static final int ANSWER_MILLIS = 2_000;

    private final BusAddress bus;
    private final String prefix;

    /// `prefix` precedes Kafka's setting names in the configuration file.
    public BusCheck(BusAddress bus, String prefix) {
        this.bus = bus;
        this.prefix = prefix;
    }

    /// Returns a one-line error, or empty if Kafka responds and allows the `needed` operations on each topic.
    /// Topics that do not exist yet are skipped.
    public Optional<String> problem(Map<String, Set<AclOperation>> needed) throws InterruptedException {
        Optional<String> foreign = PlainPortCheck.problem(bus, prefix);
        return foreign.isPresent()
                ? foreign.map(why -> "Kafka at " + bus.bootstrapServers() + ": " + why)
                : problem(needed, true);
    }

    private Optional<String> problem(Map<String, Set<AclOperation>> needed, boolean first) throws InterruptedException {
        try (Admin admin = Admin.create(ClientSettings.admin(bus, "pgbaton-check"))) {
            String _ = admin.describeCluster().clusterId().get();
            Map<String, KafkaFuture<TopicDescription>> topics = admin.describeTopics(
                            needed.keySet(), new DescribeTopicsOptions().includeAuthorizedOperations(true))
                    .topicNameValues();
            for (Map.Entry<String, Set<AclOperation>> each : new TreeMap<>(needed).entrySet()) {
                Set<AclOperation> missing = EnumSet.copyOf(each.getValue());
                missing.removeAll(allowed(topics.get(each.getKey()), each.getValue()));
                if (!missing.isEmpty()) {
                    return Optional.of("Kafka at " + bus.bootstrapServers() + " authenticated this client but does not authorize "
                            + missing + " on topic " + each.getKey() + ": see docs/installation/kafka.md for the required ACLs");
                }
            }
            return Optional.empty();
        } catch (ExecutionException | KafkaException e) {
            boolean silent = BusProblem.find(e, TimeoutException.class).isPresent();
            Optional<String> why = silent ? whySilent() : Optional.of(BusProblem.of(e));
            if (why.isEmpty() && first) {
                return problem(needed, false);
            }
            return Optional.of("Kafka at " + bus.bootstrapServers() + ": "
                    + why.orElse("the port accepts connections but does not respond: check that " + prefix
                            + "security.protocol matches the listener"));
        }
    }

    private static Set<AclOperation> allowed(@Nullable KafkaFuture<TopicDescription> asked, Set<AclOperation> needed)
            throws ExecutionException, InterruptedException {
        try {
            Set<AclOperation> found = asked == null ? null : asked.get().authorizedOperations();
            return found == null ? needed : found;
        } catch (ExecutionException e) {
            if (BusProblem.find(e, TopicAuthorizationException.class).isPresent()) {
                return Set.of();
            }
            if (BusProblem.find(e, UnknownTopicOrPartitionException.class).isPresent()) {
                return needed;
            }
            throw e;
        }
    }

    /// Looks for the cause of a timeout. A broker closes the connection without a response if the client uses the
    /// wrong protocol. Returns empty if the port appears to be correct.
    private Optional<String> whySilent() {
        Optional<InetSocketAddress> open = Stream.of(bus.bootstrapServers().split(",", -1))
                .map(BusCheck::addressOf)
                .filter(BusCheck::connects)
                .findFirst();
        if (open.isEmpty()) {
            return Optional.of("cannot connect to any bootstrap server");
        }
        if (bus.security().isEncrypted() && !speaksTls(open.get())) {
            return Optional.of("the port does not use TLS, but " + prefix + "security.protocol requires it");
        }
        if (!bus.security().isEncrypted() && speaksTls(open.get())) {
            // the broker closed the connection without a TLS alert
            return Optional.of(PlainPortCheck.asksForTls(prefix));
        }
        return Optional.empty();
    }

    static InetSocketAddress addressOf(String place) {
        int colon = place.lastIndexOf(':');
        String host = place.substring(0, colon).strip();
        return new InetSocketAddress(
                host.startsWith("[") ? host.substring(1, host.length() - 1) : host,
                Integer.parseInt(place.substring(colon + 1).strip()));
    }

    private static boolean connects(InetSocketAddress place) {
        try (Socket socket = new Socket()) {
            socket.connect(place, CONNECT_MILLIS);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// Whether the port uses TLS, even with a certificate that this JVM does not trust.
    private static boolean speaksTls(InetSocketAddress place) {
        SSLSocketFactory sockets = (SSLSocketFactory) SSLSocketFactory.getDefault();
        try (Socket plain = new Socket()) {
            plain.connect(place, CONNECT_MILLIS);
            plain.setSoTimeout(ANSWER_MILLIS);
            try (SSLSocket socket =
                    (SSLSocket) sockets.createSocket(plain, place.getHostString(), place.getPort(), true)) {
                socket.startHandshake();
                return true;
            }
        } catch (IOException e) {
            return BusProblem.find(e, GeneralSecurityException.class).isPresent();
        }
    }
}
