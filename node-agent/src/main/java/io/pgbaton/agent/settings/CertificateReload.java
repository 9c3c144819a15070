package io.pgbaton.agent.settings;

import io.pgbaton.agent.concurrent.Scheduler;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.state.DurableFiles;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.LiveCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reloads PostgreSQL when the node's certificate, the CA certificates or the CRLs change, because PostgreSQL does
/// not detect this itself. The last loaded state is stored in the state directory. A change made while no agent was
/// running is therefore picked up, and an agent restart alone causes no reload.
public final class CertificateReload {

    private static final long POLL_MILLIS = 1_000;
    private static final long RETRY_MILLIS = 60_000;

    private final ServerContext server;
    private final LiveCredentials credentials;
    private final Path loadedRecord;
    private @Nullable Credentials loaded;
    private boolean failing;

    public CertificateReload(ServerContext server, LiveCredentials credentials) {
        this.server = server;
        this.credentials = credentials;
        this.loadedRecord = server.state().path().resolve("certificates");
    }

    public void schedule(Scheduler scheduler) {
        scheduler.watch(
                () -> failing ? RETRY_MILLIS : POLL_MILLIS,
                "make PostgreSQL use the changed certificates",
                this::check);
    }

    /// Reloads with a signal, because a server with an expired certificate may reject all connections.
    private void check() throws IOException {
        Credentials current = credentials.current();
        if (current.equals(loaded) || server.observer().last().state() != ServerState.RUNNING) {
            return;
        }
        String signatures = signatures(current);
        if (!Files.exists(loadedRecord) || !signatures.equals(Files.readString(loadedRecord))) {
            Postgres.Outcome reloaded = server.postgres().reload();
            failing = !reloaded.done();
            if (failing) {
                throw new IOException(reloaded.message());
            }
            // Without the record, only the next agent reloads again.
            loaded = current;
            DurableFiles.replace(loadedRecord, signatures);
        }
        loaded = current;
    }

    /// A signature covers the entire content of its certificate or CRL.
    private static String signatures(Credentials current) {
        return Stream.of(
                        current.tls().chain().stream().map(X509Certificate::getSignature),
                        current.trusted().authorities().stream().map(X509Certificate::getSignature),
                        current.trusted().revocations().stream().map(X509CRL::getSignature))
                .flatMap(some -> some)
                .map(HexFormat.of()::formatHex)
                .collect(Collectors.joining("\n", "", "\n"));
    }
}
