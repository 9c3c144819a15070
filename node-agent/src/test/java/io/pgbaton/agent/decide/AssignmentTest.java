package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AssignmentTest {

    private static final ClusterView STEADY = Situations.view(3, 5, 1, new Phase.Steady());

    /// `facts` lists what is true of the node. `view` is what it has read, or stored if it is offline.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # facts                   | view        | mode                | acts on the view
            read                      | steady      | MANAGED             | true
            read new                  | none        | MANAGED             | true
            read patroni              | steady      | MANAGED             | true
            read                      | provisional | PROVISIONAL         | true
            reading                   | steady      | WITHOUT_KAFKA       | false
            offline                   | steady      | WITHOUT_KAFKA       | true
            read detached             | detached    | DETACHED            | true
            read detached patroni     | detached    | DETACHED            | true
            offline detached source   | detached    | DETACHED            | true
            read detached             | steady      | DETACHED            | true
            read detached patroni     | steady      | WAITING_FOR_PATRONI | true
            read new patroni source   | none        | WAITING_FOR_PATRONI | true
            read new source           | none        | EXTERNAL            | true
            offline new source        | none        | EXTERNAL            | true
            read source               | removed     | EXTERNAL            | true
            read source               | steady      | MANAGED             | true
            read source               | none        | MANAGED             | true
            reading source            | removed     | WITHOUT_KAFKA       | false
            """)
    void choosesOneMode(String facts, String viewName, NodeMode mode, boolean acts) {
        List<String> has = List.of(facts.split(" "));
        ClusterView view = view(viewName);
        ClusterView read = has.contains("offline") ? view("none") : view;

        Assignment assignment = Assignment.of(
                new DecisionLog(Situations.ME, read, PendingCommands.NONE, 0, false),
                has.contains("new") ? NodeState.NEW : NodeState.NEW.adopt(new Term(5), 3),
                new Assignment.Facts(
                        has.contains("read"),
                        has.contains("offline") ? view : null,
                        has.contains("detached"),
                        has.contains("source")),
                () -> has.contains("patroni"));

        assertThat(assignment).isEqualTo(new Assignment(mode, acts ? view : view("none"), Situations.ME));
    }

    @Test
    void modeAndShutdownPrecedeOtherMoves() {
        Situations down = Situations.atTerm(5).steady(5, 1).serverIs(ServerState.STOPPED, Role.STANDBY);

        assertThat(down.next(NodeMode.MANAGED, false)).isInstanceOf(Move.Start.class);
        assertThat(down.next(NodeMode.MANAGED, true)).isInstanceOf(Move.Stay.class);
        assertThat(down.next(NodeMode.DETACHED, true)).isInstanceOf(Move.Attach.class);
        assertThat(down.next(NodeMode.WAITING_FOR_PATRONI, false)).isInstanceOf(Move.Stay.class);
    }

    /// Node 1 is the primary of the views that have one.
    static ClusterView view(String name) {
        ClusterView none = ClusterView.empty(Situations.CLUSTER);
        return switch (name) {
            case "none" -> none;
            case "removed" -> new ClusterView(none.cluster(), 4, none.reign(), none.phase(), List.of());
            case "electing" ->
                Situations.view(3, 5, 1, new Phase.Freezing(new Term(6), Reason.PRIMARY_SILENT, false, null));
            case "detached" -> STEADY.with(ClusterPolicy.NONE.withDetached(new ClusterPolicy.Detached("dba", null)));
            case "provisional" -> ProvisionalViews.forced(STEADY, new NodeId(1), new Term(5), "dba", List.of());
            default -> STEADY;
        };
    }
}
