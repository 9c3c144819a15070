package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.operation.ClusterParameters;
import io.pgbaton.contracts.operation.ManagedState;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TermConsentTest {

    private static final NodeId PRIMARY = new NodeId(1);
    private static final ClusterView KNOWN = Situations.view(4, 1, 1, new Phase.Steady());
    private static final ClusterView FORCED =
            ProvisionalViews.forced(KNOWN, new NodeId(3), new Term(1), "root", List.of(PRIMARY));
    private static final NodeState STATE = NodeState.NEW.adopt(new Term(1), 4);

    @Test
    void refusesAnEmergencyPromotionWhileItsGrantIsActive() {
        assertThat(consent(STATE, false).objection(FORCED)).isEmpty();
        assertThat(consent(STATE, true).objection(FORCED).orElseThrow()).contains("in contact with a primary");
    }

    @Test
    void refusesATermThatItHasPromisedToAnotherNode() {
        assertThat(consent(STATE.promise(FORCED.term()), false)
                        .objection(FORCED)
                        .orElseThrow())
                .contains("promised");
    }

    @Test
    void ignoresTheParametersOfAPeer() {
        ManagedState foreign = new ManagedState(
                null, null, new ClusterParameters(Map.of("archive_command", "true"), List.of()), List.of(), List.of());

        assertThat(consent(STATE, false).trusted(FORCED.with(FORCED.policy().with(foreign))))
                .isEqualTo(FORCED);
    }

    @Test
    void countsWalThatIsNotReplayedYet() {
        assertThat(TermConsent.hasReceivedMore(standby(900, 100), standby(500, 500)))
                .isTrue();
        assertThat(TermConsent.hasReceivedMore(standby(500, 500), standby(900, 100)))
                .isFalse();
    }

    @Test
    void primaryResumesOnlyIfNoStandbyCanHaveACompleteRecordThatItLacks() {
        Heartbeat own = standby(500, 500);
        Heartbeat stopped = new Heartbeat(
                own.cluster(),
                own.node(),
                own.beat(),
                own.standing(),
                new Heartbeat.Server(ServerState.STOPPED, null, Situations.SYSTEM, null, null));

        assertThat(List.of(standby(501, 501), standby(900, 100), stopped))
                .allMatch(other -> TermConsent.preventsResumption(other, own));
        assertThat(List.of(standby(900, 500), standby(500, 100), own))
                .noneMatch(other -> TermConsent.preventsResumption(other, own));
    }

    private static TermConsent consent(NodeState state, boolean granted) {
        return new TermConsent(KNOWN, state, LeaseClock.none(Situations.RULES), standby(1, 1), granted, false);
    }

    private static Heartbeat standby(long received, long replayed) {
        return new Heartbeat(
                Situations.CLUSTER,
                Situations.ME,
                new Heartbeat.Beat("boot", 1, 500),
                new Heartbeat.Standing(new Term(1), new Term(1), Term.NONE, 4),
                new Heartbeat.Server(
                        ServerState.RUNNING,
                        Role.STANDBY,
                        Situations.SYSTEM,
                        new Heartbeat.Wal(
                                new Timeline(1), null, new Lsn(received), new Lsn(received), new Lsn(replayed)),
                        null));
    }
}
