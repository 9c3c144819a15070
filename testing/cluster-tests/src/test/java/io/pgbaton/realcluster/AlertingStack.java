package io.pgbaton.realcluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.pgbaton.fleet.process.FreePort;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A real Prometheus and Alertmanager with the configuration from the manual, and a receiver that records their
/// notifications. Only the addresses are replaced.
final class AlertingStack implements AutoCloseable {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int TIMEOUT_MILLIS = 30_000;

    /// Correctly fires for the sandbox, regardless of any fault.
    private static final String SINGLE_BROKER = "PgbatonTopicsUnsafe";

    private final int prometheusPort = FreePort.next();
    private final int alertmanagerPort = FreePort.next();
    private final List<Process> processes = new ArrayList<>();
    private final List<JsonNode> firing = new CopyOnWriteArrayList<>();
    private final Set<String> unresolved = ConcurrentHashMap.newKeySet();
    private final HttpServer receiver;

    AlertingStack() throws IOException {
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            JSON.readTree(exchange.getRequestBody()).path("alerts").forEach(this::record);
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        receiver.start();
    }

    private void record(JsonNode alert) {
        String labels = alert.path("labels").toString();
        System.out.println(Instant.now() + " " + alertmanagerPort + " " + alert.path("status") + " " + labels + " "
                + alert.at("/annotations/description"));
        if (labels.contains(SINGLE_BROKER)) {
            return;
        }
        if (alert.path("status").asText().equals("resolved")) {
            unresolved.remove(labels);
        } else if (unresolved.add(labels)) {
            firing.add(alert);
        }
    }

    /// Returns the YAML block of a page in `docs/monitoring` that contains `text`.
    static String documented(String page, String text) throws IOException {
        return Pattern.compile("(?s)```yaml\n(.*?)\n *```")
                .matcher(Files.readString(Path.of("../../docs/monitoring", page)))
                .results()
                .map(block -> block.group(1).stripIndent() + "\n")
                .filter(block -> block.contains(text))
                .findFirst()
                .orElseThrow();
    }

    /// `directory` holds the rules and the credentials to which `scraping` refers.
    void start(Path directory, String scraping) throws IOException {
        String routes = documented("consuming-events.md", "# alertmanager.yml")
                .replaceAll(
                        "https://\\w+\\.example\\.com",
                        "http://127.0.0.1:" + receiver.getAddress().getPort());
        boolean isDebian = Files.exists(Path.of("/usr/bin/prometheus-alertmanager"));
        run(
                directory,
                alertmanagerPort,
                routes,
                isDebian ? "prometheus-alertmanager" : "alertmanager",
                "--cluster.listen-address=",
                "--storage.path=data-" + alertmanagerPort);
        run(
                directory,
                prometheusPort,
                scraping + "alerting: {alertmanagers: [{static_configs: [{targets: ['127.0.0.1:" + alertmanagerPort
                        + "']}]}]}\n",
                "prometheus",
                "--storage.tsdb.path=data-" + prometheusPort);
    }

    private void run(Path directory, int port, String configuration, String... program) throws IOException {
        List<String> command = new ArrayList<>(List.of(program));
        command.add("--config.file=" + Files.writeString(directory.resolve(port + ".yml"), configuration));
        command.add("--web.listen-address=127.0.0.1:" + port);
        processes.add(new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(port + ".log").toFile())
                .start());
    }

    String alertmanagerUrl() {
        return "http://127.0.0.1:" + alertmanagerPort;
    }

    JsonNode query(String expression) throws IOException {
        return get("http://127.0.0.1:" + prometheusPort + "/api/v1/query?query="
                        + URLEncoder.encode(expression, StandardCharsets.UTF_8))
                .at("/data/result");
    }

    /// Whether no rule is pending and every active alert has reached the receiver.
    boolean isSettled() throws IOException {
        return query("ALERTS{alertstate=\"pending\",alertname!='" + SINGLE_BROKER + "'}")
                        .isEmpty()
                && get(alertmanagerUrl() + "/api/v2/alerts?inhibited=false&filter=alertname!%3D" + SINGLE_BROKER)
                        .valueStream()
                        .allMatch(alert ->
                                unresolved.contains(alert.path("labels").toString()));
    }

    private static JsonNode get(String url) throws IOException {
        URLConnection request = URI.create(url).toURL().openConnection();
        request.setConnectTimeout(TIMEOUT_MILLIS);
        request.setReadTimeout(TIMEOUT_MILLIS);
        try (InputStream response = request.getInputStream()) {
            return JSON.readTree(response);
        }
    }

    /// The alerts that were delivered as firing and have not been taken.
    List<JsonNode> firing() {
        return List.copyOf(firing);
    }

    /// Removes the alerts whose cluster label matches, and returns them as a cell of the manual's table.
    String take(String clusters) {
        List<JsonNode> taken = firing.stream()
                .filter(alert -> alert.at("/labels/cluster").asText().matches(clusters))
                .toList();
        firing.removeAll(taken);
        return taken.isEmpty()
                ? "None"
                : taken.stream()
                        .map(alert -> "`" + alert.at("/labels/alertname").asText() + "`")
                        .sorted()
                        .collect(Collectors.joining(", "));
    }

    Set<String> unresolved() {
        return Set.copyOf(unresolved);
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        receiver.stop(0);
    }
}
