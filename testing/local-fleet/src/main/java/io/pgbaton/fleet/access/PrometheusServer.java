package io.pgbaton.fleet.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// A Prometheus server that scrapes one target every two seconds. Requires the `prometheus` package.
public final class PrometheusServer implements AutoCloseable {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(10);

    private final Path directory = TestDirectories.temporary("prometheus");
    private final int port = FreePort.next();
    private final Process process;
    private final HttpClient http = HttpClient.newHttpClient();

    /// Starts the server. `target` is the host and port to scrape.
    public PrometheusServer(String target) {
        this("static_configs", "targets: ['" + target + "']");
    }

    /// Starts a server that finds its targets through HTTP service discovery.
    public static PrometheusServer discovering(String url) {
        return new PrometheusServer("http_sd_configs", "url: '" + url + "'");
    }

    private PrometheusServer(String mechanism, String source) {
        try {
            Path settings = Files.writeString(directory.resolve("prometheus.yml"), """
                global: {scrape_interval: 2s, scrape_timeout: 2s}
                scrape_configs:
                  - {job_name: pgbaton, %s: [{%s}]}
                """.formatted(mechanism, source));
            process = new ProcessBuilder(List.of(
                            "prometheus",
                            "--config.file=" + settings,
                            "--storage.tsdb.path=" + directory.resolve("data"),
                            "--web.listen-address=127.0.0.1:" + port))
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("log").toFile())
                    .start();
        } catch (IOException e) {
            throw new FleetException("Cannot start prometheus: " + e.getMessage(), e);
        }
    }

    /// Runs a query and returns `data.result`. Throws with the error from Prometheus if the query is invalid.
    public JsonNode query(String expression) {
        URI uri = URI.create("http://127.0.0.1:" + port + "/api/v1/query?query="
                + URLEncoder.encode(expression, StandardCharsets.UTF_8));
        try {
            HttpResponse<String> response = http.send(
                    HttpRequest.newBuilder(uri).timeout(QUERY_TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new FleetException(expression + ": " + response.body());
            }
            return JSON.readTree(response.body()).at("/data/result");
        } catch (IOException e) {
            throw new FleetException("Prometheus did not respond: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FleetException("Interrupted", e);
        }
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
        http.close();
        TestDirectories.delete(directory);
    }
}
