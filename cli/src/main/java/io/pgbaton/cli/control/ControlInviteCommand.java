package io.pgbaton.cli.control;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.ControlAdmissions;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.TimeSpan;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.cli.setup.SetupPlan;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.credentials.renewal.CertificateHosts;
import io.pgbaton.credentials.renewal.JoinToken;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `pgbaton control invite`.
@Command(
        name = "invite",
        description = {
            "Prints a token for `pgbaton init --join`, which adds a control host. Run it as root on the CA host.",
            "The first run prepares Kafka and restarts the history database as a managed cluster. The token gives control over the whole fleet."
        },
        footer = {"", "Examples:", "  pgbaton control invite"})
public final class ControlInviteCommand implements Verb {

    @Option(names = "--for", paramLabel = "LENGTH", description = "Lifetime of the token (default: 2h)")
    private String lifetime = "2h";

    @Option(
            names = {"-F", "--force"},
            description = "Restart Kafka, if necessary, although a cluster is unhealthy")
    private boolean force;

    @Option(names = "--dry-run", description = "Show the plan, without changing anything")
    private boolean dryRun;

    @Override
    public ExitCode call(Session session) {
        Duration validity = TimeSpan.parse("--for", lifetime);
        ControlSetup control = ControlSetup.existing(session);
        CaDirectory authority = ControlSetup.authority().directory();
        authority.requireCaHost();
        if (CertificateHosts.isLoopback(control.settings().host())) {
            throw CommandFailed.badConfig(
                    "other hosts cannot reach this one as " + control.settings().host());
        }
        SetupPlan.exclusively(() -> {
            SetupPlan plan = plan(control);
            plan.print();
            if (dryRun) {
                session.result("dry run: nothing was changed");
                return;
            }
            plan.run();
            control.enableTimer();
            ControlLayout.in(authority).write(ControlLayout.ofThisHost(control.settings()));
            authority.localHost().write(control.settings().host());
            control.hosts().storeIn(authority.path());
            new SharedSettings(control.settings()).exchange();
            JoinToken token = new ControlAdmissions(authority, InstantSource.system())
                    .invite(Instant.now().plus(validity));
            control.audit(EventKind.ACCESS_GRANTED, "created a token for control hosts, valid for " + lifetime);
            session.result("Within " + lifetime
                    + ", run `pgbaton init --host NAME --join TOKEN` as root on each new host, with this token:");
            session.print(token.encoded());
        });
        return ExitCode.SUCCESS;
    }

    private SetupPlan plan(ControlSetup control) {
        SetupPlan plan = new SetupPlan(control.session(), "init");
        if (control.hosts().hosts().size() > 1
                || (Files.exists(HistoryCluster.AGENT_CONF) && !plan.isDone("history-settings"))) {
            return plan;
        }
        control.broker().ifPresent(broker -> {
            if (broker.needsRestart()) {
                if (!force && !control.cli("cluster", "show", "--all").attempt().succeeded()) {
                    throw CommandFailed.badConfig(
                            "Kafka must restart once, which can stop a primary that does not reach its standbys: repair the clusters that `pgbaton cluster show --all` reports, or add --force");
                }
                plan.repeat(
                        "controller",
                        "restart Kafka, so that other hosts can reach its controller",
                        broker::restartReachable);
            }
            plan.add(
                    "quorum",
                    "allow changes of Kafka's quorum",
                    () -> broker.change(KafkaMembership::allowQuorumChanges));
        });
        if (control.settings().history() == null) {
            new HistoryCluster(control, HistoryServer.installed()).planPrimary(plan);
        }
        return plan;
    }
}
