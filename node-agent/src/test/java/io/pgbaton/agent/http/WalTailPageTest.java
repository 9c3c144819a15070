package io.pgbaton.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.wal.WalFiles;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WalTailPageTest {

    private static final int PAGE = 8192;

    @Test
    void readErrorIsNotTreatedAsEndOfWal(@TempDir Path data) throws Exception {
        // one page of WAL in the first segment, starting at 0/0
        Path wal = Files.createDirectories(data.resolve("pg_wal"));
        Files.write(wal.resolve("000000010000000000000000"), new byte[PAGE]);
        WalFiles files = WalFiles.of(new DataDirectory(data), new Timeline(1));
        HttpResponse<byte[]> whole = respond(files);
        assertThat(whole.body()).hasSize(PAGE);
        assertThat(whole.headers().firstValue("X-Digest")).isPresent();

        Files.createDirectory(wal.resolve("000000010000000000000001"));
        HttpResponse<byte[]> broken = respond(files);
        assertThat(broken.statusCode()).isEqualTo(500);
        assertThat(new String(broken.body(), StandardCharsets.UTF_8)).contains("cannot read this node's WAL");
    }

    @Test
    void removedSegmentIsNotTreatedAsEndOfWal(@TempDir Path data) throws Exception {
        Files.write(
                Files.createDirectories(data.resolve("pg_wal")).resolve("000000010000000000000001"), new byte[PAGE]);

        HttpResponse<byte[]> response = respond(WalFiles.of(new DataDirectory(data), new Timeline(1)));

        assertThat(response.statusCode()).isEqualTo(500);
        assertThat(new String(response.body(), StandardCharsets.UTF_8)).contains("has been removed");
    }

    private static HttpResponse<byte[]> respond(WalFiles files) throws Exception {
        WebRoutes site = new WebRoutes() {
            @Override
            public boolean mayBlock(WebRequest request) {
                return true;
            }

            @Override
            public WebResponse handle(WebRequest request) {
                return WalTailEndpoint.streamTail(
                        files, new Lsn(0), new Lsn(Long.MAX_VALUE), digest -> Map.of("X-Digest", digest));
            }
        };
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (HttpListener listener =
                        HttpListener.start(address, new HttpListener.Access(Optional.empty(), false), site);
                HttpClient client = HttpClient.newHttpClient()) {
            URI page = URI.create("http://127.0.0.1:" + listener.port() + "/wal");
            return client.send(HttpRequest.newBuilder(page).build(), HttpResponse.BodyHandlers.ofByteArray());
        }
    }
}
