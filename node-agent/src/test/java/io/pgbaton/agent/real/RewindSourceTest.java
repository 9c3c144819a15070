package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.OsUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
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
        first.reconfigure("pg_bindir", programs(first, called).toString());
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

    /// Returns a directory of PostgreSQL's programs in which the first call of `pg_rewind` fails to connect to the
    /// source.
    private static Path programs(TestNode node, Path called) throws IOException {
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
                        "[ -e '" + called + "' ] && exec '" + real + "/pg_rewind' \"$@\"",
                        ": > '" + called + "'",
                        "exec '" + real + "/pg_rewind' -D \"$2\" --source-server 'host=127.0.0.1 port="
                                + FreePort.next() + "'"));
        Files.setPosixFilePermissions(rewind, PosixFilePermissions.fromString("rwxr-xr-x"));
        OsUser.forServers().own(all);
        return all;
    }
}
