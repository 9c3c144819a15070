package io.pgbaton.agent.failover;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.decide.PromotionStep;
import io.pgbaton.agent.postgres.ChildProcesses;
import io.pgbaton.contracts.decision.ClusterView;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One run of `pre_promote_command` (rule F7a). It never blocks, so the promotion keeps checking its lease.
final class PrePromoteHook implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PrePromoteHook.class);

    private final AgentConfig config;
    private final AgentConfig.Validation hook;
    private @Nullable Process process;
    private long deadline;

    PrePromoteHook(AgentConfig config) {
        this.config = config;
        this.hook = config.automation().prePromote();
    }

    PromotionStep.Hook initialState() {
        return hook.command().isBlank() ? PromotionStep.Hook.PASSED : PromotionStep.Hook.PENDING;
    }

    PromotionStep.Hook poll(ClusterView view) {
        if (process == null) {
            try {
                process = start(view);
            } catch (IOException e) {
                LOG.error("Failed to start pre_promote_command: {}", e.getMessage());
                return PromotionStep.Hook.FAILED;
            }
            deadline = System.nanoTime() + hook.timeout().toNanos();
        }
        if (process.isAlive()) {
            return System.nanoTime() - deadline < 0 ? PromotionStep.Hook.PENDING : PromotionStep.Hook.FAILED;
        }
        LOG.info("pre_promote_command exited with status {}", process.exitValue());
        return process.exitValue() == 0 ? PromotionStep.Hook.PASSED : PromotionStep.Hook.FAILED;
    }

    private Process start(ClusterView view) throws IOException {
        return ChildProcesses.builder(
                        List.of("sh", "-c", hook.command()),
                        Map.of(
                                "PGBATON_CLUSTER",
                                view.cluster().name(),
                                "PGBATON_NODE_NAME",
                                config.node().name(),
                                "PGBATON_TERM",
                                view.term().toString(),
                                "PGBATON_FORMER_PRIMARY",
                                view.reign()
                                        .held()
                                        .map(held -> view.nameOf(held.node()))
                                        .orElse("")))
                .redirectInput(new File("/dev/null"))
                .redirectOutput(config.local()
                        .stateDirectory()
                        .resolve("pre-promote.log")
                        .toFile())
                .start();
    }

    /// A command that outlived its promotion could fence the next primary.
    @Override
    public void close() {
        if (process != null && process.isAlive()) {
            ChildProcesses.killTree(process);
        }
    }
}
