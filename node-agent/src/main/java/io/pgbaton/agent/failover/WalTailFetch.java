package io.pgbaton.agent.failover;

import io.pgbaton.agent.action.ServerContext;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.peer.GrantMessage;
import io.pgbaton.agent.peer.PeerHttp;
import io.pgbaton.agent.peer.WalTailRequest;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.wal.WalFiles;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.FreezeAnswer;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;

/// Fetches the WAL that remains on the old primary's disk and appends it to the local WAL (rule F5a). Recovery
/// rereads `pg_wal` before it completes a promotion, so no restart is needed.
public final class WalTailFetch {

    /// How much of the other agent's error response is read.
    private static final int MAX_ERROR_BYTES = 200;

    private final AgentConfig.Local local;
    private final PeerHttp http;
    private final DataDirectory directory;
    private final ClusterView view;

    WalTailFetch(AgentConfig.Local local, PeerHttp http, DataDirectory directory, ClusterView view) {
        this.view = view;
        this.local = local;
        this.http = http;
        this.directory = directory;
    }

    /// The result of a fetch. `data` is added to the promotion event.
    record Result(boolean complete, String message, Map<String, String> data) {

        /// The bytes that were appended to the local WAL.
        long bytes() {
            return Long.parseLong(data.getOrDefault("tail_bytes", "0"));
        }
    }

    Result fetch(Decision.Tail tail, FreezeAnswer.Position position) {
        long started = System.nanoTime();
        String query = WalTailRequest.query(position);
        try {
            URI uri = URI.create(tail.url() + WalTailRequest.PATH + "?" + query);
            Duration timeout = Duration.ofMillis(tail.timeoutMillis());
            HttpURLConnection connection = http.open(new PeerHttp.Endpoint(tail.from(), uri), timeout, timeout);
            if (local.secret().isSet()) {
                connection.setRequestProperty(GrantMessage.SIGNATURE, WalTailRequest.sign(local.secret(), query));
            }
            if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
                return failed("node " + tail.from() + " returned HTTP " + connection.getResponseCode() + ": "
                        + errorBody(connection));
            }
            try (InputStream body =
                    new DeadlineInputStream(connection.getInputStream(), started + tail.timeoutMillis() * 1_000_000)) {
                return verifyAndAppend(body, connection, query, position, cannotSign(tail.from()));
            }
        } catch (IOException | IllegalArgumentException e) {
            return failed(ServerContext.oneLine(e));
        }
    }

    /// Whether the node runs an agent from before the peer port, which does not sign its WAL. The view determines
    /// this, so a response cannot turn off its own verification.
    private boolean cannotSign(NodeId node) {
        return local.credentials().isEmpty()
                && view.member(node)
                        .filter(member -> member.profile().address().peerUrl() == null)
                        .isPresent();
    }

    /// Writes nothing to `pg_wal` until the download is complete and verified, because recovery would replay it.
    private Result verifyAndAppend(
            InputStream body,
            HttpURLConnection connection,
            String query,
            FreezeAnswer.Position position,
            boolean unsigned)
            throws IOException {
        long expectedBytes = connection.getContentLengthLong();
        Path staged = local.stateDirectory().resolve("tail");
        long freeBytes = Files.getFileStore(local.stateDirectory()).getUsableSpace();
        if (expectedBytes > freeBytes / 2) {
            return failed("not enough disk space: two copies of " + expectedBytes + " bytes are needed, and "
                    + freeBytes + " bytes are free");
        }
        MessageDigest digest = WalTailRequest.digest();
        try {
            long bytes = Files.copy(new DigestInputStream(body, digest), staged, StandardCopyOption.REPLACE_EXISTING);
            // A chunked response has no length. If it is cut short, reading it fails.
            if (bytes != expectedBytes && !"chunked".equalsIgnoreCase(connection.getHeaderField("Transfer-Encoding"))) {
                return failed("the download stopped after " + bytes + " of " + expectedBytes + " bytes");
            }
            String found = HexFormat.of().formatHex(digest.digest());
            if (!unsigned
                    && !WalTailRequest.isAuthentic(
                            local.secret(), query, found, connection.getHeaderField(GrantMessage.SIGNATURE))) {
                return failed("the response is not signed with this cluster's cluster_secret");
            }
            WalFiles files = WalFiles.of(directory, position.timeline());
            files.check(staged, position.furthest());
            try (InputStream stagedWal = Files.newInputStream(staged)) {
                files.append(stagedWal, position.furthest());
            }
            return new Result(
                    true,
                    isPadding(staged)
                            ? "no WAL of the old primary was missing"
                            : "fetched " + bytes + " more bytes of WAL from the old primary's disk",
                    Map.of("tail_bytes", Long.toString(bytes)));
        } finally {
            Files.deleteIfExists(staged);
        }
    }

    /// The tail extends to the end of a page, so it consists of zeros if this node already had every record.
    private static boolean isPadding(Path tail) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(tail))) {
            int next = in.read();
            while (next == 0) {
                next = in.read();
            }
            return next < 0;
        }
    }

    private static String errorBody(HttpURLConnection connection) throws IOException {
        try (InputStream body = connection.getErrorStream()) {
            return body == null ? "" : new String(body.readNBytes(MAX_ERROR_BYTES), StandardCharsets.UTF_8).strip();
        }
    }

    /// Sends one request to the local agent, which rejects it. The first use of HTTP takes about 100 ms, which
    /// should not happen during a failover.
    public static void warmUp(PeerHttp http) {
        try {
            HttpURLConnection connection = http.open(
                    http.localEndpoint(WalTailRequest.PATH + "?from=0/1"),
                    Duration.ofSeconds(1),
                    Duration.ofSeconds(1));
            connection.getResponseCode();
            connection.disconnect();
        } catch (IOException | IllegalArgumentException e) {
            // The first real fetch is only slower.
        }
    }

    private static Result failed(String reason) {
        return new Result(
                false,
                "failed to fetch the remaining WAL from the old primary (" + reason + ")",
                Map.of("tail_failed", reason));
    }

    /// Fails a read once the deadline for the whole download has passed.
    private static final class DeadlineInputStream extends java.io.FilterInputStream {
        private final long deadline;

        DeadlineInputStream(InputStream in, long deadline) {
            super(in);
            this.deadline = deadline;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            if (System.nanoTime() > deadline) {
                throw new IOException("the download timed out");
            }
            return super.read(buffer, offset, length);
        }
    }
}
