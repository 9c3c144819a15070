package io.pgbaton.cli.doctor;

import io.pgbaton.cli.client.NotifierClient;
import io.pgbaton.cli.control.ControlHealth;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.setup.NodeRegistration;
import io.pgbaton.contracts.id.ClusterId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Verifies the points of docs/installation/production-checklist.md that go beyond a working fleet.
record ProductionChecks(Session session) {

    private static final int ZONES = 3;
    private static final Duration BACKUP_AGE = Duration.ofDays(7);

    List<Checkup> run() {
        if (!ControlHealth.isControlHost()) {
            return List.of(new Checkup(
                    Checkup.Grade.SKIPPED,
                    "production checklist",
                    "the fleet's points were not checked",
                    "Also run this command as root on a host that `pgbaton init` has set up"));
        }
        return List.of(
                check(
                        "control hosts",
                        "installation/control-hosts.md",
                        "one can be lost",
                        () -> ControlHealth.issues(session).stream()),
                check(
                        "zones",
                        "installation/topologies.md",
                        "every cluster has voters in three locations",
                        this::narrowClusters),
                check(
                        "backup",
                        "operations/backup.md",
                        "this host has made one within a week",
                        () -> unless(
                                ControlHealth.LAST_BACKUP
                                        .read()
                                        .filter(taken -> taken.plus(BACKUP_AGE).isAfter(Instant.now()))
                                        .isPresent(),
                                "this host has made none within a week")),
                check("notifications", "monitoring/notifications.md", "a subscription exists", () -> {
                    NotifierClient.SubscriptionList list = session.notifier().listSubscriptions();
                    return Stream.concat(
                            list.complaints().stream(),
                            unless(!list.subscriptions().isEmpty(), "there are no subscriptions"));
                }));
    }

    private Stream<String> narrowClusters() {
        List<ClusterId> clusters = session.namedCluster()
                .map(List::of)
                .orElseGet(() -> session.monitor().names());
        return session.failover().views(clusters, _ -> false).all().stream()
                .filter(view -> !view.cluster().equals(ControlHealth.HISTORY_CLUSTER))
                .filter(view -> view.members().stream()
                                .filter(member -> NodeRegistration.votes(view, member))
                                .map(member -> member.profile().election().location())
                                .distinct()
                                .count()
                        < ZONES)
                .map(view -> view.cluster() + " has voters in fewer than three locations");
    }

    private static Stream<String> unless(boolean met, String problem) {
        return met ? Stream.empty() : Stream.of(problem);
    }

    private static Checkup check(String subject, String page, String confirmed, Supplier<Stream<String>> problems) {
        return Checkup.of(subject, "See docs/" + page, () -> {
            String found = problems.get().collect(Collectors.joining("; "));
            if (!found.isEmpty()) {
                throw CommandFailed.badConfig(found);
            }
            return confirmed;
        });
    }
}
