package io.pgbaton.cli.control;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.cli.host.HostCommand;
import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.setup.SetupPlan;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.TrustedAuthorities;
import io.pgbaton.credentials.renewal.CertificateHosts;
import io.pgbaton.credentials.renewal.RenewalSchedule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The maintenance of a control host that needs root. `pgbaton-renew.timer` runs it every minute.
record ControlSync(ControlSetup control) {

    private static final CaDirectory AUTHORITY = ControlSettings.SECURITY.authority();

    void run() {
        if (control.hosts().find(control.settings().host()).isEmpty()) {
            retire();
            return;
        }
        List<String> failures = new ArrayList<>();
        for (Runnable task : List.<Runnable>of(
                this::renewBroker, () -> renew(ControlSetup.ADMIN), this::configure, this::finishUpgrade)) {
            try {
                task.run();
            } catch (CommandFailed | CredentialsException e) {
                failures.add(String.valueOf(e.getMessage()));
            }
        }
        if (!failures.isEmpty()) {
            throw CommandFailed.badConfig(String.join("; ", failures));
        }
    }

    private void retire() {
        control.session().result("This host was removed from the control hosts. Stopping its services.");
        Stream.of(
                        "pgbaton-failover",
                        "pgbaton-monitor",
                        "pgbaton-notifier",
                        "pgbaton-kafka",
                        HistoryCluster.UNIT,
                        "pgbaton-renew.timer")
                .filter(unit -> HostCommand.of("systemctl", "is-enabled", unit)
                        .attempt()
                        .succeeded())
                .forEach(unit ->
                        HostCommand.of("systemctl", "disable", "--now", unit).run());
    }

    private void renewBroker() {
        control.broker().filter(_ -> renew(LocalBroker.CREDENTIALS)).ifPresent(LocalBroker::loadRenewedCertificate);
    }

    /// Updates the trust material, and returns whether it also renewed the certificate.
    private boolean renew(CredentialsDirectory credentials) {
        if (!Files.exists(credentials.certificate())) {
            return false;
        }
        X509Certificate certificate = PemFile.certificate(credentials.certificate());
        Identity identity = Identity.of(certificate)
                .orElseThrow(
                        () -> CommandFailed.badConfig(credentials.certificate() + " is not a pgbaton certificate"));
        CredentialsWriter.refresh(AUTHORITY, identity, credentials);
        boolean due = RenewalSchedule.isDue(
                certificate,
                new TrustedAuthorities(PemFile.certificates(AUTHORITY.certificates()), List.of()),
                Instant.now());
        if (due) {
            new CredentialsWriter(ControlSetup.authority(), CredentialsWriter.validityOf(identity))
                    .write(identity, CertificateHosts.of(certificate), credentials.path());
            control.session().result("Renewed the certificate in " + credentials.path());
        }
        return due;
    }

    /// Applies the shared settings and the current list of hosts.
    void configure() {
        if (AUTHORITY.controlHosts().isEmpty()) {
            return;
        }
        new SharedSettings(control.settings()).exchange();
        if (control.hosts().hosts().size() > 1) {
            control.broker().ifPresent(LocalBroker::useCurrentQuorum);
            Stream.of(Identity.Kind.MONITOR, Identity.Kind.NOTIFIER).forEach(this::reachAddedHosts);
        }
    }

    private void reachAddedHosts(Identity.Kind service) {
        Map<String, String> urls = new HashMap<>();
        if (control.settings().history() == null) {
            urls.put(ControlSettings.JDBC_URL, control.settings().historyUrl(service, control.hosts()));
        }
        if (service == Identity.Kind.MONITOR) {
            // Only a cluster's owner can predict its failover.
            urls.put(
                    "pgbaton.failover.url",
                    control.hosts()
                            .promoting(control.settings().host(), Instant.now())
                            .urls(Identity.Kind.FAILOVER));
        }
        Path file = ControlSettings.file(service);
        Map<String, String> current = HostFiles.readProperties(file);
        urls.keySet()
                .removeIf(name -> List.of(current.getOrDefault(name, "").split("[/,:]"))
                        .containsAll(control.hosts().names()));
        if (!urls.isEmpty()) {
            HostFiles.update(file, urls);
            String unit = "pgbaton-" + service.word() + ".service";
            control.installation().install(unit);
            HostCommand.of("systemctl", "try-restart", unit).run();
        }
    }

    /// Runs the steps that the `init` of an earlier version lacked.
    private void finishUpgrade() {
        SetupPlan plan = new SetupPlan(control.session(), "init");
        control.broker()
                .ifPresent(broker -> plan.add(
                        "topics",
                        "make Kafka flush decisions and expire heartbeats",
                        () -> broker.tryOnce(KafkaMembership::configureTopics)));
        if (control.settings().history() == null) {
            plan.add(
                    "package",
                    "keep the package of the history database",
                    () -> HistoryServer.installed().keepPackage());
        }
        plan.run();
    }
}
