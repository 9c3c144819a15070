package io.pgbaton.agent.failover;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.decide.ValidationCommand;
import io.pgbaton.agent.peer.PeerHttp;
import io.pgbaton.agent.peer.VisibleNodes;
import io.pgbaton.agent.postgres.ChildProcesses;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.Term;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/// Runs `failover_validation_command` to decide whether this node may be elected (rule F5). Once the command has
/// succeeded, it is not run again in the same election.
final class FailoverValidation {

    private static final int MAX_OUTPUT_BYTES = 4_000;

    private final AgentConfig.Node node;
    private final DecisionLogState decisions;
    private final VisibleNodes visibleNodes;
    private Term allowedTerm = Term.NONE;

    FailoverValidation(AgentConfig.Node node, DecisionLogState decisions, PeerHttp http) {
        this.node = node;
        this.visibleNodes = new VisibleNodes(http);
        this.decisions = decisions;
    }

    sealed interface Verdict {

        record Allowed() implements Verdict {}

        record Refused(String reason) implements Verdict {}

        /// The election has ended, so the result is not needed.
        record Superseded() implements Verdict {}
    }

    Verdict validate(Decision.Freeze election) {
        String command = node.election().validation().command();
        ClusterView view = decisions.log().view();
        if (command.isEmpty()
                || allowedTerm.equals(election.term())
                || ValidationCommand.isOperatorRequested(view.phase())) {
            return new Verdict.Allowed();
        }
        try {
            int visible = command.contains("%v") ? visibleNodes.visible(view, node.id()) : 0;
            Verdict verdict =
                    run(new ValidationCommand(command, node.id(), node.name()).expand(view, visible), election);
            allowedTerm = verdict instanceof Verdict.Allowed ? election.term() : allowedTerm;
            return verdict;
        } catch (IOException e) {
            return new Verdict.Refused("cannot run failover_validation_command: " + e.getMessage());
        }
    }

    private Verdict run(String command, Decision.Freeze election) throws IOException {
        Process process =
                ChildProcesses.builder(List.of("sh", "-c", command), Map.of()).start();
        try {
            process.getOutputStream().close();
            AtomicReference<String> output = new AtomicReference<>("");
            Thread reader = Thread.ofVirtual().start(() -> output.set(read(process.getInputStream())));
            boolean finished = Pause.until(
                    () -> !process.isAlive() || isSuperseded(election),
                    node.election().validation().timeout(),
                    10);
            if (process.isAlive()) {
                return finished ? new Verdict.Superseded() : new Verdict.Refused(timeoutMessage());
            }
            reader.join(Duration.ofMillis(500));
            return process.exitValue() == 0
                    ? new Verdict.Allowed()
                    : new Verdict.Refused(reason(process.exitValue(), output.get()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Verdict.Superseded();
        } finally {
            ChildProcesses.killTree(process);
        }
    }

    private boolean isSuperseded(Decision.Freeze election) {
        return decisions
                .log()
                .orders()
                .openElection()
                .filter(open -> open.term().equals(election.term()))
                .isEmpty();
    }

    private String timeoutMessage() {
        return "failover_validation_command timed out after "
                + node.election().validation().timeout().toMillis() + " ms";
    }

    private static String reason(int status, String output) {
        String last = output.lines()
                .filter(line -> !line.isBlank())
                .reduce((_, line) -> line)
                .orElse("");
        return "failover_validation_command exited with status " + status + (last.isEmpty() ? "" : ": " + last.strip());
    }

    private static String read(InputStream source) {
        try {
            String text = new String(source.readNBytes(MAX_OUTPUT_BYTES), StandardCharsets.UTF_8);
            source.transferTo(OutputStream.nullOutputStream());
            return text;
        } catch (IOException e) {
            return "";
        }
    }
}
