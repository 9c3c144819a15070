package io.pgbaton.agent.decide;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeProfile;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Expands repmgr's placeholders in `failover_validation_command`:
///
/// - `%n`, `%a`: this node's ID and name
/// - `%u`, `%v`: the number of nodes that share its upstream, and how many of them are visible (both include this
///   node)
/// - `%t`: the number of registered nodes
/// - `%%`: a percent sign
public record ValidationCommand(String template, NodeId self, String name) {

    private static final Pattern PLACEHOLDER = Pattern.compile("%([navut%])");

    public String expand(ClusterView view, int visible) {
        return PLACEHOLDER
                .matcher(template)
                .replaceAll(found -> Matcher.quoteReplacement(
                        switch (found.group(1)) {
                            case "n" -> self.toString();
                            case "a" -> name;
                            case "v" -> Integer.toString(visible);
                            case "u" -> Integer.toString(siblings(view, self).size());
                            case "t" -> Integer.toString(view.members().size());
                            default -> "%";
                        }));
    }

    /// Returns the servers that take part in an election: this node and all others except the old primary.
    public static List<ClusterView.Member> siblings(ClusterView view, NodeId self) {
        return view.members().stream()
                .filter(member -> member.profile().kind() == NodeProfile.Kind.SERVER)
                .filter(member -> member.node().equals(self) || !view.isPrimary(member.node()))
                .toList();
    }

    /// Whether an operator requested this election, in which case the command is not run.
    public static boolean isOperatorRequested(Phase phase) {
        return phase instanceof Phase.Freezing freezing
                && freezing.switchover() != null
                && switch (freezing.cause()) {
                    case SWITCHOVER_REQUESTED, CHOSEN_BY_OPERATOR, LOSS_ACCEPTED -> true;
                    default -> false;
                };
    }
}
