package io.pgbaton.cli.node;

import io.pgbaton.cli.daemon.AgentHealthProbe;
import io.pgbaton.cli.host.LocalInstallation;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.AgentConf;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.request.EmergencyRequest;
import io.pgbaton.credentials.AtomicFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `pgbaton node emergency-promote`: makes this host's node the primary without Kafka.
@Command(
        name = "emergency-promote",
        description = {
            "Promotes the node on this host while Kafka or the failover service is unavailable. Run it as root. Every reachable server must consent, and follows the new primary. The failover service records and adopts the promotion when it returns."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton node emergency-promote --dry-run",
            "  pgbaton node emergency-promote --unreachable-stopped"
        })
public final class NodeEmergencyPromoteCommand implements Verb {

    private static final Duration PICKUP_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration PROMOTION_TIMEOUT = Duration.ofMinutes(2);

    @Option(
            names = "--unreachable-stopped",
            description =
                    "Confirm that PostgreSQL and the agent are stopped on every unreachable server; a false confirmation can cause split-brain")
    private boolean unreachableStopped;

    @Option(
            names = {"-F", "--force"},
            description = "Promote this node even if a reachable server has more WAL, which is discarded")
    private boolean force;

    @Option(names = "--dry-run", description = "Query the other servers and print the plan, but change nothing")
    private boolean dryRun;

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.PROMOTION_FAIL);
    }

    @Override
    public ExitCode call(Session session) {
        AgentConf conf = session.requiredAgentConf();
        if (!LocalInstallation.isRoot()) {
            throw CommandFailed.badConfig("this command must run as root");
        }
        NodeId node = session.localNode()
                .orElseThrow(() -> CommandFailed.badConfig(
                        conf.file() + " does not describe a node of cluster " + session.requiredCluster()));
        Path state = Path.of(
                conf.setting("state_directory").orElse("/var/lib/pgbaton/" + session.requiredCluster() + "-" + node));
        EmergencyRequest.Answer answer = send(
                state,
                new EmergencyRequest(
                        new RequestId(UUID.randomUUID().toString()),
                        session.operator(),
                        Instant.now().plus(PICKUP_TIMEOUT),
                        dryRun,
                        unreachableStopped,
                        force));
        if (answer.refusal() != null) {
            throw new CommandFailed(ExitCode.PROMOTION_FAIL, "emergency promotion refused: " + answer.refusal());
        }
        answer.steps().forEach(session::result);
        if (dryRun) {
            session.progress("dry run: nothing was changed");
            return ExitCode.SUCCESS;
        }
        if (!AgentHealthProbe.await(
                AgentHealthProbe.of(conf)::isPrimary, System.nanoTime() + PROMOTION_TIMEOUT.toNanos())) {
            throw new CommandFailed(
                    ExitCode.PROMOTION_FAIL,
                    "node " + node + " is not writable yet, and its agent keeps trying: see the agent's log");
        }
        session.result("node " + node + " is the primary");
        return ExitCode.SUCCESS;
    }

    /// The directory belongs to the agent's user, so root must follow no link in it.
    private static EmergencyRequest.Answer send(Path state, EmergencyRequest request) {
        Path file = state.resolve(EmergencyRequest.FILE);
        try {
            Path draft = Files.write(
                    state.resolve(request.id() + ".new"), JsonCodec.write(request), StandardOpenOption.CREATE_NEW);
            Files.getFileAttributeView(draft, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                    .setPermissions(PosixFilePermissions.fromString("rw-r--r--"));
            AtomicFiles.move(draft, file);
            if (!AgentHealthProbe.await(() -> !Files.exists(file), System.nanoTime() + PICKUP_TIMEOUT.toNanos())
                    && Files.deleteIfExists(file)) {
                throw new CommandFailed(
                        ExitCode.CONNECTION,
                        "no agent has read the request in " + state + ": start the agent, then repeat the command");
            }
        } catch (IOException e) {
            throw CommandFailed.badConfig("cannot write to state_directory " + state + ": " + e.getMessage());
        }
        AgentHealthProbe.await(
                () -> answerTo(state, request).isPresent(), System.nanoTime() + ANSWER_TIMEOUT.toNanos());
        return answerTo(state, request)
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.CONNECTION,
                        "the agent did not respond: check its log and `pgbaton node status --local`"));
    }

    private static Optional<EmergencyRequest.Answer> answerTo(Path state, EmergencyRequest request) {
        try (InputStream file =
                Files.newInputStream(state.resolve(EmergencyRequest.ANSWER_FILE), LinkOption.NOFOLLOW_LINKS)) {
            return JsonCodec.read(file.readAllBytes(), EmergencyRequest.Answer.class)
                                    instanceof JsonCodec.Known<EmergencyRequest.Answer>(var answer)
                            && answer.id().equals(request.id())
                    ? Optional.of(answer)
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
