package io.pgbaton.cli.security;

import io.pgbaton.authority.Authority;
import io.pgbaton.authority.AuthorityFolder;
import io.pgbaton.authority.AuthorityJournal;
import io.pgbaton.authority.NewCredentials;
import io.pgbaton.authority.SecurityFolder;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.credentials.CredentialsFolder;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.access.AccessRole;
import io.pgbaton.credentials.access.Grant;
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

    private final Session session;

    @Parameters(
            paramLabel = "IDENTITY",
            description = "Identity to certify: node/CLUSTER/NUMBER, service/KIND/NAME, server/NAME or person/NAME/ROLE/CLUSTERS")
    private String words = "";

    @Option(
            names = "--hosts",
            paramLabel = "HOST",
            split = ",",
            description = "Host names and addresses for the certificate")
    private List<String> hosts = new ArrayList<>();

    @Option(names = "--output", paramLabel = "DIR", description = "Directory to create (default: a subdirectory of the CA directory)")
    private @Nullable Path output;

    @Mixin
    private FleetOptions files = new FleetOptions();

    @Mixin
    private ChangeOptions options = new ChangeOptions();

    public SecurityIssueCommand(Session session) {
        this.session = session;
    }

    @Override
    public ExitCode call() {
        Authority authority = files.authority(session);
        Identity identity = FleetOptions.identity(authority.fleet(), words);
        if (identity instanceof Identity.Person person) {
            requireGrant(person);
        }
        Path folder = Optional.ofNullable(output)
                .orElseGet(() -> files.fleet(session).part(identity).path());
        requireFree(new CredentialsFolder(folder), identity);
        Changes changes = new Changes(session, options);
        changes.make("create credentials for " + identity.uri() + " in " + folder, () -> {
            if (output == null && identity instanceof Identity.Service service) {
                FleetFiles.createFor(service.kind(), folder);
            }
            new NewCredentials(authority, NewCredentials.lifeOf(identity)).write(identity, hosts, folder);
            new AuthorityJournal(authority.folder(), authority.clock())
                    .add(
                            identity instanceof Identity.Node ? EventKind.NODE_ENROLLED : EventKind.ACCESS_GRANTED,
                            identity instanceof Identity.Node node ? node.cluster() : ClusterId.FLEET,
                            session.operator() + " issued credentials for " + identity.uri(),
                            Map.of("principal", session.operator(), "identity", identity.uri()));
        });
        changes.then("Copy the directory to its host, change its owner to the user that will use it, then delete it here");
        return changes.end();
    }

    /// Prevents overwriting the keys of another identity. For example, a server named `monitor-s1` has the same
    /// default directory as that service.
    private static void requireFree(CredentialsFolder folder, Identity identity) {
        if (Files.exists(new AuthorityFolder(folder.path()).key())) {
            throw CommandFailed.badConfig(folder.path() + " contains the CA's key: choose another directory with --output");
        }
        if (!Files.exists(folder.certificate())) {
            return;
        }
        SecurityFolder.identityOf(folder)
                .filter(owner -> !isSame(owner, identity))
                .ifPresent(owner -> {
                    throw CommandFailed.badConfig(
                            folder.path() + " contains the keys of " + owner.uri() + ": choose another directory with --output");
                });
    }

    /// Users are compared by name only, so that a user can be issued a different role.
    private static boolean isSame(Identity one, Identity other) {
        return one.equals(other)
                || (one instanceof Identity.Person before
                        && other instanceof Identity.Person now
                        && before.name().equals(now.name()));
    }

    private static void requireGrant(Identity.Person person) {
        if (AccessRole.named(person.role()).isEmpty()) {
            throw CommandFailed.badConfig(
                    "unknown role \"" + person.role() + "\": expected viewer, operator or admin");
        }
        try {
            new Grant(AccessRole.VIEWER, person.clusters());
        } catch (IllegalArgumentException e) {
            throw CommandFailed.badConfig(String.valueOf(e.getMessage()));
        }
    }
}
