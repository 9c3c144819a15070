package io.pgbaton.credentials;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/// The owner of a certificate, from its subject alternative name, such as `pgbaton://prod/node/orders/1`. `fleet`
/// is the name that was passed to `pgbaton security init`.
public sealed interface Identity {

    String fleet();

    /// Returns the URI in the certificate.
    String uri();

    /// Returns the certificate's common name, by which Kafka and PostgreSQL identify the client.
    String commonName();

    /// An agent and its PostgreSQL server.
    record Node(String fleet, ClusterId cluster, NodeId node) implements Identity {
        @Override
        public String uri() {
            return toUri(fleet, "node", cluster.name(), node.toString());
        }

        @Override
        public String commonName() {
            return "agent." + cluster + "." + node;
        }
    }

    /// A service instance. `name` distinguishes it from other instances.
    record Service(String fleet, Kind kind, String name) implements Identity {
        public Service {
            requireName(name);
        }

        @Override
        public String uri() {
            return toUri(fleet, "service", kind.word(), name);
        }

        @Override
        public String commonName() {
            return kind.word();
        }
    }

    /// A Kafka broker or the history database. A server may not sign records. Only brokers, whose names start with
    /// `kafka`, get a common name starting with `server.`, which makes them Kafka superusers.
    record Server(String fleet, String name) implements Identity {
        public Server {
            requireName(name);
        }

        @Override
        public String uri() {
            return toUri(fleet, "server", name);
        }

        @Override
        public String commonName() {
            return (name.startsWith("kafka") ? "server." : "host.") + name;
        }
    }

    /// A user with `role` on `clusters`, as defined by [io.pgbaton.credentials.Grant].
    record Person(String fleet, String name, String role, String clusters) implements Identity {
        public Person {
            requireName(name);
        }

        @Override
        public String uri() {
            return toUri(fleet, "person", name, role, clusters);
        }

        @Override
        public String commonName() {
            return name;
        }
    }

    /// The kinds of service.
    enum Kind {
        FAILOVER,
        MONITOR,
        NOTIFIER;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// The valid names. A name is used in URIs, certificates and file names.
    Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@-]{0,99}");

    private static void requireName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("invalid name \"" + name
                    + "\": use 1 to 100 characters from A-Z, a-z, 0-9, ., _, @ and -, starting with a"
                    + " letter or digit");
        }
    }

    private static String toUri(String... parts) {
        return "pgbaton://" + String.join("/", parts);
    }

    /// Returns empty if the URI is not a valid pgbaton identity.
    static Optional<Identity> parse(String uri) {
        if (!uri.startsWith("pgbaton://")) {
            return Optional.empty();
        }
        List<String> parts = List.of(uri.substring("pgbaton://".length()).split("/", -1));
        try {
            return Optional.ofNullable(read(parts));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static @org.jspecify.annotations.Nullable Identity read(List<String> parts) {
        if (parts.size() < 3 || !NAME.matcher(parts.getFirst()).matches()) {
            return null;
        }
        String fleet = parts.getFirst();
        return switch (parts.get(1) + parts.size()) {
            case "node4" -> new Node(fleet, new ClusterId(parts.get(2)), new NodeId(Integer.parseInt(parts.get(3))));
            case "service4" -> new Service(fleet, Kind.valueOf(parts.get(2).toUpperCase(Locale.ROOT)), parts.get(3));
            case "server3" -> new Server(fleet, parts.get(2));
            case "person5" -> new Person(fleet, parts.get(2), parts.get(3), parts.get(4));
            default -> null;
        };
    }

    /// Returns a certificate's identity, or empty if it has none or more than one.
    static Optional<Identity> of(X509Certificate certificate) {
        try {
            Collection<List<?>> names =
                    Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.<List<?>>of());
            List<Identity> found = names.stream()
                    .filter(name -> Integer.valueOf(6).equals(name.getFirst())) // uniformResourceIdentifier, RFC 5280
                    .flatMap(name -> parse(String.valueOf(name.get(1))).stream())
                    .toList();
            return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
        } catch (CertificateParsingException e) {
            return Optional.empty();
        }
    }
}
