package io.pgbaton.cli.security;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.AgentConf;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.renewal.JoinToken;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton node enrol`: obtains the credentials of a node for this host.
@Command(
        name = "enrol",
        description = {
            "Enrolls this host as a node of the fleet. Uses a token from `pgbaton security join` to obtain a certificate and heartbeat keys, stores them in a directory next to agent.conf, and adds that directory to agent.conf. Private keys are generated locally and never leave this host. The agent renews the credentials automatically.",
            "Run it as root or as the owner of the data directory. To replace the credentials, run it again with a new token."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton node enrol --join TOKEN -f /etc/pgbaton/agent.conf",
            "  pgbaton node enrol --join TOKEN --postgres --hosts db1.example.org,10.0.0.11"
        })
public final class NodeEnrolCommand implements Verb {

    @Option(
            names = "--join",
            paramLabel = "TOKEN",
            required = true,
            description = "Join token that `pgbaton security join` printed for this node")
    private String token = "";

    @Option(
            names = "--hosts",
            paramLabel = "HOST",
            split = ",",
            description = "Host names and addresses for the certificate (default: those in agent.conf)")
    private List<String> hosts = new ArrayList<>();

    @Option(
            names = "--output",
            paramLabel = "DIR",
            description =
                    "Directory to create (default: the credentials setting in agent.conf, or a directory named credentials next to that file)")
    private @Nullable Path output;

    @Option(
            names = "--postgres",
            description =
                    "Also print the postgresql.conf and pg_hba.conf lines that make PostgreSQL use the certificate")
    private boolean postgres;

    @Mixin
    private ChangeOptions options = new ChangeOptions();

    @Override
    public ExitCode call(Session session) {
        JoinToken join = JoinToken.parse(token);
        Optional<EnrolledNode> node = session.agentConf().map(EnrolledNode::new);
        if (node.isEmpty() && output == null) {
            throw CommandFailed.badConfig(
                    "no agent.conf found: specify it with -f, or choose the credentials directory with --output");
        }
        Path path = output == null ? node.orElseThrow().credentials() : output.toAbsolutePath();
        List<String> hostNames = hosts.isEmpty() ? node.map(EnrolledNode::hosts).orElse(List.of()) : hosts;
        if (hostNames.isEmpty()) {
            throw CommandFailed.badConfig("cannot determine the host name of this node: specify it with --hosts");
        }
        CredentialsDirectory directory = new CredentialsDirectory(path);
        ChangeReport changes = new ChangeReport(session, options);
        changes.apply(
                "create credentials for " + String.join(", ", hostNames) + " in " + path,
                () -> new HostEnrollment(join, node, directory).run(hostNames));
        node.map(EnrolledNode::conf)
                .filter(conf -> conf.setting("credentials").isEmpty())
                .ifPresent(conf -> changes.apply(
                        "add the credentials setting to " + conf.file(), () -> appendCredentialsSetting(conf, path)));
        if (postgres) {
            addPostgresSteps(
                    changes,
                    new PostgresTls(directory, node.map(EnrolledNode::roles).orElse(List.of("pgbaton"))));
        }
        changes.addNextStep("Start the agent, or reload it if it is running: systemctl reload pgbaton-agent");
        return changes.finish();
    }

    private static void appendCredentialsSetting(AgentConf conf, Path path) {
        try {
            String before = Files.readString(conf.file(), StandardCharsets.ISO_8859_1);
            Files.writeString(
                    conf.file(),
                    (before.isEmpty() || before.endsWith("\n") ? "" : "\n") + "\n# by pgbaton node enrol\ncredentials="
                            + AgentConf.quoted(path.toString()) + "\n",
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw CommandFailed.badConfig("the credentials were created, but " + conf.file() + " is not writable: add"
                    + " credentials='" + path + "' to it manually");
        }
    }

    private static void addPostgresSteps(ChangeReport changes, PostgresTls tls) {
        changes.addNextStep("Add to postgresql.conf:" + lines(tls.settings()));
        changes.addNextStep("Add at the top of pg_hba.conf:" + lines(tls.hba()));
    }

    private static String lines(List<String> all) {
        return all.stream().map(line -> "\n     " + line).collect(Collectors.joining());
    }
}
