package io.pgbaton.cli;

import io.pgbaton.cli.CommandTree.Entry;
import io.pgbaton.cli.adopt.AdoptCommand;
import io.pgbaton.cli.cluster.ClusterAcceptLossCommand;
import io.pgbaton.cli.cluster.ClusterAcknowledgeCommand;
import io.pgbaton.cli.cluster.ClusterAttachCommand;
import io.pgbaton.cli.cluster.ClusterCleanupCommand;
import io.pgbaton.cli.cluster.ClusterConnectInfoCommand;
import io.pgbaton.cli.cluster.ClusterDetachCommand;
import io.pgbaton.cli.cluster.ClusterEventCommand;
import io.pgbaton.cli.cluster.ClusterExplainCommand;
import io.pgbaton.cli.cluster.ClusterHistoryCommand;
import io.pgbaton.cli.cluster.ClusterLabelCommand;
import io.pgbaton.cli.cluster.ClusterRemoveCommand;
import io.pgbaton.cli.cluster.ClusterShowCommand;
import io.pgbaton.cli.cluster.ClusterTopologyCommand;
import io.pgbaton.cli.cluster.ClusterWatchCommand;
import io.pgbaton.cli.cluster.ClusterWhatIfCommand;
import io.pgbaton.cli.cluster.ConnectivityCommand;
import io.pgbaton.cli.cluster.FleetShowCommand;
import io.pgbaton.cli.cluster.FleetWatchCommand;
import io.pgbaton.cli.cluster.ServicePauseCommand;
import io.pgbaton.cli.cluster.ServiceStatusCommand;
import io.pgbaton.cli.cluster.ServiceUnpauseCommand;
import io.pgbaton.cli.control.ControlBackupCommand;
import io.pgbaton.cli.control.ControlInviteCommand;
import io.pgbaton.cli.control.ControlPromoteCommand;
import io.pgbaton.cli.control.ControlRemoveCommand;
import io.pgbaton.cli.control.ControlShowCommand;
import io.pgbaton.cli.control.ControlSyncCommand;
import io.pgbaton.cli.control.InitCommand;
import io.pgbaton.cli.daemon.DaemonStartCommand;
import io.pgbaton.cli.daemon.DaemonStopCommand;
import io.pgbaton.cli.doctor.DoctorCommand;
import io.pgbaton.cli.doctor.SupportBundleCommand;
import io.pgbaton.cli.help.CompletionCommand;
import io.pgbaton.cli.member.PrimaryRegisterCommand;
import io.pgbaton.cli.member.RegisterCommand;
import io.pgbaton.cli.member.UnregisterCommand;
import io.pgbaton.cli.node.NodeCheckCommand;
import io.pgbaton.cli.node.NodeEmergencyPromoteCommand;
import io.pgbaton.cli.node.NodeReinitCommand;
import io.pgbaton.cli.node.NodeRejoinCommand;
import io.pgbaton.cli.node.NodeServiceCommand;
import io.pgbaton.cli.node.NodeStatusCommand;
import io.pgbaton.cli.node.NodeTagCommand;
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
import io.pgbaton.cli.operation.ClusterConfigCommand;
import io.pgbaton.cli.operation.ClusterHbaCommand;
import io.pgbaton.cli.operation.ClusterPolicyCommand;
import io.pgbaton.cli.operation.ClusterRestartCommand;
import io.pgbaton.cli.operation.ClusterRotatePasswordCommand;
import io.pgbaton.cli.operation.FleetDrillCommand;
import io.pgbaton.cli.operation.FleetEvacuateCommand;
import io.pgbaton.cli.operation.FleetRestartCommand;
import io.pgbaton.cli.operation.FleetRestoreCommand;
import io.pgbaton.cli.operation.OperationListCommand;
import io.pgbaton.cli.operation.OperationShowCommand;
import io.pgbaton.cli.operation.OperationSignalCommand;
import io.pgbaton.cli.operation.SiteSetCommand;
import io.pgbaton.cli.operation.SiteSwitchoverCommand;
import io.pgbaton.cli.operation.SiteUnsetCommand;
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
import io.pgbaton.cli.setup.JoinCommand;
import io.pgbaton.cli.setup.NodeRepairCommand;
import io.pgbaton.cli.standby.StandbyCloneCommand;
import io.pgbaton.cli.standby.StandbyFollowCommand;
import io.pgbaton.cli.standby.StandbyPromoteCommand;
import io.pgbaton.cli.standby.StandbySwitchoverCommand;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine;

/// Lists every command.
final class CommandCatalog {

    private CommandCatalog() {}

    static void addTo(CommandTree tree) {
        Supplier<CommandLine> fullTree = () -> CommandTree.full(new GlobalOptions());
        tree.command("init", InitCommand::new);
        tree.command("join", JoinCommand::new);
        tree.command("adopt", AdoptCommand::new);
        tree.command("doctor", DoctorCommand::new);
        tree.command("support-bundle", SupportBundleCommand::new);
        tree.object(
                "audit",
                "Inspect the audit log",
                new Entry("show", AuditShowCommand::new),
                new Entry("verify", AuditVerifyCommand::new));
        tree.object(
                "cluster",
                "Inspect and manage clusters",
                new Entry("show", ClusterShowCommand::new),
                new Entry("topology", ClusterTopologyCommand::new),
                new Entry("connect-info", ClusterConnectInfoCommand::new),
                new Entry("watch", ClusterWatchCommand::new),
                new Entry("event", ClusterEventCommand::new, "events"),
                new Entry("cleanup", ClusterCleanupCommand::new),
                new Entry("history", ClusterHistoryCommand::new),
                new Entry("explain", ClusterExplainCommand::new),
                new Entry("what-if", ClusterWhatIfCommand::new),
                new Entry("matrix", ConnectivityCommand.Matrix::new),
                new Entry("crosscheck", ConnectivityCommand.Crosscheck::new),
                new Entry("config", ClusterConfigCommand::new),
                new Entry("hba", ClusterHbaCommand::new),
                new Entry("rotate-password", ClusterRotatePasswordCommand::new),
                new Entry("policy", ClusterPolicyCommand::new),
                new Entry("restart", ClusterRestartCommand::new),
                new Entry("label", ClusterLabelCommand::new),
                new Entry("acknowledge", ClusterAcknowledgeCommand::new),
                new Entry("accept-loss", ClusterAcceptLossCommand::new),
                new Entry("detach", ClusterDetachCommand::new),
                new Entry("attach", ClusterAttachCommand::new),
                new Entry("remove", ClusterRemoveCommand::new));
        tree.object(
                "completion",
                "Generate a shell completion script",
                new Entry("bash", () -> new CompletionCommand.Bash(fullTree)),
                new Entry("zsh", () -> new CompletionCommand.Zsh(fullTree)),
                new Entry("fish", () -> new CompletionCommand.Fish(fullTree)));
        tree.object(
                "control",
                "Manage the control hosts",
                new Entry("show", ControlShowCommand::new),
                new Entry("invite", ControlInviteCommand::new),
                new Entry("remove", ControlRemoveCommand::new),
                new Entry("promote", ControlPromoteCommand::new),
                new Entry("backup", ControlBackupCommand::new),
                new Entry("sync", ControlSyncCommand::new));
        tree.object(
                "daemon",
                "Control the agent on this host (status, pause and unpause are aliases for the service commands)",
                new Entry("start", DaemonStartCommand::new),
                new Entry("stop", DaemonStopCommand::new),
                new Entry("status", ServiceStatusCommand::new),
                new Entry("pause", ServicePauseCommand::new),
                new Entry("unpause", ServiceUnpauseCommand::new, "resume"));
        tree.object(
                "fleet",
                "Summarize and operate many clusters",
                new Entry("show", FleetShowCommand::new),
                new Entry("watch", FleetWatchCommand::new),
                new Entry("restart", FleetRestartCommand::new),
                new Entry("drill", FleetDrillCommand::new),
                new Entry("evacuate", FleetEvacuateCommand::new),
                new Entry("restore", FleetRestoreCommand::new));
        tree.object(
                "node",
                "Inspect and manage one node",
                new Entry("status", NodeStatusCommand::new),
                new Entry("check", NodeCheckCommand::new),
                new Entry("rejoin", NodeRejoinCommand::new),
                new Entry("reinit", NodeReinitCommand::new),
                new Entry("tag", NodeTagCommand::new),
                new Entry("repair", NodeRepairCommand::new),
                new Entry("emergency-promote", NodeEmergencyPromoteCommand::new),
                new Entry("service", NodeServiceCommand::new),
                new Entry("enrol", NodeEnrolCommand::new));
        tree.object(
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
        tree.object(
                "operation",
                "Follow and control operations",
                new Entry("list", OperationListCommand::new),
                new Entry("show", OperationShowCommand::new),
                new Entry("pause", OperationSignalCommand.Pause::new),
                new Entry("resume", OperationSignalCommand.Resume::new),
                new Entry("skip", OperationSignalCommand.Skip::new),
                new Entry("cancel", OperationSignalCommand.Cancel::new));
        tree.object(
                List.of("primary", "master"),
                "Manage the primary of a cluster",
                new Entry("register", PrimaryRegisterCommand::new),
                new Entry("unregister", UnregisterCommand.Primary::new),
                Entry.alias("check", NodeCheckCommand::new),
                Entry.alias("status", NodeStatusCommand::new));
        tree.object(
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
        tree.object(
                "service",
                "Inspect and control automatic failover",
                new Entry("status", ServiceStatusCommand::new),
                new Entry("pause", ServicePauseCommand::new),
                new Entry("unpause", ServiceUnpauseCommand::new, "resume"));
        tree.object(
                "site",
                "Manage a standby site for disaster recovery",
                new Entry("set", SiteSetCommand::new),
                new Entry("unset", SiteUnsetCommand::new),
                new Entry("switchover", SiteSwitchoverCommand::new));
        tree.object(
                "standby",
                "Manage the standbys of a cluster",
                new Entry("clone", StandbyCloneCommand::new),
                new Entry("register", RegisterCommand.Standby::new),
                new Entry("unregister", UnregisterCommand.Standby::new),
                new Entry("promote", StandbyPromoteCommand::new),
                new Entry("follow", StandbyFollowCommand::new),
                new Entry("switchover", StandbySwitchoverCommand::new),
                Entry.alias("check", NodeCheckCommand::new),
                Entry.alias("status", NodeStatusCommand::new));
        tree.object(
                "token",
                "Manage access tokens",
                new Entry("create", TokenCreateCommand::new),
                new Entry("join", TokenJoinCommand::new),
                new Entry("link", TokenLinkCommand::new),
                new Entry("revoke", TokenRevokeCommand::new));
        tree.object(
                "witness",
                "Manage the witnesses of a cluster",
                new Entry("register", RegisterCommand.Witness::new),
                new Entry("unregister", UnregisterCommand.Witness::new));
    }
}
