package io.pgbaton.agent.readiness;

import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.ReadinessQuery;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.KeptSession;
import io.pgbaton.agent.postgres.LocalPostgres;
import io.pgbaton.agent.postgres.ServerSettings;
import io.pgbaton.agent.postgres.StandbyMinimums;
import io.pgbaton.agent.postgres.UnloggedRelations;
import io.pgbaton.agent.slots.LogicalSlotCopies;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.vitals.Binaries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Measures how ready the server is to change roles.
public final class ReadinessWatch {

    private final ServerContext server;
    private final KeptSession session;
    private volatile @Nullable Long archiveReady;
    private volatile @Nullable Readiness readiness;
    private UnloggedRelations unlogged;

    public ReadinessWatch(ServerContext server, KeptSession session) {
        this.server = server;
        this.session = session;
        this.unlogged = new UnloggedRelations(server.directory());
    }

    /// Returns how many segments were waiting to be archived at the last check, or null if unknown.
    public @Nullable Long archiveReady() {
        return archiveReady;
    }

    /// Returns null while the server does not respond.
    public @Nullable Readiness readiness() {
        return readiness;
    }

    /// Runs one check without any cached value.
    public synchronized void refresh() throws SQLException {
        unlogged = new UnloggedRelations(server.directory());
        measure();
    }

    public synchronized void measure() throws SQLException {
        archiveReady = server.directory().archiveReady().orElse(null);
        Observation last = server.observer().last();
        Readiness current = null;
        try {
            if (last.state() == ServerState.RUNNING
                    && last.status() != null
                    && server.assignment().mode().controlsServer()) {
                current = session.poll(connection -> ReadinessQuery.run(connection, hostFacts(connection)));
                server.observer().promotionBlocker(current.promotionBlocker());
            }
        } finally {
            readiness = current;
        }
    }

    /// Returns the settings that a restart changes if they are on the server's command line.
    private List<String> temporaryOptions(Connection connection) throws SQLException {
        return ServerSettings.wasStartedByPatroni(server.directory().path())
                ? ServerSettings.read(connection, server.directory().path()).maskedByPatroni()
                : StandbyMinimums.namesNotIn(server.config().server().ctlOptions());
    }

    private ReadinessQuery.HostFacts hostFacts(Connection connection) throws SQLException {
        return new ReadinessQuery.HostFacts(
                archiveReady,
                server.directory().walBytesFree(),
                server.directory().volumes(server.state().path()),
                server.replication().slots(),
                LogicalSlotCopies.patterns(server),
                temporaryOptions(connection),
                server.observer().last().runsAs(Role.PRIMARY) ? unlogged.count() : 0,
                Stream.of(server.directory().path(), server.state().path())
                        .filter(path -> !Files.isWritable(path))
                        .toList(),
                server.directory().postmaster().map(this::binaries).orElse(null));
    }

    private @Nullable Binaries binaries(DataDirectory.Postmaster postmaster) {
        Path program = Path.of(LocalPostgres.programs(server.config())
                .resolve(List.of("postgres"))
                .getFirst());
        try {
            return Binaries.of(postmaster.pid(), Optional.of(program).filter(Path::isAbsolute));
        } catch (IOException _) {
            return null;
        }
    }
}
