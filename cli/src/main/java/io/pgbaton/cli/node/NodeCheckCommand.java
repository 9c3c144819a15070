package io.pgbaton.cli.node;

import io.pgbaton.cli.check.Check;
import io.pgbaton.cli.check.CheckResult;
import io.pgbaton.cli.check.NodeChecks;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Csv;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.NodeStatus;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton node check`: runs health checks on one node, with output for monitoring systems.
@Command(
        name = "check",
        description = {
            "Runs health checks on one node. By default it runs all checks, prints one line for each, and exits with status 0 or 25.",
            "If you select a single check, the exit status is 0 for OK, 1 for WARNING, 2 for CRITICAL and 3 for UNKNOWN.",
            "Thresholds are read from the configuration file: replication_lag_warning and replication_lag_critical (default: 300 and 600 s), archive_ready_warning and archive_ready_critical (default: 16 and 128 files)."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton node check -f /etc/pgbaton/agent.conf",
            "  pgbaton node check --cluster orders --node-id 2 --replication-lag --nagios",
            "  pgbaton node check --cluster orders --node-name orders-2 --json"
        })
public final class NodeCheckCommand implements Verb {

    @Mixin
    private NodeStatusSelector node = new NodeStatusSelector();

    @ArgGroup
    private SingleCheck single = new SingleCheck();

    @ArgGroup
    private Format format = new Format();

    static final class SingleCheck {
        @Option(names = "--role", description = "Check that the server runs in its registered role")
        boolean role;

        @Option(names = "--replication-lag", description = "Check the replication lag, in seconds")
        boolean lag;

        @Option(names = "--archive-ready", description = "Check the number of WAL segments waiting for archive_command")
        boolean archive;

        @Option(names = "--upstream", description = "Check that the standby is streaming from an upstream node")
        boolean upstream;

        @Option(names = "--downstream", description = "Check that all of the node's standbys are streaming")
        boolean downstream;

        @Option(names = "--slots", description = "Check for inactive physical replication slots")
        boolean slots;

        @Option(names = "--missing-slots", description = "Check that each downstream node has a replication slot")
        boolean missingSlots;

        @Option(
                names = "--lease",
                description = "Check that the node holds a lease if it is the primary, and none otherwise")
        boolean lease;

        @Option(
                names = {"--agent", "--repmgrd"},
                description = "Check that the node's agent is sending heartbeats")
        boolean agent;

        Optional<Check> chosen() {
            Map<Check, Boolean> selected = new EnumMap<>(Check.class);
            selected.put(Check.ROLE, role);
            selected.put(Check.REPLICATION_LAG, lag);
            selected.put(Check.ARCHIVE_READY, archive);
            selected.put(Check.UPSTREAM, upstream);
            selected.put(Check.DOWNSTREAM, downstream);
            selected.put(Check.SLOTS, slots);
            selected.put(Check.MISSING_SLOTS, missingSlots);
            selected.put(Check.LEASE, lease);
            selected.put(Check.AGENT, agent);
            return selected.entrySet().stream()
                    .filter(Map.Entry::getValue)
                    .map(Map.Entry::getKey)
                    .findFirst();
        }
    }

    static final class Format {
        @Option(names = "--csv", description = "Print \"item\",\"STATUS\",\"details\" lines in repmgr's CSV format")
        boolean csv;

        @Option(
                names = "--nagios",
                description = "Print one line in Nagios format, with performance data; requires a single check")
        boolean nagios;

        @Option(names = "--json", description = "Print the results as JSON")
        boolean json;
    }

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.CHECK_WARNING, ExitCode.CHECK_CRITICAL, ExitCode.CHECK_UNKNOWN, ExitCode.ISSUES_FOUND);
    }

    @Override
    public ExitCode call(Session session) {
        Optional<Check> chosen = single.chosen();
        if (format.nagios && chosen.isEmpty()) {
            throw CommandFailed.badConfig("--nagios requires a single check: " + Check.ROLE.option() + ", "
                    + Check.REPLICATION_LAG.option() + ", ... (see pgbaton node check --help)");
        }
        if (format.csv && chosen.isPresent()) {
            throw CommandFailed.badConfig("--csv cannot be used with a single check: omit "
                    + chosen.get().option() + ", or use --nagios or --json");
        }
        ClusterStatus cluster = session.monitor().cluster(session.requiredCluster());
        NodeStatus status = node.select(cluster, session);
        NodeChecks checks = new NodeChecks(
                cluster,
                status,
                NodeStatusSelector.queryAgent(session.agent(status.profile()), session),
                session.thresholds());
        return chosen.map(check -> reportOne(session, check, checks.run(check)))
                .orElseGet(() -> reportAll(session, status, checks));
    }

    private ExitCode reportOne(Session session, Check check, CheckResult result) {
        if (format.json) {
            session.printJson(Line.of(check, result));
        } else {
            session.print(format.nagios ? result.nagios(check) : result.text());
        }
        return result.level().exitCode();
    }

    private ExitCode reportAll(Session session, NodeStatus status, NodeChecks checks) {
        Map<Check, CheckResult> results = new EnumMap<>(Check.class);
        for (Check check : Check.values()) {
            results.put(check, checks.run(check));
        }
        print(session, status, results);
        return results.values().stream().allMatch(result -> result.level() == CheckResult.Level.OK)
                ? ExitCode.SUCCESS
                : ExitCode.ISSUES_FOUND;
    }

    private void print(Session session, NodeStatus status, Map<Check, CheckResult> results) {
        if (format.json) {
            List<Line> lines = new ArrayList<>();
            results.forEach((check, result) -> lines.add(Line.of(check, result)));
            session.printJson(lines);
            return;
        }
        if (!format.csv) {
            session.print("Node \"" + status.profile().name() + "\":");
        }
        results.forEach((check, result) ->
                session.print(format.csv ? csv(check, result) : "\t" + check.title() + ": " + result.text()));
    }

    private static String csv(Check check, CheckResult result) {
        return Csv.quotedLine(check.title(), result.level(), result.details());
    }

    /// One result for `--json`, such as `{"check": "REPLICATION_LAG", "status": "OK", "details": "0 seconds",
    /// "measured": ["lag=0;300;600"]}`.
    record Line(Check check, CheckResult.Level status, String details, List<String> measured) {
        static Line of(Check check, CheckResult result) {
            return new Line(
                    check,
                    result.level(),
                    result.details(),
                    result.measured().stream()
                            .map(CheckResult.Measure::toString)
                            .toList());
        }
    }
}
