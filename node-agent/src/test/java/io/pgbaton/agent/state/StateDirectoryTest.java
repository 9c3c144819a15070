package io.pgbaton.agent.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.agent.decide.Lineage;
import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateDirectoryTest {

    @TempDir
    private Path directory = Path.of("");

    @Test
    void protocolStateRoundTrips() {
        NodeState standing = NodeState.NEW
                .adopt(new Term(4), 17)
                .fence(new Term(3))
                .promise(new Term(5))
                .withStopped(true);
        new NodeStateFile(directory).write(standing);
        assertThat(new NodeStateFile(directory).read()).isEqualTo(standing);
    }

    @Test
    void newNodeHasNoPromises() {
        assertThat(new NodeStateFile(directory).read()).isEqualTo(NodeState.NEW);
    }

    @Test
    void corruptStateFileFailsAndIsNotReset() throws IOException {
        Path file = directory.resolve("standing");
        for (String broken : new String[] {"", "promised=4\n", "promised=x\nfenced=1\nterm=1\nview=1\nend\n"}) {
            Files.writeString(file, broken);
            assertThatThrownBy(() -> new NodeStateFile(directory).read())
                    .isInstanceOf(StateFileException.class)
                    .message()
                    .hasLineCount(1);
            assertThat(file).hasContent(broken);
        }
    }

    @Test
    void lineageRoundTrips() {
        assertThat(new LineageFile(directory).read()).isEqualTo(Lineage.UNKNOWN);
        Lineage lineage = Lineage.UNKNOWN
                .attempting(new Term(5), new Timeline(1))
                .resolveAttempt(new Timeline(2))
                .attempting(new Term(7), new Timeline(2));
        new LineageFile(directory).write(lineage);
        assertThat(new LineageFile(directory).read()).isEqualTo(lineage);
    }

    @Test
    void corruptLineageFileFails() throws IOException {
        for (String broken : new String[] {"", "opened 2 5\n", "opened x 5\nend\n"}) {
            Files.writeString(directory.resolve("lineage"), broken);
            assertThatThrownBy(() -> new LineageFile(directory).read())
                    .isInstanceOf(StateFileException.class)
                    .message()
                    .hasLineCount(1);
        }
    }

    /// Otherwise its heartbeats would be mistaken for old ones from the previous incarnation.
    @Test
    void restoredStateDirectoryYieldsNewIncarnation() throws IOException {
        String[] boots = new String[2];
        for (int run = 0; run < boots.length; run++) {
            Files.writeString(directory.resolve("installation"), "0123456789abcdef 7\n");
            try (StateDirectory state = StateDirectory.acquire(directory, "node 3")) {
                assertThat(state.installation()).isEqualTo("0123456789abcdef");
                boots[run] = state.boot("host").written();
            }
        }
        assertThat(boots[0]).isNotEqualTo(boots[1]);
    }

    @Test
    void rejectsSecondAgentForSameNode() throws IOException {
        try (StateDirectory held = StateDirectory.acquire(directory, "node 3")) {
            assertThatThrownBy(() -> StateDirectory.acquire(held.path(), "node 3"))
                    .hasMessage("Another agent is already running for node 3 (pid "
                            + ProcessHandle.current().pid() + ")");
        }
        StateDirectory.acquire(directory, "node 3").close();
    }

    /// Otherwise the next agent would get a new installation ID, and the current lock would protect nothing.
    @Test
    void reclaimsEmptiedDirectoryAndRestoresPromises() throws IOException {
        NodeStateFile standing = new NodeStateFile(directory);
        String installation;
        try (StateDirectory held = StateDirectory.acquire(directory, "node 3")) {
            installation = held.installation();
            assertThat(held.isWhole()).isTrue();
            empty(directory);
            assertThat(held.isWhole()).isFalse();

            assertThat(held.reclaim(() -> standing.write(NodeState.NEW.promise(new Term(5)))))
                    .isTrue();
            assertThat(held.isWhole()).isTrue();
            assertThatThrownBy(() -> StateDirectory.acquire(directory, "node 3"))
                    .isInstanceOf(StateFileException.class);
        }
        try (StateDirectory next = StateDirectory.acquire(directory, "node 3")) {
            assertThat(next.installation()).isEqualTo(installation);
        }
        assertThat(standing.read().promised()).isEqualTo(new Term(5));
    }

    @Test
    void doesNotReclaimDirectoryLockedByAnotherAgent() throws IOException {
        try (StateDirectory first = StateDirectory.acquire(directory, "node 3")) {
            empty(directory);
            try (StateDirectory second = StateDirectory.acquire(directory, "node 3")) {
                assertThat(first.reclaim(() -> {})).isFalse();
                assertThat(second.isWhole()).isTrue();
            }
        }
    }

    @Test
    void remembersInterruptedRebuild() throws IOException {
        try (StateDirectory held = StateDirectory.acquire(directory, "node 3")) {
            held.markRebuilding("clone");
        }
        try (StateDirectory again = StateDirectory.acquire(directory, "node 3")) {
            assertThat(again.isRebuildIncomplete()).isTrue();
            again.markRebuilt();
            assertThat(again.isRebuildIncomplete()).isFalse();
        }
    }

    /// Any user who can open the lock file could hold the lock and keep the agent from starting.
    @Test
    void stateIsAccessibleOnlyToOwner() throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        try (StateDirectory state = StateDirectory.acquire(directory, "node 1")) {
            state.markRebuilding("clone");

            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)))
                    .isEqualTo("rwx------");
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("rebuilding"))))
                    .isEqualTo("rw-------");
        }
    }

    /// PostgreSQL's files may be group-readable.
    @Test
    void replacedFileKeepsPermissions() throws IOException {
        Path file = Files.writeString(directory.resolve("f"), "old");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));

        DurableFiles.replace(file, "new");

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-r-----");
    }

    private static void empty(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
    }
}
