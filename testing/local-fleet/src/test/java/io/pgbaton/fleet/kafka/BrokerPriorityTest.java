package io.pgbaton.fleet.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.fleet.process.DaemonCommand;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.Signal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("tools")
class BrokerPriorityTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @Test
    void brokerOfAFleetHasThePriorityOfTheAgents(@TempDir Path directory) throws Exception {
        Process probe = new ProcessBuilder("setsid", "sh", "-c", "echo -15 >/proc/self/autogroup").start();
        assumeTrue(probe.waitFor() == 0, "needs autogroup scheduling and the right to raise a priority");
        List<String> command = new BrokerLaunch(BrokerSettings.single(directory, FreePort.next(), FreePort.next()))
                .prepare(BrokerLaunch.Lifetime.ON_ITS_OWN);

        ProcessId broker = new DaemonCommand(command, Map.of(), directory.resolve("broker.log"))
                .start(new OsUser("root", "root", false, "", List.of(), false));
        try {
            assertThat(Deadline.in(TIMEOUT).await(() -> sessionOf(broker).contains("nice -15")))
                    .as("the broker's session has niceness -15")
                    .isTrue();
        } finally {
            broker.send(Signal.KILL);
            assertThat(Deadline.in(TIMEOUT).await(() -> !broker.isAlive())).isTrue();
        }
    }

    private static String sessionOf(ProcessId process) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), "autogroup"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
