package io.pgbaton.cli.security;

import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.authority.SecurityDirectory;
import io.pgbaton.authority.TokenIssuer;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.credentials.AccessRole;
import io.pgbaton.credentials.Grant;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.renewal.CertificateHosts;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pgbaton security init`: creates the CA and the credentials of every component except the nodes.
@Command(
        name = "init",
        description = {
            "Creates the certificate authority (CA) of a fleet, and the certificates and keys for its services, its Kafka brokers and the first administrator. Run it once, on a failover service host.",
            "Add nodes afterward with `pgbaton security join`. If this command is interrupted, run it again to finish the setup."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton security init --fleet prod --kafka kafka-1,kafka-2,kafka-3 --services s1,s2",
            "  pgbaton security init --fleet test --dry-run /srv/test/security"
        })
public final class SecurityInitCommand implements Verb {

    private static final Duration ADMIN_TOKEN_LIFETIME = Duration.ofDays(30);

    @Option(names = "--fleet", paramLabel = "NAME", required = true, description = "Name of the fleet, such as prod")
    private String name = "";

    @Option(
            names = "--kafka",
            paramLabel = "HOST[:PORT]",
            split = ",",
            description = "Kafka brokers to issue certificates for; omit if Kafka is managed separately")
    private List<String> brokers = new ArrayList<>();

    @Option(
            names = "--services",
            paramLabel = "HOST",
            split = ",",
            description =
                    "Hosts of the failover, monitor and notifier services, as clients address them, with this host first (default: this host)")
    private List<String> services = new ArrayList<>();

    @Option(
            names = "--issuer",
            paramLabel = "URL[,URL]",
            description = "Failover service URL that nodes use to enroll (default: https://FIRST_HOST:8741)")
    private @Nullable String issuer;

    @Parameters(
            arity = "0..1",
            paramLabel = "DIR",
            description = "CA directory to create (default: PGBATON_SECURITY, or "
                    + CaDirectoryOptions.DEFAULT_DIRECTORY + ")")
    private @Nullable Path directory;

    @Mixin
    private ChangeOptions options = new ChangeOptions();

    @Override
    public ExitCode call(Session session) {
        SecurityDirectory fleet = new SecurityDirectory(
                Optional.ofNullable(directory).orElseGet(() -> CaDirectoryOptions.defaultDirectory(session)));
        boolean resuming = Files.exists(unfinishedMarker(fleet));
        if (!resuming && Files.exists(fleet.authority().certificates())) {
            throw CommandFailed.badConfig(
                    fleet.path() + " already contains a CA: use `pgbaton security issue` to add components,"
                            + " or `pgbaton security rotate` to replace keys");
        }
        if (services.isEmpty()) {
            services = List.of(localHostName());
        }
        String address = issuer == null ? "https://" + services.getFirst() + ":8741" : issuer;
        List<Identity> components = CommandFailed.validated(this::components);
        validateAddresses(address);
        ChangeReport changes = new ChangeReport(session, options);
        changes.apply(
                "create the CA of fleet " + name + " in " + fleet.authority().path(), () -> {
                    CaFiles.create(fleet.path());
                    CaFiles.write(unfinishedMarker(fleet), "`pgbaton security init` was interrupted: run it again\n");
                    // The failover service owns the CA's files, because it enrolls nodes.
                    CaFiles.createFor(Identity.Kind.FAILOVER, fleet.authority().path());
                    if (!resuming || !Files.exists(fleet.authority().revoked())) {
                        CertificateAuthority.create(fleet.authority(), name, InstantSource.system());
                    } else if (!authority(fleet).fleet().equals(name)) {
                        throw CommandFailed.badConfig("the unfinished fleet in " + fleet.path() + " is named "
                                + authority(fleet).fleet() + ": specify --fleet "
                                + authority(fleet).fleet());
                    }
                    CaFiles.write(fleet.authority().issuer(), address + "\n");
                });
        for (Identity component : components) {
            changes.apply(
                    "create credentials for " + component.uri() + " in "
                            + fleet.component(component).path(),
                    () -> write(fleet, component));
        }
        changes.apply(
                "create the first administrator's token, valid for " + ADMIN_TOKEN_LIFETIME.toDays() + " days, in "
                        + fleet.adminToken(),
                () -> {
                    CaFiles.writeSecret(
                            fleet.adminToken(),
                            new TokenIssuer(authority(fleet))
                                            .issue("admin", Grant.everywhere(AccessRole.ADMIN), ADMIN_TOKEN_LIFETIME)
                                            .text()
                                    + "\n");
                    CaFiles.remove(unfinishedMarker(fleet));
                });
        nextSteps(changes, fleet);
        return changes.finish();
    }

    /// Returns the marker file that exists until initialization completes. No credentials have been distributed
    /// before then.
    private static Path unfinishedMarker(SecurityDirectory fleet) {
        return fleet.path().resolve("init.unfinished");
    }

    /// Validates the addresses before anything is created, because a completed `init` cannot be repeated.
    private void validateAddresses(String issuers) {
        for (String host : services) {
            if (!CertificateHosts.isHost(host)) {
                throw CommandFailed.badConfig("--services \"" + host + "\" is not a valid host name or IP address");
            }
        }
        for (String url : issuers.split(",", -1)) {
            if (!url.matches("https://[^/?#@]+/?")) {
                throw CommandFailed.badConfig(
                        "--issuer \"" + url + "\" is not a valid enrollment URL: expected https://HOST:8741");
            }
        }
    }

    private static CertificateAuthority authority(SecurityDirectory fleet) {
        return CertificateAuthority.open(fleet.authority(), InstantSource.system());
    }

    private List<Identity> components() {
        List<Identity> components = new ArrayList<>();
        for (String host : services) {
            for (Identity.Kind kind : Identity.Kind.values()) {
                components.add(new Identity.Service(name, kind, host));
            }
        }
        for (String broker : brokers) {
            String host = hostOf(broker);
            components.add(new Identity.Server(name, host.startsWith("kafka") ? host : "kafka-" + host));
        }
        components.add(new Identity.Person(name, "admin", AccessRole.ADMIN.word(), "*"));
        return components;
    }

    private static String hostOf(String broker) {
        return broker.replaceFirst(":\\d+$", "");
    }

    private void write(SecurityDirectory fleet, Identity component) {
        List<String> ownHosts = switch (component) {
            case Identity.Service service -> List.of(service.name());
            case Identity.Server server ->
                brokers.stream()
                        .map(SecurityInitCommand::hostOf)
                        .filter(host -> server.name().endsWith(host))
                        .limit(1)
                        .toList();
            case Identity.Node _, Identity.Person _ -> List.of();
        };
        List<String> hosts = ownHosts.isEmpty() ? ownHosts : CertificateHosts.withLocal(ownHosts);
        if (component instanceof Identity.Service service) {
            CaFiles.createFor(service.kind(), fleet.component(component).path());
        }
        Path created = new CredentialsWriter(authority(fleet), CredentialsWriter.validityOf(component))
                .write(component, hosts, fleet.component(component).path())
                .path();
        if (component instanceof Identity.Person) {
            CaFiles.write(created.resolve("kafka.properties"), SecurityKafkaCommand.clientSettings(created));
        }
    }

    private static String localHostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            throw CommandFailed.badConfig("cannot determine the name of this host: specify it with --services");
        }
    }

    private void nextSteps(ChangeReport changes, SecurityDirectory fleet) {
        String first = services.getFirst();
        changes.addNextStep("On " + first + ", set pgbaton.security.credentials=" + fleet.path() + "/failover-"
                + first + " in failover.properties, and likewise monitor-" + first + " and notifier-" + first
                + " for the other services. In failover.properties, also set"
                + " pgbaton.security.authority=" + fleet.authority().path()
                + " and set quarkus.http.host to an address that the nodes can reach");
        if (services.size() > 1) {
            changes.addNextStep(
                    "Copy the directories named after other hosts to those hosts, make each service's user the owner (chown -R pgbaton-monitor: ...), then delete them here");
        }
        if (!brokers.isEmpty()) {
            changes.addNextStep(
                    "Copy each broker's directory to that broker, and apply the settings that `pgbaton security kafka` prints");
        }
        changes.addNextStep("For each node, run: pgbaton security join CLUSTER NODE");
    }
}
