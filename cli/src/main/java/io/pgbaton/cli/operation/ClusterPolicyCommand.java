package io.pgbaton.cli.operation;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.fleet.FleetSelector;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.policy.EffectivePolicy;
import io.pgbaton.contracts.policy.PolicySetting;
import io.pgbaton.contracts.text.PrintableText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pgbaton cluster policy`: manages the failover settings of clusters.
@Command(
        name = "policy",
        description = {
            "Shows or changes the failover policy of one cluster or a selection, without a restart. reset returns the named settings, or all of them, to their defaults.",
            "Settings: lease, hang_timeout, write_timeout, maximum_lag, on_crash (failover, lossless-failover or restart), minimum_failover_interval, synchronous_mode (off, on or strict), synchronous_standbys, synchronous_minimum, synchronous_zone_aware (off or on), synchronous_selection (quorum or priority), drain_time, permanent_slots, copy_member_slots (off or on) and maintenance_window. Only a reset that names permanent_slots removes them."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton cluster policy show orders",
            "  pgbaton cluster policy set orders --preset tolerant",
            "  pgbaton cluster policy set --label tier=1 synchronous_mode=on synchronous_zone_aware=on",
            "  pgbaton cluster policy set orders maintenance_window='sat,sun 02:00-04:00 Europe/Berlin'",
            "  pgbaton cluster policy reset --cluster orders lease"
        })
public final class ClusterPolicyCommand extends OperationVerb {

    private enum Action {
        SHOW,
        SET,
        RESET
    }

    @Parameters(index = "0", paramLabel = "ACTION", description = "show, set or reset")
    private Action action = Action.SHOW;

    @Parameters(
            index = "1..*",
            paramLabel = "[CLUSTER] ARGUMENT",
            description =
                    "Cluster name, unless an option selects the clusters. Then NAME=VALUE for set, or NAME for reset")
    private List<String> words = List.of();

    @Option(
            names = "--preset",
            paramLabel = "NAME",
            description =
                    "For set: the lease and timeouts of fast (3s, 2s, 10s), balanced (10s, 10s, 30s) or tolerant (30s, 30s, 1min)")
    private @Nullable String preset;

    @Override
    public ExitCode call(Session session) {
        if (action != Action.SET && preset != null) {
            throw CommandFailed.badConfig("--preset applies only to set");
        }
        boolean named = !words.isEmpty()
                && !words.getFirst().contains("=")
                && (action == Action.SHOW || !selection.isGiven(session));
        List<String> arguments = words.subList(named ? 1 : 0, words.size());
        if (action == Action.SHOW && !arguments.isEmpty()) {
            throw CommandFailed.badConfig("wrong number of arguments (see pgbaton cluster policy --help)");
        }
        FleetSelector selector = selection.orLocalCluster(session, named ? words.getFirst() : null);
        return switch (action) {
            case SHOW -> print(session, session.failover().policies(selector));
            case SET -> run(session, selector, () -> new OperationAction.SetPolicy(assignments(arguments), List.of()));
            case RESET ->
                run(
                        session,
                        selector,
                        () -> new OperationAction.SetPolicy(
                                Map.of(),
                                arguments.isEmpty()
                                        ? resetByDefault(session.failover().policies(selector))
                                        : arguments));
        };
    }

    /// An older service refuses a setting that it does not know. `synchronous_minimum` is reset with its mode, and
    /// `maintenance_window` is named only if a cluster has one.
    private static List<String> resetByDefault(List<EffectivePolicy> current) {
        return Stream.of(PolicySetting.values())
                .filter(setting -> switch (setting) {
                    case PERMANENT_SLOTS, SYNCHRONOUS_MINIMUM -> false;
                    case MAINTENANCE_WINDOW -> current.stream().anyMatch(policy -> policy.overrides(setting));
                    default -> true;
                })
                .map(PolicySetting::word)
                .toList();
    }

    private Map<String, String> assignments(List<String> arguments) {
        Map<String, String> values = new HashMap<>();
        for (String argument : arguments) {
            String[] pair = argument.split("=", 2);
            if (pair.length < 2) {
                throw new IllegalArgumentException(
                        "\"" + PrintableText.of(argument) + "\" is invalid: use NAME=VALUE or --preset NAME");
            }
            String name = PolicySetting.named(pair[0]).word();
            if (values.put(name, pair[1]) != null) {
                throw new IllegalArgumentException(name + " is specified twice");
            }
        }
        if (preset != null) {
            PolicySetting.preset(preset).forEach(values::putIfAbsent);
        }
        return values;
    }

    private ExitCode print(Session session, List<EffectivePolicy> policies) {
        if (options.isJson()) {
            session.printJson(policies);
            return ExitCode.SUCCESS;
        }
        for (EffectivePolicy policy : policies) {
            session.print("# " + policy.cluster());
            policy.settings()
                    .forEach(entry -> session.print("%-26s %-18s %s"
                            .formatted(entry.name(), Objects.toString(entry.value(), "per node"), entry.source())));
        }
        return ExitCode.SUCCESS;
    }
}
