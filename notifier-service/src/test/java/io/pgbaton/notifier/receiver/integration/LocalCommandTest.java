package io.pgbaton.notifier.receiver.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.contract.ContractServer;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalCommandTest {

    private static final String SHELL_METACHARACTERS = "a 'b' \"c\" $(touch oops) `touch oops`; touch oops & * %d\0";

    @TempDir
    private Path directory;

    private AttemptOutcome run(String command, ClusterEvent event) throws InterruptedException {
        return ContractServer.deliver(new LocalCommand("c", "cd " + directory + " && " + command), event);
    }

    /// Uses the example from repmgr's documentation, with a script that records its arguments.
    @Test
    void runsRepmgrCommandUnchanged() throws Exception {
        Path script = directory.resolve("script");
        Files.writeString(script, "#!/bin/sh\nprintf '%s\\n' \"$#\" \"$@\" > called\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();

        AttemptOutcome outcome = run(
                script + " %n %e %s \"%t\" \"%d\" %p",
                Events.of(EventKind.FAILOVER_PROMOTE, "orders", "n2 is primary, n1 was lost"));

        assertThat(outcome).isEqualTo(new AttemptOutcome.Delivered("exit code 0"));
        assertThat(Files.readAllLines(directory.resolve("called")))
                .startsWith("6", "2", "repmgrd_failover_promote", "1")
                .endsWith("n2 is primary, n1 was lost", "")
                .element(4)
                .asString()
                .matches("2026-11-2\\d \\d\\d:\\d\\d:06\\.789000[+-Z].*");
    }

    /// repmgr's documentation specifies which events have these placeholders.
    @Test
    void expandsOtherNodePlaceholders() throws Exception {
        assertThat(otherNodeValues(Map.of("former_primary", "1"))).isEqualTo("1||");
        assertThat(otherNodeValues(
                        Map.of("upstream", "2", "upstream_name", "n2", "upstream_conninfo", "host=b port=5432")))
                .isEqualTo("2|host=b port=5432|n2");
        assertThat(otherNodeValues(Map.of("primary", "1", "primary_name", "n1", "primary_conninfo", "host=a")))
                .isEqualTo("1|host=a|n1");
    }

    private String otherNodeValues(Map<String, String> data) throws Exception {
        ClusterEvent event = Events.failover("orders");
        ClusterEvent.Outcome outcome = event.outcome();
        run(
                "printf '%%s|%%s|%%s' %p \"%c\" %a > output",
                new ClusterEvent(
                        event.id(),
                        event.at(),
                        event.cluster(),
                        event.subject(),
                        new ClusterEvent.Outcome(true, outcome.severity(), outcome.details(), data)));
        return Files.readString(directory.resolve("output"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"%d", "\"%d\"", "'%d'", "\\\"%d\\\"", "\"it's %d\"", "'say \"%d\"'", "100%% %d"})
    void neverExecutesEventText(String quoted) throws Exception {
        run("printf %%s " + quoted + " > output", Events.of(EventKind.SERVER_DOWN, "orders", SHELL_METACHARACTERS));

        assertThat(Files.readString(directory.resolve("output")))
                .contains("a 'b' \"c\" $(touch oops) `touch oops`; touch");
        assertThat(directory.resolve("oops")).doesNotExist();
    }

    @Test
    void escapesControlCharacters() throws Exception {
        run("printf %%s %d > output", Events.of(EventKind.SERVER_DOWN, "orders", "a\u0000b\u001b[2Kc"));

        assertThat(Files.readString(directory.resolve("output"))).isEqualTo("a\\x00b\\x1b[2Kc");
    }

    @Test
    void reportsNonZeroExitStatusWithOutput() throws Exception {
        assertThat(run("echo no such pager >&2; exit 3", Events.failover("orders")))
                .isEqualTo(AttemptOutcome.Failed.because("exit code 3: no such pager"));
    }

    @Test
    void doesNotPassServiceEnvironment() throws Exception {
        run("env > environment", Events.failover("orders"));

        assertThat(Files.readAllLines(directory.resolve("environment")))
                .allMatch(line -> line.matches("(PATH|HOME|LANG|LC_ALL|TZ|PGBATON_[NESTDPCA]|PWD|OLDPWD|SHLVL|_)=.*"));
    }
}
