package io.pgbaton.realcluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pgbaton.fleet.process.FreePort;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Runs the program behind `./sandbox` with the real distribution, in a dedicated directory and port range.
final class Sandbox {

    private static final Path REPOSITORY = Path.of("..").toAbsolutePath().normalize();
    private static final Duration PATIENCE = Duration.ofMinutes(8);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path folder;
    private final int basePort;
    private final HttpClient http = HttpClient.newHttpClient();

    private Sandbox(Path folder, int basePort) {
        this.folder = folder;
        this.basePort = basePort;
    }

    /// The exit status and output of a command.
    record Ended(int status, String output, String errors) {

        JsonNode json() throws IOException {
            return JSON.readTree(output);
        }
    }

    static Sandbox up(String... more) throws IOException, InterruptedException {
        // outside the repository, because the servers' unprivileged OS user must be able to read it
        Path folder = Files.createTempDirectory(Path.of("/var/tmp"), "pgbaton-e2e-");
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        int basePort = FreePort.nextThousand();
        var sandbox = new Sandbox(folder.resolve("fleet"), basePort);
        // a slow machine takes seconds to restart a killed agent, which must return within its lease
        List<String> words =
                new ArrayList<>(List.of("up", "--base-port", Integer.toString(basePort), "--agent", "lease=10s"));
        words.addAll(List.of(more));
        Ended up = sandbox.run(words.toArray(String[]::new));
        if (up.status() != 0) {
            sandbox.close();
            throw new IllegalStateException("failed to start the sandbox: " + up.errors() + up.output());
        }
        return sandbox;
    }

    Ended run(String... words) throws IOException, InterruptedException {
        return run(command(words));
    }

    /// Runs the program behind `./bench` against this fleet.
    Ended bench(String... words) throws IOException, InterruptedException {
        return run(java("io.pgbaton.fleet.bench.Main", words));
    }

    /// Returns a sandbox command line for use in a shell.
    List<String> command(String... words) throws IOException {
        return java("io.pgbaton.fleet.sandbox.Main", words);
    }

    private List<String> java(String program, String... words) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx192m",
                "-Dpgbaton.repository=" + REPOSITORY,
                "-cp",
                classPath(),
                program));
        command.addAll(List.of(words));
        command.addAll(List.of("--dir", folder.toString()));
        return command;
    }

    /// Runs the CLI as an operator of this fleet.
    Ended pgbaton(String... words) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(folder.resolve("bin").resolve("pgbaton").toString()));
        command.addAll(List.of(words));
        return run(command);
    }

    private static Ended run(List<String> command) throws IOException, InterruptedException {
        Path output = Files.createTempFile("sandbox", ".out");
        Path errors = Files.createTempFile("sandbox", ".err");
        Process process = new ProcessBuilder(command)
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        if (!process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new IllegalStateException(String.join(" ", command) + " timed out: " + Files.readString(errors));
        }
        return new Ended(process.exitValue(), Files.readString(output), Files.readString(errors));
    }

    /// Returns the administrator's token for the services.
    private String token() throws IOException {
        return Files.readString(folder.resolve("security").resolve("admin.token"))
                .strip();
    }

    /// Returns the URL that logs a browser in and redirects it to `path`.
    String loginTo(String path) throws IOException {
        return page("/login?to=" + path + "#token=" + token());
    }

    private HttpRequest.Builder request(String url) throws IOException {
        return HttpRequest.newBuilder(URI.create(url))
                .header("Authorization", "Bearer " + token())
                .timeout(Duration.ofSeconds(10));
    }

    String page(String path) {
        return "http://127.0.0.1:" + (basePort + 42) + path;
    }

    /// Fetches `/metrics` from the service at this offset from the base port.
    HttpResponse<String> metrics(int service, String accept) throws IOException, InterruptedException {
        HttpRequest request = request("http://127.0.0.1:" + (basePort + service) + "/metrics")
                .header("Accept", accept)
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString());
    }

    /// Sends the request that a browser would send for a page from `origin`, to the service at this port offset.
    HttpResponse<String> post(int service, String path, String origin, String json)
            throws IOException, InterruptedException {
        HttpRequest request = request("http://127.0.0.1:" + (basePort + service) + path)
                .header("Content-Type", "application/json")
                .header("Origin", origin)
                .POST(HttpRequest.BodyPublishers.ofString(json))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString());
    }

    JsonNode get(String url) throws IOException, InterruptedException {
        HttpResponse<String> answer = http.send(request(url).build(), HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() != 200) {
            throw new IllegalStateException(url + " returned " + answer.statusCode() + ": " + answer.body());
        }
        return JSON.readTree(answer.body());
    }

    /// Returns the JDBC URL of the history database, for its owner.
    String historyUrl() {
        return "jdbc:postgresql://127.0.0.1:" + (basePort + 10) + "/pgbaton?user=pgbaton";
    }

    /// Returns the agent.conf of a node in the cluster `orders`.
    Path agentConf(int node) {
        return folder.resolve("orders").resolve("n" + node).resolve("agent.conf");
    }

    Path dataDirectory(int node) {
        return folder.resolve("orders").resolve("n" + node).resolve("data");
    }

    int serverPort(int node) {
        return basePort + 100 + node;
    }

    /// Returns a JDBC URL without a user name.
    String serverUrl(int node) {
        return "jdbc:postgresql://127.0.0.1:" + serverPort(node) + "/postgres";
    }

    /// Returns the state directory of the node's guard and agent.
    Path agentState(int node) {
        return folder.resolve("orders").resolve("n" + node).resolve("state");
    }

    Path passfile() {
        return folder.resolve("passfile");
    }

    /// Stops all processes and deletes all files.
    void close() throws IOException, InterruptedException {
        run("down", "--purge");
        Path parent = folder.getParent();
        if (parent != null) {
            Files.deleteIfExists(parent);
        }
    }

    private static String classPath() throws IOException {
        Path target = REPOSITORY.resolve("local-fleet").resolve("target");
        try (var jars = Files.newDirectoryStream(target, "local-fleet-*.jar")) {
            return jars.iterator().next() + ":" + target.resolve("lib") + "/*";
        }
    }
}
