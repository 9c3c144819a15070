package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.process.FreePort;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Runs one real Alertmanager replica that forwards every alert to `receiver` immediately.
final class RunningAlertmanager implements AutoCloseable {

    private static final List<String> NAMES = List.of("prometheus-alertmanager", "alertmanager");
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final Path directory;
    private final int port;
    private final List<String> command;
    private Process process;

    /// Starts the replica. `gossip` is its cluster port, and `peer` is another replica's port or 0.
    RunningAlertmanager(Path directory, String receiver, int gossip, int peer) {
        this.directory = directory;
        this.port = FreePort.next();
        try {
            Files.createDirectories(directory);
            Files.writeString(directory.resolve("alertmanager.yml"), """
                    route: {receiver: hook, group_by: ["..."], group_wait: 0s, group_interval: 1s, repeat_interval: 1h}
                    receivers: [{name: hook, webhook_configs: [{url: "%s"}]}]
                    """.formatted(receiver));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        command = new ArrayList<>(List.of(
                executable(),
                "--config.file=" + directory.resolve("alertmanager.yml"),
                "--web.listen-address=127.0.0.1:" + port,
                "--cluster.listen-address=127.0.0.1:" + gossip,
                "--cluster.settle-timeout=1s"));
        if (peer > 0) {
            command.add("--cluster.peer=127.0.0.1:" + peer);
        }
        process = started();
    }

    static String executable() {
        return NAMES.stream()
                .filter(name -> Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                        .anyMatch(path -> Files.isExecutable(Path.of(path, name))))
                .findFirst()
                .orElseThrow(() -> new AssertionError(
                        "Alertmanager is not on the PATH; install the package prometheus-alertmanager"));
    }

    private Process started() {
        try {
            Path data = Files.createTempDirectory(directory, "data");
            List<String> all = new ArrayList<>(command);
            all.add("--storage.path=" + data);
            Process one = new ProcessBuilder(all)
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("log").toFile())
                    .start();
            await().atMost(Duration.ofSeconds(30)).until(this::isReady);
            return one;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isReady() {
        try {
            return send("GET", "/-/ready", "").statusCode() == 200;
        } catch (IllegalStateException e) {
            return false;
        }
    }

    /// Restarts the replica with empty storage.
    void restartEmpty() {
        close();
        process = started();
    }

    String url() {
        return "http://127.0.0.1:" + port;
    }

    private HttpResponse<String> send(String method, String path, String body) {
        try {
            HttpRequest request = HttpRequest.newBuilder(URI.create(url() + path))
                    .timeout(Duration.ofSeconds(5))
                    .header("Content-Type", "application/json")
                    .method(method, HttpRequest.BodyPublishers.ofString(body))
                    .build();
            return HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private JsonNode json(String path) {
        try {
            return JsonCodec.mapper().readTree(send("GET", path, "").body());
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Returns the names of the firing alerts for this cluster.
    List<String> firing(String cluster) {
        List<String> names = new ArrayList<>();
        json("/api/v2/alerts?filter=cluster%3D%22" + cluster + "%22")
                .forEach(each -> names.add(each.at("/labels/alertname").asText()));
        return names;
    }

    /// Describes each silence by its state, creator, comment and end time.
    List<String> silences() {
        List<String> silences = new ArrayList<>();
        json("/api/v2/silences")
                .forEach(each -> silences.add(each.at("/status/state").asText() + ", "
                        + each.path("createdBy").asText() + ": "
                        + each.path("comment").asText().replaceFirst(" \\[pgbaton .*]", "")
                        + ", until "
                        + Instant.parse(each.path("endsAt").asText()).truncatedTo(ChronoUnit.SECONDS)));
        return silences;
    }

    /// Creates a silence and returns its ID.
    String silence(String matchers, Instant until, String by, String comment) {
        String body = """
                {"matchers":[%s],"startsAt":"%s","endsAt":"%s","createdBy":"%s","comment":"%s"}
                """.formatted(matchers, Instant.now(), until, by, comment);
        HttpResponse<String> response = send("POST", "/api/v2/silences", body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body().replaceAll("(?s).*\"silenceID\":\"([^\"]+)\".*", "$1");
    }

    void expire(String silence) {
        assertThat(send("DELETE", "/api/v2/silence/" + silence, "").statusCode())
                .isEqualTo(200);
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
