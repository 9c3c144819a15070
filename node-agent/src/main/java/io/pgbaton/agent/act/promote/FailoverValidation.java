package io.pgbaton.agent.act.promote;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.moves.ValidationCommand;
import io.pgbaton.agent.peer.PeerHttp;
import io.pgbaton.agent.peer.VisibleNodes;
import io.pgbaton.agent.postgres.process.Niceness;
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
import java.util.concurrent.atomic.AtomicReference;

/// Runs `failover_validation_command` to decide whether this node may be elected (rule F5). Once the command has
/// succeeded, it is not run again in the same election.
final class FailoverValidation {

    private static final int MOST_OUTPUT = 4_000;

    private final AgentConfig.Node node;
    private final DecisionLogState decisions;
    private final VisibleNodes neighbours;
    private Term allowed = Term.NONE;

    FailoverValidation(AgentConfig.Node node, DecisionLogState decisions, PeerHttp http) {
        this.node = node;
        this.neighbours = new VisibleNodes(http);
        this.decisions = decisions;
    }

    sealed interface Verdict {

        record Allowed() implements Verdict {}

        record Refused(String words) implements Verdict {}

        /// The election has ended, so the result is not needed.
        record Overtaken() implements Verdict {}
    }

    Verdict of(Decision.Freeze election) {
        String command = node.election().validation().command();
        ClusterView view = decisions.log().view();
        if (command.isEmpty() || allowed.equals(election.term()) || ValidationCommand.isAskedFor(view.phase())) {
            return new Verdict.Allowed();
        }
        try {
            int visible = command.contains("%v") ? neighbours.visible(view, node.id()) : 0;
            Verdict verdict = run(new ValidationCommand(command, node.id(), node.name()).text(view, visible), election);
            allowed = verdict instanceof Verdict.Allowed ? election.term() : allowed;
            return verdict;
        } catch (IOException e) {
            return new Verdict.Refused("cannot run failover_validation_command: " + e.getMessage());
        }
    }

    private Verdict run(String command, Decision.Freeze election) throws IOException {
        Process process = new ProcessBuilder(Niceness.usual(List.of("sh", "-c", command)))
                .redirectErrorStream(true)
                .start();
        try {
            process.getOutputStream().close();
            AtomicReference<String> output = new AtomicReference<>("");
            Thread reader = Thread.ofVirtual().start(() -> output.set(read(process.getInputStream())));
            boolean over = Pause.until(
                    () -> !process.isAlive() || isOvertaken(election),
                    node.election().validation().timeout(),
                    10);
            if (process.isAlive()) {
                return over ? new Verdict.Overtaken() : new Verdict.Refused(tooLong());
            }
            reader.join(Duration.ofMillis(500));
            return process.exitValue() == 0
                    ? new Verdict.Allowed()
                    : new Verdict.Refused(words(process.exitValue(), output.get()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Verdict.Overtaken();
        } finally {
            end(process);
        }
    }

    private boolean isOvertaken(Decision.Freeze election) {
        return decisions
                .log()
                .orders()
                .openElection()
                .filter(open -> open.term().equals(election.term()))
                .isEmpty();
    }

    /// Kills the process and all its descendants.
    private static void end(Process process) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    private String tooLong() {
        return "failover_validation_command timed out after "
                + node.election().validation().timeout().toMillis() + " ms";
    }

    private static String words(int status, String output) {
        String last = output.lines()
                .filter(line -> !line.isBlank())
                .reduce((_, line) -> line)
                .orElse("");
        return "failover_validation_command exited with status " + status + (last.isEmpty() ? "" : ": " + last.strip());
    }

    private static String read(InputStream source) {
        try {
            String text = new String(source.readNBytes(MOST_OUTPUT), StandardCharsets.UTF_8);
            source.transferTo(OutputStream.nullOutputStream());
            return text;
        } catch (IOException e) {
            return "";
        }
    }
}
