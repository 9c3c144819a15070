package io.pgbaton.agent.failover;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.health.WorkMeter;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.peer.GrantMessage;
import io.pgbaton.agent.peer.PeerHttp;
import io.pgbaton.agent.peer.WalTailRequest;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.wal.WalFiles;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.WorkProgress;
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
import java.util.function.LongPredicate;

/// Fetches the WAL that remains on another member's disk and appends it to the local WAL (rule F5a). Recovery
/// rereads `pg_wal` before it completes a promotion, so no restart is needed.
public final class WalTailFetch {

    /// How much of the other agent's error response is read.
    private static final int MAX_ERROR_BYTES = 200;

    private final AgentConfig.Local local;
    private final PeerHttp http;
    private final DataDirectory directory;
    private final ClusterView view;
    private long appended;
    private boolean onlyPadding = true;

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

    /// Receives the number of downloaded bytes and the estimated total. Returns false to end the fetch.
    interface Listener {
        boolean advanced(long doneBytes, long totalBytes);
    }

    /// Fetches the tail for the promotion in `term`, and reports the progress in heartbeats.
    static Result run(
            ServerContext server,
            ClusterContext cluster,
            Term term,
            Decision.Tail tail,
            FreezeAnswer.Position position) {
        ClusterView view = cluster.view();
        try (WorkMeter meter = server.observer().progress().begin(WorkProgress.Activity.WAL_TAIL)) {
            return new WalTailFetch(server.config().local(), cluster.peers(), server.directory(), view)
                    .fetch(tail, position, (done, total) -> {
                        meter.advance(done, total);
                        return !cluster.log().supersedes(term);
                    });
        }
    }

    /// The parts before a failure stay in `pg_wal`.
    Result fetch(Decision.Tail tail, FreezeAnswer.Position position, Listener listener) {
        try {
            Lsn from = position.furthest();
            Lsn until;
            do {
                until = WalTailRequest.endOfPart(from);
                appended += fetchPart(tail, new FreezeAnswer.Position(position.timeline(), from, from), listener);
                from = new Lsn(position.furthest().bytes() + appended);
            } while (from.equals(until));
        } catch (IOException | IllegalArgumentException e) {
            return failed(nameOf(tail.from()), ServerContext.oneLine(e));
        }
        return new Result(
                true,
                onlyPadding
                        ? "no WAL of " + nameOf(tail.from()) + " was missing"
                        : "fetched " + appended + " more bytes of WAL from " + nameOf(tail.from()) + "'s disk",
                Map.of("tail_bytes", Long.toString(appended)));
    }

    private long fetchPart(Decision.Tail tail, FreezeAnswer.Position position, Listener listener) throws IOException {
        String query = WalTailRequest.query(position);
        URI uri = URI.create(tail.url() + WalTailRequest.PATH + "?" + query);
        Duration timeout = Duration.ofMillis(tail.timeoutMillis());
        HttpURLConnection connection = http.open(new PeerHttp.Endpoint(tail.from(), uri), timeout, timeout);
        if (local.secret().isSet()) {
            connection.setRequestProperty(GrantMessage.SIGNATURE, WalTailRequest.sign(local.secret(), query));
        }
        if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
            throw new IOException("node " + tail.from() + " returned HTTP " + connection.getResponseCode() + ": "
                    + errorBody(connection));
        }
        String end = connection.getHeaderField(WalTailRequest.END);
        long total = end == null ? 0 : appended + Lsn.parse(end).bytesAheadOf(position.furthest());
        try (InputStream body = new Download(
                connection.getInputStream(), timeout, bytes -> listener.advanced(appended + bytes, total))) {
            return verifyAndAppend(body, connection, query, position, cannotSign(tail.from()));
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

    /// Writes nothing to `pg_wal` until the part is complete and verified, because recovery would replay it.
    private long verifyAndAppend(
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
            throw new IOException("not enough disk space: two copies of " + expectedBytes + " bytes are needed, and "
                    + freeBytes + " bytes are free");
        }
        MessageDigest digest = WalTailRequest.digest();
        try {
            long bytes = Files.copy(new DigestInputStream(body, digest), staged, StandardCopyOption.REPLACE_EXISTING);
            // A chunked response has no length. If it is cut short, reading it fails.
            if (bytes != expectedBytes && !"chunked".equalsIgnoreCase(connection.getHeaderField("Transfer-Encoding"))) {
                throw new IOException("the download stopped after " + bytes + " of " + expectedBytes + " bytes");
            }
            String found = HexFormat.of().formatHex(digest.digest());
            if (!unsigned
                    && !WalTailRequest.isAuthentic(
                            local.secret(), query, found, connection.getHeaderField(GrantMessage.SIGNATURE))) {
                throw new IOException("the response is not signed with this cluster's cluster_secret");
            }
            WalFiles files = WalFiles.of(directory, position.timeline());
            files.check(staged, position.furthest());
            try (InputStream stagedWal = Files.newInputStream(staged)) {
                files.append(stagedWal, position.furthest());
            }
            onlyPadding = onlyPadding && isPadding(staged);
            return bytes;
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

    private String nameOf(NodeId source) {
        return view.reign()
                .held()
                .filter(last -> !last.node().equals(source))
                .map(_ -> view.nameOf(source))
                .orElse("the old primary");
    }

    private Result failed(String source, String reason) {
        return new Result(
                false,
                "failed to fetch the remaining WAL from " + source + " (" + reason + ")",
                appended == 0
                        ? Map.of("tail_failed", reason)
                        : Map.of("tail_failed", reason, "tail_bytes", Long.toString(appended)));
    }

    /// Fails a read if the download has stalled. Less than a WAL page per timeout does not count as progress.
    private static final class Download extends java.io.FilterInputStream {
        private static final int MIN_PROGRESS_BYTES = 8192;

        private final Duration timeout;
        private final LongPredicate advanced;
        private long bytes;
        private long advancedAt = System.nanoTime();

        Download(InputStream in, Duration timeout, LongPredicate advanced) {
            super(in);
            this.timeout = timeout;
            this.advanced = advanced;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int read = super.read(buffer, offset, length);
            long pagesBefore = bytes / MIN_PROGRESS_BYTES;
            bytes += Math.max(0, read);
            if (read < 0 || bytes / MIN_PROGRESS_BYTES > pagesBefore) {
                advancedAt = System.nanoTime();
            } else if (System.nanoTime() - advancedAt > timeout.toNanos()) {
                throw new IOException("the download made no progress for " + timeout.toMillis() + " ms");
            }
            if (!advanced.test(bytes)) {
                throw new IOException("a newer election superseded the promotion");
            }
            return read;
        }
    }
}
