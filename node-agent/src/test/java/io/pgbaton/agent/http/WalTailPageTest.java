package io.pgbaton.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.postgres.files.DataDirectory;
import io.pgbaton.agent.postgres.wal.WalFiles;
import io.pgbaton.agent.web.Listener;
import io.pgbaton.agent.web.WebAnswer;
import io.pgbaton.agent.web.WebRequest;
import io.pgbaton.agent.web.WebSite;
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
        HttpResponse<byte[]> whole = answer(files);
        assertThat(whole.body()).hasSize(PAGE);
        assertThat(whole.headers().firstValue("X-Digest")).isPresent();

        Files.createDirectory(wal.resolve("000000010000000000000001"));
        HttpResponse<byte[]> broken = answer(files);
        assertThat(broken.statusCode()).isEqualTo(500);
        assertThat(new String(broken.body(), StandardCharsets.UTF_8)).contains("cannot read this node's WAL");
    }

    private static HttpResponse<byte[]> answer(WalFiles files) throws Exception {
        WebSite site = new WebSite() {
            @Override
            public boolean waits(WebRequest request) {
                return true;
            }

            @Override
            public WebAnswer answer(WebRequest request) {
                return WalTailPage.end(files, new Lsn(0), digest -> Map.of("X-Digest", digest));
            }
        };
        InetSocketAddress anywhere = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (Listener listener = Listener.start(anywhere, new Listener.Access(Optional.empty(), false), site);
                HttpClient client = HttpClient.newHttpClient()) {
            URI page = URI.create("http://127.0.0.1:" + listener.port() + "/wal");
            return client.send(HttpRequest.newBuilder(page).build(), HttpResponse.BodyHandlers.ofByteArray());
        }
    }
}
