package io.pgbaton.agent.http;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.peer.GrantMessage;
import io.pgbaton.agent.peer.WalTailRequest;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.wal.WalFiles;
import io.pgbaton.agent.postgres.wal.WalRecords;
import io.pgbaton.agent.tls.ClusterSecret;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Serves `/wal?from=0/5000060`: the tail of this node's WAL, read from disk (rule F5a).
///
/// A node serves its WAL only while it accepts no writes, and only for its latest timeline. WAL contains
/// table data, so the caller must authenticate as a member of the cluster.
record WalTailEndpoint(AgentConfig config, DataDirectory directory) {

    WebResponse handle(WebRequest request, Heartbeat heartbeat) throws IOException {
        Optional<String> problem = new PeerAuthentication(
                        config, request.caller(), request.header(GrantMessage.SIGNATURE))
                .problem(WalTailRequest.PATH, request.query());
        if (problem.isPresent()) {
            return WebResponse.text(403, problem.get() + "\n");
        }
        Heartbeat.Standing standing = heartbeat.standing();
        boolean fenced = standing.term().isAbove(Term.NONE) && heartbeat.releases(standing.term());
        boolean standby =
                heartbeat.servesAs(Role.STANDBY) || standing.promised().isAbove(standing.term());
        if (!(fenced || standby) || heartbeat.servesAs(Role.PRIMARY)) {
            return WebResponse.text(409, "this node is not fenced\n");
        }
        try {
            Lsn from = Lsn.parse(request.parameter("from").orElse(""));
            Timeline last = directory.highestTimeline().orElseThrow(() -> new IOException("no control file"));
            Timeline requested = request.parameter("timeline")
                    .map(number -> new Timeline(Long.parseLong(number)))
                    .orElse(last);
            Lsn until = request.parameter("until").map(Lsn::parse).orElse(new Lsn(Long.MAX_VALUE));
            Lsn end = WalRecords.estimateEnd(directory, last, from);
            return requested.equals(last)
                    ? streamTail(
                            WalFiles.of(directory, last), from, until, digest -> headers(request.query(), digest, end))
                    : WebResponse.text(409, "this node's WAL ends on timeline " + last + ", not " + requested + "\n");
        } catch (IllegalArgumentException e) {
            return WebResponse.text(400, "expected the parameters from=LSN and timeline=NUMBER\n");
        }
    }

    /// Reads the WAL once before responding, so that a read error cannot be mistaken for the end of the WAL and
    /// lead to a promotion. `signatureHeaders` builds the headers from the SHA-256 of the content.
    static WebResponse streamTail(
            WalFiles files, Lsn from, Lsn until, Function<String, Map<String, String>> signatureHeaders) {
        MessageDigest digest = WalTailRequest.digest();
        try {
            long length = files.copyTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest), from, until);
            return WebResponse.streamed(length, out -> files.copyTo(out, from, until))
                    .withHeaders(signatureHeaders.apply(HexFormat.of().formatHex(digest.digest())));
        } catch (IOException e) {
            return WebResponse.text(500, "cannot read this node's WAL: " + e.getMessage() + "\n");
        }
    }

    private Map<String, String> headers(String query, String digest, Lsn end) {
        ClusterSecret secret = config.local().secret();
        return secret.isSet()
                ? Map.of(
                        WalTailRequest.END,
                        end.toString(),
                        GrantMessage.SIGNATURE,
                        WalTailRequest.signResponse(secret, query, digest))
                : Map.of(WalTailRequest.END, end.toString());
    }
}
