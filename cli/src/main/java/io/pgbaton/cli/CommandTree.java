package io.pgbaton.cli;

import io.pgbaton.cli.adopt.AdoptCommand;
import io.pgbaton.cli.cluster.ClusterAcceptLossCommand;
import io.pgbaton.cli.cluster.ClusterAcknowledgeCommand;
import io.pgbaton.cli.cluster.ClusterCleanupCommand;
import io.pgbaton.cli.cluster.ClusterCrosscheckCommand;
import io.pgbaton.cli.cluster.ClusterEventCommand;
import io.pgbaton.cli.cluster.ClusterExplainCommand;
import io.pgbaton.cli.cluster.ClusterHistoryCommand;
import io.pgbaton.cli.cluster.ClusterLabelCommand;
import io.pgbaton.cli.cluster.ClusterMatrixCommand;
import io.pgbaton.cli.cluster.ClusterRemoveCommand;
import io.pgbaton.cli.cluster.ClusterShowCommand;
import io.pgbaton.cli.cluster.ClusterTopologyCommand;
import io.pgbaton.cli.cluster.ClusterWatchCommand;
import io.pgbaton.cli.cluster.ClusterWhatIfCommand;
import io.pgbaton.cli.cluster.FleetShowCommand;
import io.pgbaton.cli.cluster.FleetWatchCommand;
import io.pgbaton.cli.cluster.ServicePauseCommand;
import io.pgbaton.cli.cluster.ServiceStatusCommand;
import io.pgbaton.cli.cluster.ServiceUnpauseCommand;
import io.pgbaton.cli.daemon.DaemonStartCommand;
import io.pgbaton.cli.daemon.DaemonStopCommand;
import io.pgbaton.cli.doctor.DoctorCommand;
import io.pgbaton.cli.doctor.SupportBundleCommand;
import io.pgbaton.cli.help.BashCompletionCommand;
import io.pgbaton.cli.help.FishCompletionCommand;
import io.pgbaton.cli.help.ZshCompletionCommand;
import io.pgbaton.cli.member.PrimaryRegisterCommand;
import io.pgbaton.cli.member.PrimaryUnregisterCommand;
import io.pgbaton.cli.member.StandbyRegisterCommand;
import io.pgbaton.cli.member.StandbyUnregisterCommand;
import io.pgbaton.cli.member.WitnessRegisterCommand;
import io.pgbaton.cli.member.WitnessUnregisterCommand;
import io.pgbaton.cli.node.NodeCheckCommand;
import io.pgbaton.cli.node.NodeRejoinCommand;
import io.pgbaton.cli.node.NodeServiceCommand;
import io.pgbaton.cli.node.NodeStatusCommand;
import io.pgbaton.cli.notify.NotifyCheckCommand;
import io.pgbaton.cli.notify.NotifyIncidentsCommand;
import io.pgbaton.cli.notify.NotifyLogCommand;
import io.pgbaton.cli.notify.NotifyPreviewCommand;
import io.pgbaton.cli.notify.NotifyReplayCommand;
import io.pgbaton.cli.notify.NotifySilenceCommand;
import io.pgbaton.cli.notify.NotifySubscribeCommand;
import io.pgbaton.cli.notify.NotifySubscriptionsCommand;
import io.pgbaton.cli.notify.NotifyTestCommand;
import io.pgbaton.cli.notify.NotifyUnsubscribeCommand;
import io.pgbaton.cli.security.AuditShowCommand;
import io.pgbaton.cli.security.AuditVerifyCommand;
import io.pgbaton.cli.security.NodeEnrolCommand;
import io.pgbaton.cli.security.SecurityInitCommand;
import io.pgbaton.cli.security.SecurityIssueCommand;
import io.pgbaton.cli.security.SecurityJoinCommand;
import io.pgbaton.cli.security.SecurityKafkaCommand;
import io.pgbaton.cli.security.SecurityRenewCommand;
import io.pgbaton.cli.security.SecurityRevokeCommand;
import io.pgbaton.cli.security.SecurityRotateCommand;
import io.pgbaton.cli.security.SecurityStatusCommand;
import io.pgbaton.cli.security.TokenCreateCommand;
import io.pgbaton.cli.security.TokenJoinCommand;
import io.pgbaton.cli.security.TokenLinkCommand;
import io.pgbaton.cli.security.TokenRevokeCommand;
import io.pgbaton.cli.session.GlobalOptions;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.cli.setup.InitCommand;
import io.pgbaton.cli.setup.JoinCommand;
import io.pgbaton.cli.standby.StandbyCloneCommand;
import io.pgbaton.cli.standby.StandbyFollowCommand;
import io.pgbaton.cli.standby.StandbyPromoteCommand;
import io.pgbaton.cli.standby.StandbySwitchoverCommand;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// Builds the tree of commands. Each command is an object (`cluster`) followed by a verb (`show`).
final class CommandTree {

    private final Session session;
    private final Predicate<String> wanted;
    private final CommandLine root;

    private CommandTree(GlobalOptions options, Session session, Predicate<String> wanted) {
        this.session = session;
        this.wanted = wanted;
        this.root = new CommandLine(options);
    }

    /// Returns the complete tree with help text, for `--help`, shell completion and usage errors.
    static CommandLine full(GlobalOptions options, Session session) {
        return Help.decorate(new CommandTree(options, session, name -> true).objects());
    }

    /// Returns only the objects and verbs that occur in `words`, without help text. Building the options of every
    /// verb would dominate startup time.
    static CommandLine matching(Set<String> words, GlobalOptions options, Session session) {
        return new CommandTree(options, session, words::contains).objects();
    }

    /// A verb. `aliases` must match the aliases that its command class declares.
    private record Entry(String name, Function<Session, Verb> factory, List<String> aliases, boolean hidden) {

        Entry(String name, Function<Session, Verb> factory, String... aliases) {
            this(name, factory, List.of(aliases), false);
        }

        /// Creates a hidden entry for another object's verb that repmgr also accepts here.
        static Entry alias(String name, Function<Session, Verb> factory) {
            return new Entry(name, factory, List.of(), true);
        }

        boolean matches(Predicate<String> wanted) {
            return wanted.test(name) || aliases.stream().anyMatch(wanted);
        }
    }

    private CommandLine objects() {
        command("init", InitCommand::new);
        command("join", JoinCommand::new);
        command("adopt", AdoptCommand::new);
        command("doctor", DoctorCommand::new);
        command("support-bundle", SupportBundleCommand::new);
        object(
                "audit",
                "Inspect the audit log",
                new Entry("show", AuditShowCommand::new),
                new Entry("verify", AuditVerifyCommand::new));
        object(
                "cluster",
                "Inspect and manage clusters",
                new Entry("show", ClusterShowCommand::new),
                new Entry("topology", ClusterTopologyCommand::new),
                new Entry("watch", ClusterWatchCommand::new),
                new Entry("event", ClusterEventCommand::new, "events"),
                new Entry("cleanup", ClusterCleanupCommand::new),
                new Entry("history", ClusterHistoryCommand::new),
                new Entry("explain", ClusterExplainCommand::new),
                new Entry("what-if", ClusterWhatIfCommand::new),
                new Entry("matrix", ClusterMatrixCommand::new),
                new Entry("crosscheck", ClusterCrosscheckCommand::new),
                new Entry("label", ClusterLabelCommand::new),
                new Entry("acknowledge", ClusterAcknowledgeCommand::new),
                new Entry("accept-loss", ClusterAcceptLossCommand::new),
                new Entry("remove", ClusterRemoveCommand::new));
        object(
                "completion",
                "Generate a shell completion script",
                new Entry(
                        "bash",
                        commandSession -> new BashCompletionCommand(
                                commandSession, () -> full(new GlobalOptions(), commandSession))),
                new Entry(
                        "zsh",
                        commandSession -> new ZshCompletionCommand(
                                commandSession, () -> full(new GlobalOptions(), commandSession))),
                new Entry(
                        "fish",
                        commandSession -> new FishCompletionCommand(
                                commandSession, () -> full(new GlobalOptions(), commandSession))));
        object(
                "daemon",
                "Control the agent on this host (status, pause and unpause are aliases for the service commands)",
                new Entry("start", DaemonStartCommand::new),
                new Entry("stop", DaemonStopCommand::new),
                new Entry("status", ServiceStatusCommand::new),
                new Entry("pause", ServicePauseCommand::new),
                new Entry("unpause", ServiceUnpauseCommand::new, "resume"));
        object(
                "fleet",
                "Summarize all clusters, one line each",
                new Entry("show", FleetShowCommand::new),
                new Entry("watch", FleetWatchCommand::new));
        object(
                "node",
                "Inspect and manage one node",
                new Entry("status", NodeStatusCommand::new),
                new Entry("check", NodeCheckCommand::new),
                new Entry("rejoin", NodeRejoinCommand::new),
                new Entry("service", NodeServiceCommand::new),
                new Entry("enrol", NodeEnrolCommand::new));
        object(
                "notify",
                "Manage notifications",
                new Entry("log", NotifyLogCommand::new),
                new Entry("incidents", NotifyIncidentsCommand::new),
                new Entry("silence", NotifySilenceCommand::new),
                new Entry("subscriptions", NotifySubscriptionsCommand::new),
                new Entry("subscribe", NotifySubscribeCommand::new),
                new Entry("unsubscribe", NotifyUnsubscribeCommand::new),
                new Entry("check", NotifyCheckCommand::new),
                new Entry("preview", NotifyPreviewCommand::new),
                new Entry("test", NotifyTestCommand::new),
                new Entry("replay", NotifyReplayCommand::new));
        object(
                List.of("primary", "master"),
                "Manage the primary of a cluster",
                new Entry("register", PrimaryRegisterCommand::new),
                new Entry("unregister", PrimaryUnregisterCommand::new),
                Entry.alias("check", NodeCheckCommand::new),
                Entry.alias("status", NodeStatusCommand::new));
        object(
                "security",
                "Manage certificates and keys",
                new Entry("init", SecurityInitCommand::new),
                new Entry("status", SecurityStatusCommand::new),
                new Entry("join", SecurityJoinCommand::new),
                new Entry("issue", SecurityIssueCommand::new),
                new Entry("renew", SecurityRenewCommand::new),
                new Entry("rotate", SecurityRotateCommand::new),
                new Entry("revoke", SecurityRevokeCommand::new),
                new Entry("kafka", SecurityKafkaCommand::new));
        object(
                "service",
                "Inspect and control automatic failover",
                new Entry("status", ServiceStatusCommand::new),
                new Entry("pause", ServicePauseCommand::new),
                new Entry("unpause", ServiceUnpauseCommand::new, "resume"));
        object(
                "standby",
                "Manage the standbys of a cluster",
                new Entry("clone", StandbyCloneCommand::new),
                new Entry("register", StandbyRegisterCommand::new),
                new Entry("unregister", StandbyUnregisterCommand::new),
                new Entry("promote", StandbyPromoteCommand::new),
                new Entry("follow", StandbyFollowCommand::new),
                new Entry("switchover", StandbySwitchoverCommand::new),
                Entry.alias("check", NodeCheckCommand::new),
                Entry.alias("status", NodeStatusCommand::new));
        object(
                "token",
                "Manage access tokens",
                new Entry("create", TokenCreateCommand::new),
                new Entry("join", TokenJoinCommand::new),
                new Entry("link", TokenLinkCommand::new),
                new Entry("revoke", TokenRevokeCommand::new));
        object(
                "witness",
                "Manage the witnesses of a cluster",
                new Entry("register", WitnessRegisterCommand::new),
                new Entry("unregister", WitnessUnregisterCommand::new));
        // repmgr accepts log levels in any letter case.
        return root.setCaseInsensitiveEnumValuesAllowed(true);
    }

    private void command(String name, Function<Session, Verb> factory) {
        if (wanted.test(name)) {
            root.addSubcommand(name, new CommandLine(factory.apply(session)));
        }
    }

    private static String visibleNames(Entry... verbs) {
        return Arrays.stream(verbs)
                .filter(verb -> !verb.hidden())
                .map(Entry::name)
                .collect(Collectors.joining(", "));
    }

    private void object(String name, String description, Entry... verbs) {
        object(List.of(name), description, verbs);
    }

    private void object(List<String> names, String description, Entry... verbs) {
        if (names.stream().noneMatch(wanted)) {
            return;
        }
        CommandLine object = new CommandLine(CommandSpec.create());
        object.getCommandSpec().usageMessage().description(description + ": " + visibleNames(verbs));
        // Add the object to the root first: a subcommand inherits options only from the parents it already has.
        root.addSubcommand(
                names.getFirst(), object, names.subList(1, names.size()).toArray(String[]::new));
        for (Entry verb : verbs) {
            if (verb.matches(wanted)) {
                CommandLine line = new CommandLine(verb.factory().apply(session));
                line.getCommandSpec().usageMessage().hidden(verb.hidden());
                object.addSubcommand(verb.name(), line);
            }
        }
    }
}
