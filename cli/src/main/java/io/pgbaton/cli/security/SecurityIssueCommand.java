package io.pgbaton.cli.security;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.authority.SecurityDirectory;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.credentials.AccessRole;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Grant;
import io.pgbaton.credentials.Identity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pgbaton security issue`: creates credentials on the CA host for manual distribution.
@Command(
        name = "issue",
        description = {
            "Creates a directory with the certificate and keys of one component or user, for you to copy to its host. Use it for an additional service, a Kafka broker, a user, or a node that cannot reach the failover service."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton security issue service/monitor/s3 --hosts s3,10.0.0.3",
            "  pgbaton security issue server/kafka-4 --hosts kafka-4",
            "  pgbaton security issue 'person/alice/operator/orders-*' --output /home/alice/.pgbaton"
        })
public final class SecurityIssueCommand implements Verb {

    @Parameters(
            paramLabel = "IDENTITY",
            description =
                    "Identity to certify: node/CLUSTER/NUMBER, service/KIND/NAME, server/NAME or person/NAME/ROLE/CLUSTERS")
    private String identityText = "";

    @Option(
            names = "--hosts",
            paramLabel = "HOST",
            split = ",",
            description = "Host names and addresses for the certificate")
    private List<String> hosts = new ArrayList<>();

    @Option(
            names = "--output",
            paramLabel = "DIR",
            description = "Directory to create (default: a subdirectory of the CA directory)")
    private @Nullable Path output;

    @Mixin
    private CaDirectoryOptions caDirectory = new CaDirectoryOptions();

    @Mixin
    private ChangeOptions options = new ChangeOptions();

    @Override
    public ExitCode call(Session session) {
        CertificateAuthority authority = caDirectory.authority(session);
        Identity identity = CaDirectoryOptions.identity(authority.fleet(), identityText);
        if (identity instanceof Identity.Person person) {
            validateGrant(person);
        }
        Path directory = Optional.ofNullable(output)
                .orElseGet(() -> caDirectory.fleet(session).component(identity).path());
        requireUnused(new CredentialsDirectory(directory), identity);
        ChangeReport changes = new ChangeReport(session, options);
        changes.apply("create credentials for " + identity.uri() + " in " + directory, () -> {
            if (output == null && identity instanceof Identity.Service service) {
                CaFiles.createFor(service.kind(), directory);
            }
            new CredentialsWriter(authority, CredentialsWriter.validityOf(identity)).write(identity, hosts, directory);
            caDirectory
                    .operator(session)
                    .record(
                            identity instanceof Identity.Node ? EventKind.NODE_ENROLLED : EventKind.ACCESS_GRANTED,
                            identity instanceof Identity.Node node ? node.cluster() : ClusterId.FLEET,
                            " issued credentials for " + identity.uri(),
                            Map.of("identity", identity.uri()));
        });
        changes.addNextStep(
                "Copy the directory to its host, change its owner to the user that will use it, then delete it here");
        return changes.finish();
    }

    /// Prevents overwriting the keys of another identity. For example, a server named `monitor-s1` has the same
    /// default directory as that service.
    private static void requireUnused(CredentialsDirectory directory, Identity identity) {
        if (Files.exists(new CaDirectory(directory.path()).key())) {
            throw CommandFailed.badConfig(
                    directory.path() + " contains the CA's key: choose another directory with --output");
        }
        if (!Files.exists(directory.certificate())) {
            return;
        }
        SecurityDirectory.identityOf(directory)
                .filter(owner -> !isSameOwner(owner, identity))
                .ifPresent(owner -> {
                    throw CommandFailed.badConfig(directory.path() + " contains the keys of " + owner.uri()
                            + ": choose another directory with --output");
                });
    }

    /// Users are compared by name only, so that a user can be issued a different role.
    private static boolean isSameOwner(Identity one, Identity other) {
        return one.equals(other)
                || (one instanceof Identity.Person before
                        && other instanceof Identity.Person now
                        && before.name().equals(now.name()));
    }

    private static void validateGrant(Identity.Person person) {
        if (AccessRole.named(person.role()).isEmpty()) {
            throw CommandFailed.badConfig("unknown role \"" + person.role() + "\": expected viewer, operator or admin");
        }
        CommandFailed.validated(() -> new Grant(AccessRole.VIEWER, person.clusters()));
    }
}
