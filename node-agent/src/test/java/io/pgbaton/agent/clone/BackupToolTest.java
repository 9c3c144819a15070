package io.pgbaton.agent.clone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.request.CloneOptions.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Uses abridged output of pgBackRest 2.45 and Barman 3.4, and the fields that later versions of Barman print.
class BackupToolTest {

    private static final Path INTO = Path.of("/data.pgbaton-clone/restored");
    private static final Map<Path, Path> MAPPING = Map.of(Path.of("/srv/fast"), Path.of("/mnt/fast"));

    private static final String PGBACKREST = """
            WARN: an option is deprecated
            [{"backup":[{"archive":{"start":"000000020000000000000002","stop":"000000020000000000000002"},
            "database":{"id":2,"repo-key":1},"info":{"size":23033565},"label":"20261126-160632F",
            "lsn":{"start":"0/2000028","stop":"0/2000100"},
            "tablespace":[{"destination":"/srv/fast","name":"fast","oid":16384}]}],
            "db":[{"id":1,"repo-key":1,"system-id":11,"version":"14"},
            {"id":2,"repo-key":1,"system-id":7712512248227431260,"version":"15"}],
            "status":{"code":0,"message":"ok"}}]
            """;

    private static final String BARMAN = """
            {"orders": {"backup_id": "20261126T160637", "base_backup_information": {"disk_usage_bytes": 23171311,
            "end_lsn": "0/5000000", "timeline": 3}, "status": "DONE",
            "tablespaces": [{"location": "/srv/fast", "name": "fast", "oid": 16384}]}}
            """;

    private static BackupTool tool(Tool tool) {
        return BackupTool.of(new AgentConfig.Backups(tool, "orders", Optional.of(Path.of("/etc/b.conf"))));
    }

    @Test
    void restoresLatestPgBackRestBackupAsStandby() throws IOException {
        BackupTool pgBackRest = tool(Tool.PGBACKREST);

        Backup backup = pgBackRest.latest(_ -> PGBACKREST);

        assertThat(backup)
                .isEqualTo(new Backup(
                        "20261126-160632F",
                        Optional.of(new SystemId("7712512248227431260")),
                        new Backup.End(new Timeline(2), Lsn.parse("0/2000100")),
                        23033565,
                        List.of(new Backup.Tablespace("fast", Path.of("/srv/fast")))));
        assertThat(pgBackRest.restoreCommandLine(backup, INTO, MAPPING, true))
                .containsExactly(
                        "pgbackrest",
                        "--config=/etc/b.conf",
                        "--stanza=orders",
                        "--set=20261126-160632F",
                        "--pg1-path=/data.pgbaton-clone/restored",
                        "--type=standby",
                        "--tablespace-map=fast=/mnt/fast",
                        "restore");
        assertThat(pgBackRest.restoreCommand(Path.of("/data")))
                .isEqualTo("pgbackrest --config=/etc/b.conf --stanza=orders --pg1-path='/data' archive-get %f \"%p\"");
        assertThat(pgBackRest.restoreCommand(Path.of("/it's $HOME/100%")))
                .contains(" --pg1-path='/it'\\''s $HOME/100%%' ");
    }

    @Test
    void restoresLatestBarmanBackupAsStandby() throws IOException {
        BackupTool barman = tool(Tool.BARMAN);

        Backup backup = barman.latest(_ -> BARMAN);

        assertThat(backup.end()).isEqualTo(new Backup.End(new Timeline(3), Lsn.parse("0/5000000")));
        assertThat(backup.tablespaceLocations(MAPPING)).containsExactly(Path.of("/mnt/fast"));
        assertThat(String.join(" ", barman.restoreCommandLine(backup, INTO, MAPPING, true)))
                .isEqualTo("barman -c /etc/b.conf recover --standby-mode --get-wal --tablespace fast:/mnt/fast"
                        + " orders 20261126T160637 /data.pgbaton-clone/restored");
        assertThat(barman.restoreCommand(Path.of("/data")))
                .isEqualTo("barman -c /etc/b.conf get-wal orders %f > \"%p\"");
    }

    /// The second repository was added after an upgrade, and the first one has no backup left.
    @Test
    void findsPgBackRestBackupAndItsSystemInSecondRepository() throws IOException {
        String output = """
                [{"backup":[{"archive":{"stop":"000000010000000000000002"},"database":{"id":1,"repo-key":2},
                "info":{"size":1},"label":"20261126-160632F","lsn":{"stop":"0/2000100"}}],
                "db":[{"id":1,"repo-key":1,"system-id":11},{"id":2,"repo-key":1,"system-id":22},
                {"id":1,"repo-key":2,"system-id":22}],"status":{"code":4,"message":"different across repos"}}]
                """;

        assertThat(tool(Tool.PGBACKREST).latest(_ -> output).systemId()).contains(new SystemId("22"));
    }

    @Test
    void namesProblemOfEachPgBackRestRepositoryIfNoneHasBackup() {
        String output = """
                [{"backup":[],"repo":[{"key":1,"status":{"code":2,"message":"no valid backups"}},
                {"key":2,"status":{"code":1,"message":"missing stanza path"}}],
                "status":{"code":4,"message":"different across repos"}}]
                """;

        assertThatThrownBy(() -> tool(Tool.PGBACKREST).latest(_ -> output))
                .hasMessage("repo1: no valid backups, repo2: missing stanza path");
    }

    @Test
    void readsSizeAndSystemIdentifierOfOldAndNewBarman() throws IOException {
        String renamed = BARMAN.replace("disk_usage_bytes", "backup_size_bytes");
        String current =
                renamed.replace("\"status\"", "\"cluster_size_bytes\": 99000000, \"system_id\": \"8\", \"status\"");

        Backup old = tool(Tool.BARMAN)
                .latest(command -> command.contains("json") ? BARMAN : "Backup 1:\n  System Id              : 7\n");
        Backup recent = tool(Tool.BARMAN).latest(_ -> current);

        assertThat(old.bytes()).isEqualTo(23171311);
        assertThat(old.systemId()).contains(new SystemId("7"));
        assertThat(recent.bytes()).isEqualTo(99000000);
        assertThat(recent.systemId()).contains(new SystemId("8"));
        assertThat(tool(Tool.BARMAN).latest(_ -> renamed).bytes()).isEqualTo(23171311);
    }

    @Test
    void passesOnToolsErrorMessageIfThereIsNoBackup() {
        assertThatThrownBy(() -> tool(Tool.PGBACKREST)
                        .latest(_ -> "[{\"backup\":[],\"status\":{\"code\":1,\"message\":\"missing stanza path\"}}]"))
                .isInstanceOf(IOException.class)
                .hasMessage("missing stanza path");
        assertThatThrownBy(() -> tool(Tool.BARMAN).latest(_ -> "{\"_ERROR\": [\"Unknown server 'orders'\"]}"))
                .isInstanceOf(IOException.class)
                .hasMessage("Unknown server 'orders'");
        assertThatThrownBy(() -> tool(Tool.PGBACKREST)
                        .latest(_ -> "ERROR: [055]: unable to open missing file '/b.conf' for read\nHINT: none"))
                .isInstanceOf(IOException.class)
                .hasMessage("ERROR: [055]: unable to open missing file '/b.conf' for read");
        assertThatThrownBy(() -> tool(Tool.BARMAN).latest(_ -> BARMAN.replace("DONE", "FAILED")))
                .isInstanceOf(IOException.class)
                .hasMessage("backup 20261126T160637 is FAILED");
    }
}
