package io.pgbaton.failover.run;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A simulated agent and server for the warm-up. It sends the reports and responses that the protocol requires.
final class WarmUpAgent {

    private static final SystemId SYSTEM = new SystemId("1");
    private static final Lsn END = new Lsn(0x3000000);

    private final ClusterId cluster;
    private final NodeId node;
    private ClusterView view;
    private ServerState state = ServerState.RUNNING;
    private Role role = Role.STANDBY;
    private Term term = Term.NONE;
    private Term promised = Term.NONE;
    private Term fenced = Term.NONE;
    private long timeline = 1;
    private @Nullable NodeId upstream;
    private Decision.@Nullable Claim claim;
    private boolean sent;
    private boolean gone;
    private long sequence;

    WarmUpAgent(ClusterId cluster, int node) {
        this.cluster = cluster;
        this.node = new NodeId(node);
        this.view = ClusterView.empty(cluster);
    }

    NodeId node() {
        return node;
    }

    /// Simulates a postmaster crash, after which the agent releases the lease (rule L4).
    void crash() {
        fence();
        state = ServerState.CRASHED;
    }

    /// Simulates the loss of the host. The agent stops reporting.
    void loseHost() {
        gone = true;
    }

    /// Simulates the return of the host.
    void restoreHost() {
        gone = false;
        fence();
    }

    private void fence() {
        fenced = Term.highest(fenced, term);
        role = Role.STANDBY;
        upstream = null;
        claim = null;
    }

    List<Report> reports() {
        return gone ? List.of() : List.of(described(), heartbeat());
    }

    private NodeDescribed described() {
        NodeProfile profile = new NodeProfile(
                "n" + node,
                NodeProfile.Kind.SERVER,
                new NodeProfile.Election(100, "default", true),
                new NodeProfile.Address("host=127.0.0.1 port=1", "http://127.0.0.1:1"),
                new NodeProfile.Software("rehearsal", 150000, "rehearsal"));
        return new NodeDescribed(cluster, node, "rehearsal", profile, null, null);
    }

    private Heartbeat heartbeat() {
        boolean runs = state == ServerState.RUNNING;
        boolean primary = runs && role == Role.PRIMARY;
        Heartbeat.Wal wal = primary
                ? new Heartbeat.Wal(new Timeline(timeline), END, END, null, null)
                : new Heartbeat.Wal(new Timeline(timeline), null, END, END, END);
        String receiver = upstream == null ? null : "streaming";
        Heartbeat.Replication replication = new Heartbeat.Replication(upstream, receiver, 0L, 0L, List.of());
        return new Heartbeat(
                cluster,
                node,
                new Heartbeat.Beat("rehearsal", ++sequence, 500),
                new Heartbeat.Standing(term, promised, fenced, view.version()),
                new Heartbeat.Server(state, runs ? role : null, SYSTEM, runs ? wal : null, runs ? replication : null));
    }

    /// Returns the agent's responses to a record from the decision log.
    List<Report> read(Decision decision) {
        return switch (decision) {
            case Decision.ViewChanged changed -> enter(changed.view());
            case Decision.Inspect _ -> List.of();
            case Decision.Claim own -> own.equals(claim) ? becomePrimary(own.term()) : List.of();
            case Decision.Freeze freeze ->
                gone ? List.of() : answer(freeze.term()).stream().toList();
            case Decision.NodeCommand command -> command.node().equals(node) && !gone ? execute(command) : List.of();
        };
    }

    private List<Report> enter(ClusterView next) {
        view = next;
        boolean other = view.phase() instanceof Phase.Promoting && !view.isPrimary(node);
        if (other && role == Role.PRIMARY && view.term().isAbove(term)) {
            fence();
        }
        return List.of();
    }

    private List<Report> becomePrimary(Term next) {
        claim = null;
        role = Role.PRIMARY;
        term = next;
        promised = next;
        timeline++;
        upstream = null;
        return reports();
    }

    private Optional<Report> answer(Term next) {
        if (state != ServerState.RUNNING || role == Role.PRIMARY || promised.isAbove(next)) {
            return Optional.empty();
        }
        promised = next;
        upstream = null;
        FreezeAnswer.Position end = new FreezeAnswer.Position(new Timeline(timeline), END, END);
        List<FreezeAnswer.Took> steps = List.of(
                new FreezeAnswer.Took(FreezeAnswer.Step.SERVER.key(), 1),
                new FreezeAnswer.Took(FreezeAnswer.Step.RECEIVER.key(), 1));
        return Optional.of(FreezeAnswer.promised(cluster, node, next, end).after(steps));
    }

    private List<Report> execute(Decision.NodeCommand command) {
        switch (command) {
            case Decision.Promote promote -> {
                claim = new Decision.Claim(
                        cluster, view.version(), promote.term(), node, "rehearsal-" + promote.term());
                sent = false;
            }
            case Decision.Follow follow -> follow(follow.upstream(), follow.term());
            case Decision.Rejoin rejoin -> follow(rejoin.how().upstream(), rejoin.term());
            case Decision.Fence fence -> {
                fenced = Term.highest(fenced, fence.term());
                fence();
            }
            // the warm-up never sends these commands
            case Decision.Clone _, Decision.Start _, Decision.Stop _, Decision.Serve _ -> {}
        }
        return reports();
    }

    private void follow(NodeId primary, Term under) {
        state = ServerState.RUNNING;
        role = Role.STANDBY;
        upstream = primary;
        term = Term.highest(term, under);
        timeline = Optional.ofNullable(view.reign().timeline())
                .map(Timeline::value)
                .orElse(timeline);
    }

    /// Returns the claim to write to the decision log, once.
    Optional<Decision.Claim> pendingClaim() {
        boolean due = claim != null && !sent && !gone;
        sent = true;
        return due ? Optional.ofNullable(claim) : Optional.empty();
    }
}
