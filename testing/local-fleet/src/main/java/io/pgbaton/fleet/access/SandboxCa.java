package io.pgbaton.fleet.access;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.authority.TokenIssuer;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.AccessRole;
import io.pgbaton.credentials.Grant;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.PrivateFile;
import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.ServiceInstance;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;

/// Creates the CA of a new fleet and issues certificates and keys for every component, as `pgbaton security init`
/// and `pgbaton node enrol` do on real hosts.
public final class SandboxCa {

    /// The fleet name in the certificates.
    public static final String FLEET = "sandbox";
    /// The administrator's Kafka principal name ([io.pgbaton.authority.kafka.KafkaAcls]).
    public static final String ADMINISTRATOR = "admin";

    private final FleetDirectory folder;
    private final CertificateAuthority authority;
    private final CredentialsWriter credentials;

    private SandboxCa(FleetDirectory folder, CertificateAuthority authority) {
        this.folder = folder;
        this.authority = authority;
        this.credentials = new CredentialsWriter(authority, CredentialsWriter.DEFAULT_VALIDITY);
    }

    public static void create(FleetPlan plan, FleetDirectory folder) {
        CertificateAuthority authority =
                CertificateAuthority.create(new CaDirectory(folder.caDirectory()), FLEET, InstantSource.system());
        try {
            new SandboxCa(folder, authority).issueAll(plan);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write the fleet's certificates to " + folder.security(), e);
        }
    }

    private void issueAll(FleetPlan plan) throws IOException {
        // The URL at which agents and services renew their certificates.
        Files.writeString(
                folder.caDirectory().resolve("issuer"),
                plan.failovers().getFirst().url(plan) + "\n");
        for (int broker = 1; broker <= plan.brokers(); broker++) {
            server(folder.broker(broker), plan.addresses().broker(broker));
        }
        linkCredentials(
                folder.history(), server(folder.history(), plan.history().host()));
        for (ServiceInstance service : plan.instances()) {
            Identity.Kind kind = Identity.Kind.valueOf(service.service().name());
            create(
                    new Identity.Service(FLEET, kind, service.identity()),
                    service.host(plan),
                    folder.credentials(service));
        }
        for (NodePlan node : plan.members()) {
            Identity identity = new Identity.Node(FLEET, new ClusterId(node.cluster()), new NodeId(node.number()));
            linkCredentials(folder.node(node), create(identity, node.host(), folder.credentials(node)));
        }
        create(new Identity.Person(FLEET, ADMINISTRATOR, "admin", "*"), "localhost", folder.operatorCredentials());
        writeToken();
    }

    /// Replaces the administrator's token, which is invalid once the CA that signed it is retired.
    public static void renewToken(FleetDirectory folder) {
        try {
            new SandboxCa(
                            folder,
                            CertificateAuthority.open(new CaDirectory(folder.caDirectory()), InstantSource.system()))
                    .writeToken();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write " + folder.token(), e);
        }
    }

    private void writeToken() throws IOException {
        PrivateFile.write(
                folder.token(),
                new TokenIssuer(authority)
                        .issue(ADMINISTRATOR, Grant.everywhere(AccessRole.ADMIN), CredentialsWriter.DEFAULT_VALIDITY)
                        .text()
                        .getBytes(StandardCharsets.US_ASCII));
    }

    private Path server(Path home, String host) {
        String name = home.getFileName().toString();
        return create(new Identity.Server(FLEET, name), host, folder.serverCredentials(home));
    }

    private Path create(Identity identity, String host, Path path) {
        List<String> hosts =
                Stream.of(host, "127.0.0.1", "localhost").distinct().toList();
        return credentials.write(identity, hosts, path).path();
    }

    /// Links the credentials next to the data directory, so that the same relative path works on every clone.
    private static void linkCredentials(Path home, Path credentials) throws IOException {
        TestDirectories.create(home);
        Files.createSymbolicLink(home.resolve("credentials"), home.relativize(credentials));
    }
}
