package io.pgbaton.fleet.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.plan.FleetState;
import io.pgbaton.fleet.plan.StateFile;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.ProcessId;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreflightTest {

    @TempDir
    private Path root;

    @Test
    void reportsBusyPortWithPurposeAndHolder() throws Exception {
        int port = FreePort.next();
        FleetPlan plan = FleetPlan.defaults(port, 1);
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> Preflight.requirePorts(plan.ports(), plan))
                    .isInstanceOf(FleetException.class)
                    .hasMessageContaining("Port " + port)
                    .hasMessageContaining("Kafka broker 1")
                    .hasMessageContaining("pid " + ProcessHandle.current().pid())
                    .hasMessageContaining("--base-port");
        }
    }

    @Test
    void rejectsDirectoryOfRunningFleet() {
        writeState(ProcessHandle.current().pid(), FleetState::completed);

        assertThatThrownBy(() -> Preflight.clearDirectory(new FleetDirectory(root)))
                .hasMessageContaining("already running")
                .hasMessageContaining("./sandbox down");
    }

    @Test
    void reportsProcessesOfPartiallyStartedFleet() {
        writeState(ProcessHandle.current().pid(), state -> state);

        assertThatThrownBy(() -> Preflight.clearDirectory(new FleetDirectory(root)))
                .hasMessageContaining("partially started")
                .hasMessageContaining("failover");
    }

    @Test
    void clearsDirectoryOfStoppedFleet() {
        StateFile file = new StateFile(root.resolve("fleet.json"));
        file.write(StateFile.fresh(FleetPlan.defaults(21_000, 1)).with("failover", new ProcessId(1, -1)));

        Preflight.clearDirectory(new FleetDirectory(root));

        assertThat(root).doesNotExist();
    }

    @Test
    void rejectsDirectoryWithUnrelatedFiles() throws Exception {
        Files.writeString(root.resolve("thesis.txt"), "years of work");

        assertThatThrownBy(() -> Preflight.clearDirectory(new FleetDirectory(root)))
                .hasMessageContaining("not a sandbox");
        assertThat(root.resolve("thesis.txt")).exists();
    }

    private void writeState(long pid, UnaryOperator<FleetState> transform) {
        StateFile file = new StateFile(root.resolve("fleet.json"));
        FleetState state = StateFile.fresh(FleetPlan.defaults(21_000, 1))
                .with("failover", ProcessId.of(pid).orElseThrow());
        file.write(transform.apply(state));
    }
}
