package io.pgbaton.agent.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.AgentFile;
import io.pgbaton.agent.http.HttpListener;
import io.pgbaton.agent.http.WebRequest;
import io.pgbaton.agent.http.WebResponse;
import io.pgbaton.agent.http.WebRoutes;
import io.pgbaton.agent.peer.GrantMessage;
import io.pgbaton.agent.peer.PeerHttp;
import io.pgbaton.agent.peer.WalTailRequest;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.tls.ClusterSecret;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.NodeProfile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A candidate fetches the remaining WAL (rule F5a) from a server that it cannot trust.
class WalTailFetchTest {

    private static final String SECRET = "of this cluster and no other";
    private static final String NOT_SIGNED = "not signed with this cluster's cluster_secret";
    private static final String NO_PAGE = "is not a valid WAL page for this server";
    private static final int PAGE = 8192;
    private static final int ADDRESS_AT = 8;
    private static final int SEGMENT = 4 * PAGE;
    private static final short FORMAT = (short) 0xD110;
    /// The end of the candidate's own WAL.
    private static final int END = PAGE + 100;

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void createLocalWal() throws IOException {
        Files.createDirectories(directory.resolve("state"));
        Files.createDirectories(data().wal());
        Files.write(segment(), localSegment());
    }

    @Test
    void appendsValidTailToLocalWal() throws IOException {
        byte[] tail = tailOf(primarySegment());

        WalTailFetch.Result rescued = fetch(tail, query -> signed(SECRET, query, tail));

        assertThat(rescued.complete()).as(rescued.message()).isTrue();
        assertThat(rescued.message()).startsWith("fetched ");
        assertThat(segment()).hasBinaryContent(primarySegment());
    }

    @Test
    void doesNotReportPaddingAsMissingWal() throws IOException {
        byte[] padding = new byte[2 * PAGE - END];

        WalTailFetch.Result rescued = fetch(padding, query -> signed(SECRET, query, padding));

        assertThat(rescued.complete()).isTrue();
        assertThat(rescued.message()).isEqualTo("no WAL of the old primary was missing");
    }

    @Test
    void writesNothingIfSignatureIsInvalid() throws IOException {
        byte[] tail = tailOf(primarySegment());
        byte[] changed = tail.clone();
        changed[0] = 'y';

        assertRefused(fetch(tail, _ -> Map.of()), NOT_SIGNED);
        assertRefused(fetch(tail, query -> signed("of some other cluster", query, tail)), NOT_SIGNED);
        assertRefused(fetch(changed, query -> signed(SECRET, query, tail)), NOT_SIGNED);
        // a replayed response to an earlier request for the same position
        assertRefused(fetch(tail, _ -> signed(SECRET, WalTailRequest.query(position()), tail)), NOT_SIGNED);
    }

    /// Only the last page is invalid, but the earlier pages must not be written either.
    @Test
    void writesNothingIfSignedTailHasInvalidPage() throws IOException {
        byte[] misplaced = tailOf(primarySegment());
        misplaced[SEGMENT - PAGE - END + ADDRESS_AT] = 1;
        byte[] foreign = tailOf(primarySegment());
        foreign[SEGMENT - PAGE - END] = 7;
        byte[] truncated = tailOf(Arrays.copyOf(primarySegment(), SEGMENT - 1));

        assertRefused(fetch(misplaced, query -> signed(SECRET, query, misplaced)), NO_PAGE);
        assertRefused(fetch(foreign, query -> signed(SECRET, query, foreign)), NO_PAGE);
        assertRefused(fetch(truncated, query -> signed(SECRET, query, truncated)), NO_PAGE);
    }

    @Test
    void acceptsChunkedUnsignedTailOnlyFromAgentWithoutPeerPort() throws IOException {
        HttpServer older = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        older.createContext(WalTailRequest.PATH, exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(tailOf(primarySegment()));
            exchange.close();
        });
        older.start();
        try {
            Decision.Tail source = new Decision.Tail(
                    new NodeId(1), "http://127.0.0.1:" + older.getAddress().getPort(), 30_000, true);
            PeerHttp http = new PeerHttp(config(), Optional.empty());

            assertRefused(
                    new WalTailFetch(config().local(), http, data(), viewWithPeerUrl("http://db1:8009"))
                            .fetch(source, position(), (_, _) -> true),
                    NOT_SIGNED);
            assertThat(new WalTailFetch(config().local(), http, data(), viewWithPeerUrl(null))
                            .fetch(source, position(), (_, _) -> true)
                            .complete())
                    .isTrue();
            assertThat(segment()).hasBinaryContent(primarySegment());
        } finally {
            older.stop(0);
        }
    }

    private static ClusterView viewWithPeerUrl(@Nullable String peerUrl) {
        NodeProfile profile = new NodeProfile(
                "n1",
                NodeProfile.Kind.SERVER,
                new NodeProfile.Election(100, "default", true),
                new NodeProfile.Address("host=db1", "http://db1:8008", peerUrl),
                new NodeProfile.Software("0.1.0", null));
        return new ClusterView(
                new ClusterId("orders"),
                1,
                ClusterView.Reign.NONE,
                new Phase.Steady(),
                List.of(new ClusterView.Member(new NodeId(1), profile, false, null)));
    }

    private void assertRefused(WalTailFetch.Result rescued, String reason) throws IOException {
        assertThat(Arrays.mismatch(Files.readAllBytes(segment()), localSegment()))
                .as("the first byte in pg_wal that was changed")
                .isEqualTo(-1);
        try (Stream<Path> files = Files.list(data().wal())) {
            assertThat(files.toList()).containsExactly(segment());
        }
        assertThat(rescued.complete()).isFalse();
        assertThat(rescued.message()).contains(reason);
    }

    /// `headers` maps the request's query string to the response headers.
    private WalTailFetch.Result fetch(byte[] tail, Function<String, Map<String, String>> headers) throws IOException {
        WebRoutes site = new WebRoutes() {
            @Override
            public boolean mayBlock(WebRequest request) {
                return true;
            }

            @Override
            public WebResponse handle(WebRequest request) {
                return WebResponse.streamed(tail.length, out -> out.write(tail))
                        .withHeaders(headers.apply(request.query()));
            }
        };
        AgentConfig config = config();
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (HttpListener other = HttpListener.start(address, new HttpListener.Access(Optional.empty(), false), site)) {
            Decision.Tail source = new Decision.Tail(new NodeId(1), "http://127.0.0.1:" + other.port(), 30_000, true);
            return new WalTailFetch(
                            config.local(),
                            new PeerHttp(config, Optional.empty()),
                            data(),
                            viewWithPeerUrl("http://db1:8009"))
                    .fetch(source, position(), (_, _) -> true);
        }
    }

    private AgentConfig config() throws IOException {
        Path file = Files.writeString(
                directory.resolve("agent.conf"), """
                node_id=2
                node_name='n2'
                conninfo='host=db2 user=repmgr dbname=repmgr'
                data_directory='%s'
                state_directory='%s'
                cluster='orders'
                bus='127.0.0.1:9092'
                cluster_secret='%s'
                """.formatted(data().path(), directory.resolve("state"), SECRET));
        return AgentFile.load(file).config();
    }

    private static Map<String, String> signed(String secret, String query, byte[] tail) {
        String digest = HexFormat.of().formatHex(WalTailRequest.digest().digest(tail));
        return Map.of(GrantMessage.SIGNATURE, WalTailRequest.signResponse(new ClusterSecret(secret), query, digest));
    }

    private DataDirectory data() {
        return new DataDirectory(directory.resolve("data"));
    }

    private Path segment() {
        return data().wal().resolve("000000010000000000000000");
    }

    private static FreezeAnswer.Position position() {
        return new FreezeAnswer.Position(new Timeline(1), new Lsn(END), new Lsn(END));
    }

    /// The candidate's segment, padded with zeros after the end of its WAL.
    private static byte[] localSegment() {
        return Arrays.copyOf(Arrays.copyOf(primarySegment(), END), SEGMENT);
    }

    private static byte[] tailOf(byte[] primarySegment) {
        return Arrays.copyOfRange(primarySegment, END, primarySegment.length);
    }

    /// The old primary's segment.
    private static byte[] primarySegment() {
        byte[] rows = new byte[SEGMENT];
        Arrays.fill(rows, (byte) 'x');
        ByteBuffer pages = ByteBuffer.wrap(rows).order(ByteOrder.nativeOrder());
        for (int at = 0; at < SEGMENT; at += PAGE) {
            pages.putShort(at, FORMAT);
            pages.putLong(at + ADDRESS_AT, at);
        }
        return rows;
    }
}
