package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.request.CloneOptions;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealCluster
@Tag("patroni")
class UserCommandsTest {

    private static final String BACKUP = PostgresBinaries.find().program("pg_basebackup")
            + " -c fast -D \"$PGBATON_CLONE_DIRECTORY\" -d \"$PGBATON_CLONE_SOURCE\"";

    @Test
    void clonesByCommandAndPromotesOnlyAfterHookSucceeds(TestCluster cluster) throws IOException {
        TestNode first = cluster.node(1, "pg_ctl_options = ''");
        first.server.initdb();
        first.reconfigure(
                "pg_ctl_options",
                "-o \"--port=\\\"" + first.server.port() + "\\\" -k \\\"" + first.createDirectory("socket directory")
                        + "\\\"\"");
        cluster.firstPrimary(first);
        first.server.execute("CREATE TABLE t AS SELECT generate_series(1, 1000) AS n");
        Path gate = first.createDirectory("gate").resolve("open");
        TestNode second = cluster.standby(
                2,
                "clone_command = '" + BACKUP + "'",
                "pre_promote_command = 'echo fencing $PGBATON_FORMER_PRIMARY; test -e " + gate + "'");
        cluster.awaitEvent(2, EventKind.STANDBY_CLONE, "copied with clone_command");
        first.killHost();
        cluster.freeze(second);
        cluster.choose(2, null);
        cluster.awaitEvent(2, EventKind.PROMOTE_ERROR, "pre_promote_command failed");
        second.awaitValue("SELECT pg_is_in_recovery()", "t");
        assertThat(second.stateDirectory().resolve("pre-promote.log")).content().startsWith("fencing");
        Files.createFile(gate);
        cluster.freeze(second);
        cluster.promote(2, null);
        assertThat(second.server.query("SELECT count(*) FROM t")).isEqualTo("1000");
    }

    @Test
    void rejectsCopyOfAnotherCluster(TestCluster cluster) {
        cluster.primary(1);
        TestNode second = cluster.node(
                2,
                "clone_command = '" + PostgresBinaries.find().program("initdb")
                        + " -N \"$PGBATON_CLONE_DIRECTORY.new\" && mv -T \"$PGBATON_CLONE_DIRECTORY.new\" \"$PGBATON_CLONE_DIRECTORY\"'");
        cluster.startClone(second, CloneOptions.NONE);
        second.awaitLogged("the copy made by clone_command has system identifier");
        assertThat(second.server.dataDirectory().resolve("PG_VERSION")).doesNotExist();
    }
}
