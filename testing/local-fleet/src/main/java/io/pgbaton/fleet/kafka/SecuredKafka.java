package io.pgbaton.fleet.kafka;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.TestDirectories;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;

/// A broker with a second port that requires TLS and SASL authentication and enforces ACLs. Its first port is
/// unrestricted.
public final class SecuredKafka implements AutoCloseable {

    public static final String PASSWORD = "correct horse";

    private static final String KEYSTORE_PASSWORD = "keystore";

    private final KafkaBroker broker;
    private final int port;
    private final Path certificate;

    private SecuredKafka(KafkaBroker broker, int port, Path certificate) {
        this.broker = broker;
        this.port = port;
        this.certificate = certificate;
    }

    /// Starts a broker with accounts for `users`, all with the same [#PASSWORD].
    public static SecuredKafka startIn(Path directory, String... users) {
        Path keys = TestDirectories.create(directory.resolve("keys"));
        Path keystore = keys.resolve("broker.p12");
        Path certificate = keys.resolve("broker.pem");
        keytool("-genkeypair -alias broker -keyalg RSA -validity 2 -dname CN=broker -ext SAN=ip:127.0.0.1", keystore);
        keytool("-exportcert -rfc -alias broker -file " + certificate, keystore);
        int port = FreePort.next();
        BrokerSettings plain = BrokerSettings.single(directory.resolve("broker"), FreePort.next(), FreePort.next());
        KafkaBroker broker = new KafkaBroker(new BrokerSettings(
                plain.directory(), plain.self(), plain.all(), overrides(plain.self(), port, keystore, users)));
        broker.start();
        return new SecuredKafka(broker, port, certificate);
    }

    private static Map<String, String> overrides(
            BrokerSettings.Address self, int port, Path keystore, String... users) {
        String ports = "CLIENT://127.0.0.1:" + self.port() + ",SECURED://127.0.0.1:" + port;
        StringBuilder logins = new StringBuilder("org.apache.kafka.common.security.plain.PlainLoginModule required");
        Stream.of(users)
                .forEach(user -> logins.append(" user_")
                        .append(user)
                        .append("=\"")
                        .append(PASSWORD)
                        .append('"'));
        return Map.of(
                "listeners",
                ports + ",CONTROLLER://127.0.0.1:" + self.controllerPort(),
                "advertised.listeners",
                ports,
                "listener.security.protocol.map",
                "CLIENT:PLAINTEXT,SECURED:SASL_SSL,CONTROLLER:PLAINTEXT",
                "sasl.enabled.mechanisms",
                "PLAIN",
                "listener.name.secured.plain.sasl.jaas.config",
                logins.append(';').toString(),
                "ssl.keystore.type",
                "PKCS12",
                "ssl.keystore.location",
                keystore.toString(),
                "ssl.keystore.password",
                KEYSTORE_PASSWORD,
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users",
                "User:ANONYMOUS");
    }

    private static void keytool(String arguments, Path keystore) {
        ExternalCommand.run(
                Duration.ofSeconds(60),
                Stream.of(
                                Stream.of(Path.of(System.getProperty("java.home"), "bin", "keytool")
                                        .toString()),
                                Stream.of(arguments.split(" ")),
                                Stream.of("-storetype", "PKCS12", "-keystore", keystore.toString()),
                                Stream.of("-storepass", KEYSTORE_PASSWORD))
                        .flatMap(part -> part)
                        .toList());
    }

    public KafkaBroker broker() {
        return broker;
    }

    /// Returns the address of the secured port.
    public String bootstrapServers() {
        return "127.0.0.1:" + port;
    }

    /// Returns the Kafka client settings for authenticating as `user`.
    public Map<String, String> login(String user, String password) {
        return Map.of(
                "security.protocol", "SASL_SSL",
                "sasl.mechanism", "PLAIN",
                "sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"" + user
                                + "\" password=\"" + password + "\";",
                "ssl.truststore.type", "PEM",
                "ssl.truststore.location", certificate.toString());
    }

    /// Grants `operations` on a resource. A `name` that ends in `*` is a prefix pattern.
    public void grant(String user, ResourceType type, String name, AclOperation... operations) {
        boolean all = name.endsWith("*");
        ResourcePattern pattern = new ResourcePattern(
                type,
                all ? name.substring(0, name.length() - 1) : name,
                all ? PatternType.PREFIXED : PatternType.LITERAL);
        List<AclBinding> bindings = Stream.of(operations)
                .map(operation -> new AclBinding(
                        pattern, new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW)))
                .toList();
        try (Admin admin =
                Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, (Object) broker.bootstrapServers()))) {
            admin.createAcls(bindings).all().get();
        } catch (ExecutionException e) {
            throw new FleetException("Cannot grant " + bindings + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FleetException("Interrupted while creating ACLs", e);
        }
    }

    /// Deletes all ACLs of `user`. This also affects open connections.
    public void revoke(String user) throws ExecutionException, InterruptedException {
        AclBindingFilter all = new AclBindingFilter(
                ResourcePatternFilter.ANY,
                new AccessControlEntryFilter("User:" + user, null, AclOperation.ANY, AclPermissionType.ANY));
        try (Admin admin =
                Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, (Object) broker.bootstrapServers()))) {
            admin.deleteAcls(List.of(all)).all().get();
        }
    }

    @Override
    public void close() {
        broker.close();
    }
}
