package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.request.CloneOptions;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealCluster
@Tag("agent")
class RewindSourceTest {

    @Test
    void retriesRewindInsteadOfCloningIfSourceIsBrieflyUnreachable(TestCluster cluster) throws IOException {
        TestNode first = cluster.node(1);
        Path called = first.configurationFile().resolveSibling("bin").resolve("called");
        first.reconfigure(
                "pg_bindir",
                programs(
                                first,
                                called,
                                "exec \"$real\" -D \"$2\" --source-server 'host=127.0.0.1 port=" + FreePort.next()
                                        + "'")
                        .toString());
        first.server.initdb("max_connections = 100");
        cluster.firstPrimary(first);
        cluster.standby(2);
        first.refuseStandbys();
        first.server.execute("CREATE TABLE lost AS SELECT 1");
        cluster.crashPostmaster(first);
        cluster.freeze(true, 1);
        cluster.promote(2, null);

        assertThat(cluster.awaitEvent(1, EventKind.NODE_REJOIN).details()).contains("rewound");
        assertThat(called).exists();
    }

    @Test
    void endsRewindAndCloneFromFrozenPrimaryOnceItIsReplaced(TestCluster cluster) throws IOException {
        TestNode first = cluster.node(1);
        Path called = first.configurationFile().resolveSibling("bin").resolve("called");
        first.reconfigure("pg_bindir", programs(first, called, "exec sleep 600").toString());
        first.server.initdb("max_connections = 100");
        cluster.firstPrimary(first);
        TestNode second = cluster.standby(2);
        TestNode third = cluster.standby(3);
        first.refuseStandbys();
        first.server.execute("CREATE TABLE lost AS SELECT 1");
        cluster.crashPostmaster(first);
        cluster.freeze(true, 2);
        cluster.promote(2, null);
        cluster.awaitFollowing(3);
        TestNode fourth = cluster.node(4, "pg_basebackup_options = '--max-rate=32k'");
        cluster.startClone(fourth, CloneOptions.NONE);
        cluster.await(4, beat -> beat.server().copying() != null);
        await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(called));

        second.killAgent();
        ProcessHandle postmaster = ProcessHandle.of(second.postmasterPid()).orElseThrow();
        Signal.STOP.sendTo(postmaster.pid());
        postmaster.children().forEach(child -> Signal.STOP.sendTo(child.pid()));
        cluster.freeze(third);
        cluster.promote(3, null);

        cluster.awaitFollowing(1);
        assertThat(cluster.awaitEvent(1, EventKind.NODE_REJOIN).details()).contains("rewound");
        fourth.awaitLogged("pg_basebackup: canceled");
    }

    /// Returns a directory of PostgreSQL's programs in which the first call of `pg_rewind` runs `instead`.
    private static Path programs(TestNode node, Path called, String instead) throws IOException {
        Path real = Path.of(node.server.binaries().program("pg_ctl")).getParent();
        Path all = Files.createDirectories(called.getParent());
        try (Stream<Path> programs = Files.list(real)) {
            for (Path program : programs.toList()) {
                if (!program.endsWith("pg_rewind")) {
                    Files.createSymbolicLink(all.resolve(program.getFileName()), program);
                }
            }
        }
        Path rewind = all.resolve("pg_rewind");
        Files.write(
                rewind,
                List.of(
                        "#!/bin/sh",
                        "real='" + real + "/pg_rewind'",
                        "[ -e '" + called + "' ] && exec \"$real\" \"$@\"",
                        ": > '" + called + "'",
                        instead));
        Files.setPosixFilePermissions(rewind, PosixFilePermissions.fromString("rwxr-xr-x"));
        OsUser.forServers().own(all);
        return all;
    }
}
