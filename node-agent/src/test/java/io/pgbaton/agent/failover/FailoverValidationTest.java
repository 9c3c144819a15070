package io.pgbaton.agent.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.AgentFile;
import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.agent.peer.PeerHttp;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `failover_validation_command` as a real process.
class FailoverValidationTest {

    @TempDir
    private Path directory = Path.of("");

    private final Decision.Freeze election = new Decision.Freeze(new ClusterId("orders"), 5, new Term(4), true);
    private final DecisionLogState decisions =
            new DecisionLogState(DecisionLog.unread(election.cluster(), new NodeId(2)));

    @BeforeEach
    void openAnElection() {
        view(5, new Phase.Freezing(election.term(), Reason.PRIMARY_SILENT, true, null));
        decisions.read(election);
    }

    private void view(long version, Phase phase) {
        ClusterView.Reign reign = new ClusterView.Reign(new Term(3), new NodeId(1), null, null);
        ClusterView view = new ClusterView(election.cluster(), version, reign, phase, List.of());
        decisions.read(new Decision.ViewChanged(view, version - 1, Reason.NODE_CHANGED, "by the test"));
    }

    private FailoverValidation validation(String command, String timeout) throws IOException {
        Path file = Files.writeString(directory.resolve("agent.conf"), """
                node_id=2
                node_name='n2'
                conninfo='host=db2 user=repmgr dbname=repmgr'
                data_directory='/srv/pg'
                cluster='orders'
                bus='127.0.0.1:9092'
                failover_validation_command='%s'
                failover_validation_timeout=%s
                """.formatted(command, timeout));
        AgentConfig config = AgentFile.load(file).config();
        return new FailoverValidation(config.node(), decisions, new PeerHttp(config, Optional.empty()));
    }

    @Test
    void exitStatusZeroAllowsAndIsCachedPerElection() throws IOException {
        Path ran = directory.resolve("ran");
        FailoverValidation validation = validation("echo %n %a >> " + ran, "5s");
        assertThat(validation.validate(election)).isEqualTo(new FailoverValidation.Verdict.Allowed());
        assertThat(validation.validate(election)).isEqualTo(new FailoverValidation.Verdict.Allowed());
        assertThat(ran).hasContent("2 n2");
    }

    @Test
    void nonZeroExitStatusRejectsWithCommandOutput() throws IOException {
        assertThat(validation("echo not in this rack; exit 3", "5s").validate(election))
                .isEqualTo(new FailoverValidation.Verdict.Refused(
                        "failover_validation_command exited with status 3: not in this rack"));
    }

    @Test
    void killsCommandAndChildrenOnTimeout() throws IOException {
        Path pid = directory.resolve("pid");
        FailoverValidation.Verdict verdict =
                validation("sleep 600 & echo $! > " + pid + "; wait", "3s").validate(election);
        assertThat(verdict)
                .isEqualTo(
                        new FailoverValidation.Verdict.Refused("failover_validation_command timed out after 3000 ms"));
        long child = Long.parseLong(Files.readString(pid).strip());
        Awaitility.await("the child process to exit")
                .atMost(Duration.ofSeconds(10))
                .until(() ->
                        ProcessHandle.of(child).filter(ProcessHandle::isAlive).isEmpty());
    }

    @Test
    void stopsWaitingWhenElectionEnds() throws IOException {
        FailoverValidation slow = validation("sleep 600", "60s");
        view(6, new Phase.Steady());
        assertThat(slow.validate(election)).isEqualTo(new FailoverValidation.Verdict.Superseded());
    }
}
