package io.pgbaton.cli.control;

import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.IssuedCertificates;
import io.pgbaton.cli.client.FailoverClient;
import io.pgbaton.cli.host.HostCommand;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.cli.setup.SetupPlan;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.credentials.ControlHosts;
import io.pgbaton.credentials.Identity;
import java.security.cert.X509Certificate;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pgbaton control remove`.
@Command(
        name = "remove",
        description = {
            "Removes a control host that is powered off, and revokes the certificates of its services. Run it as root on the CA host, or on any control host to remove the CA host."
        },
        footer = {"", "Examples:", "  pgbaton control remove control2.example.org"})
public final class ControlRemoveCommand implements Verb {

    @Parameters(paramLabel = "HOST", description = "Name of the host, as shown by `pgbaton control show`")
    private String name = "";

    @Option(names = "--dry-run", description = "Show the plan, without changing anything")
    private boolean dryRun;

    @Override
    public ExitCode call(Session session) {
        ControlSetup control = ControlSetup.existing(session);
        ControlHosts.Host host = control.hosts()
                .find(name.toLowerCase(Locale.ROOT))
                .orElseThrow(() -> CommandFailed.badConfig(PrintableText.of(name) + " is not one of the control hosts: "
                        + String.join(", ", control.hosts().names())));
        if (host.id() == control.id() || ControlBackup.isRunning(host.name())) {
            throw CommandFailed.badConfig(
                    host.name() + " is still running: shut it down, then run this command on another control host");
        }
        SetupPlan.exclusively(() -> {
            SetupPlan plan = plan(control, host);
            plan.print();
            if (dryRun) {
                session.result("dry run: nothing was changed");
            } else {
                plan.run();
            }
        });
        return ExitCode.SUCCESS;
    }

    private static SetupPlan plan(ControlSetup control, ControlHosts.Host host) {
        SetupPlan plan = new SetupPlan(control.session(), "remove");
        // This needs a majority, so an isolated host changes nothing.
        control.broker()
                .ifPresent(broker -> plan.repeat(
                        "voter",
                        "remove its Kafka controller from the quorum",
                        () -> broker.change(kafka -> kafka.removeVoter(host.id()))));
        if (host.name().equals(control.hosts().caHost())) {
            plan.repeat("ca", "make this host the CA host", control::becomeCaHost);
        } else {
            ControlSettings.SECURITY.authority().requireCaHost();
        }
        if (control.settings().history() == null) {
            plan.repeat(
                    "history",
                    "unregister its copy of the history database",
                    () -> unregister(control, new NodeId(host.id())));
        }
        plan.repeat(
                "certificates",
                "revoke its certificates",
                () -> revoke(control.settings().fleet(), host));
        UnaryOperator<ControlHosts> removal = hosts -> hosts.retaining(other -> !other.equals(host.name()));
        control.broker()
                .ifPresent(broker -> plan.repeat(
                        "replicas",
                        "move its Kafka replicas, if three hosts remain",
                        () -> broker.change(kafka -> new KafkaMembership(kafka.admin(), removal.apply(kafka.hosts()))
                                .spread(control.id()))));
        // The command can be repeated only while the host is listed.
        plan.repeat("hosts", "remove " + host.name() + " from the control hosts", () -> {
            control.changeHosts(removal);
            control.audit(EventKind.CREDENTIALS_REVOKED, "removed the control host " + host.name());
        });
        return plan;
    }

    private static void unregister(ControlSetup control, NodeId node) {
        FailoverClient failover = control.asAdministrator().failover();
        HostCommand command =
                control.cli("standby", "unregister", "--cluster", HistoryCluster.NAME, "--node-id", node, "--force");
        SetupPlan.retry("pgbaton-failover", () -> {
            if (failover.view(HistoryCluster.NAME).member(node).isPresent()) {
                command.run();
            }
        });
    }

    private static void revoke(String fleet, ControlHosts.Host host) {
        CertificateAuthority authority = ControlSetup.authority();
        authority.revoke(() -> Stream.<Identity>concat(
                        Stream.of(Identity.Kind.values())
                                .map(service -> new Identity.Service(fleet, service, host.name())),
                        Stream.of(
                                LocalBroker.identity(fleet, host.id()),
                                new Identity.Node(fleet, HistoryCluster.NAME, new NodeId(host.id()))))
                .flatMap(identity -> new IssuedCertificates(authority.directory()).notRevoked(identity).stream())
                .map(X509Certificate::getSerialNumber)
                .toList());
    }
}
