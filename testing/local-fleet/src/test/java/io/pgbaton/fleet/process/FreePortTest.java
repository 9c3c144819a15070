package io.pgbaton.fleet.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FreePortTest {

    /// Two independent random samples of this size would share about 35 ports.
    private static final int PORTS = 500;

    /// Prints a fleet's base port and single ports, without listening on them.
    static final class OtherProcess {

        private OtherProcess() {}

        static void main() {
            allocate().forEach(System.out::println);
        }
    }

    private static List<Integer> allocate() {
        return IntStream.concat(
                        IntStream.of(FreePort.nextFleetRange()),
                        IntStream.generate(FreePort::next).limit(PORTS))
                .boxed()
                .toList();
    }

    @Test
    void anotherProcessIsNotGivenThePortsOfStoppedServers() throws IOException {
        List<Integer> own = allocate();

        Process other = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                        OtherProcess.class.getName())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();

        assertThat(own).doesNotHaveDuplicates();
        try (var output = other.inputReader()) {
            assertThat(output.lines().map(Integer::valueOf)).hasSize(PORTS + 1).doesNotContainAnyElementsOf(own);
        }
    }

    @Test
    void reusesTheRangeOfAStoppedFleet() {
        int first = FreePort.nextFleetRange();

        assertThat(FreePort.nextFleetRange()).isEqualTo(first);
    }
}
