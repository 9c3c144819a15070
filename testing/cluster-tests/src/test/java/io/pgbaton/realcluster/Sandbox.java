package io.pgbaton.realcluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.run.Fleet;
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
import java.util.stream.Stream;

/// Runs the program behind `./sandbox` with the real distribution, in a dedicated directory and port range.
final class Sandbox {

    private static final Path REPOSITORY = Path.of("../..").toAbsolutePath().normalize();
    private static final Duration TIMEOUT = Duration.ofMinutes(8);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path directory;
    private final int basePort;
    private final HttpClient http = HttpClient.newHttpClient();

    private Sandbox(Path directory, int basePort) {
        this.directory = directory;
        this.basePort = basePort;
    }

    /// The exit status and output of a command.
    record Result(int status, String output, String errors) {

        JsonNode json() throws IOException {
            return JSON.readTree(output);
        }
    }

    static Sandbox up(String... options) throws IOException, InterruptedException {
        // a slow machine takes seconds to restart a killed agent, which must return within its lease
        return upWithDefaultLease(Stream.concat(Stream.of("--agent", "lease=10s"), Stream.of(options))
                .toArray(String[]::new));
    }

    static Sandbox upWithDefaultLease(String... options) throws IOException, InterruptedException {
        // outside the repository, because the servers' unprivileged OS user must be able to read it
        Path directory = Files.createTempDirectory(Path.of("/var/tmp"), "pgbaton-e2e-");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        int basePort = FreePort.nextFleetRange();
        var sandbox = new Sandbox(directory.resolve("fleet"), basePort);
        List<String> arguments = new ArrayList<>(List.of("up", "--base-port", Integer.toString(basePort)));
        arguments.addAll(List.of(options));
        Result up = sandbox.run(arguments.toArray(String[]::new));
        if (up.status() != 0) {
            sandbox.close();
            throw new IllegalStateException("failed to start the sandbox: " + up.errors() + up.output());
        }
        return sandbox;
    }

    Result run(String... arguments) throws IOException, InterruptedException {
        return run(command(arguments));
    }

    /// Runs the program behind `./bench` against this fleet.
    Result bench(String... arguments) throws IOException, InterruptedException {
        return run(java("io.pgbaton.fleet.bench.Main", arguments));
    }

    /// Opens the running fleet, for direct access to its processes and servers.
    Fleet fleet() {
        return Fleet.open(new FleetDirectory(directory));
    }

    /// Returns a sandbox command line for use in a shell.
    List<String> command(String... arguments) throws IOException {
        return java("io.pgbaton.fleet.sandbox.Main", arguments);
    }

    private List<String> java(String program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx192m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dpgbaton.cached=cli,agent,failover",
                "-Dpgbaton.repository=" + REPOSITORY,
                "-cp",
                classPath(),
                program));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--dir", directory.toString()));
        return command;
    }

    /// Runs the CLI as an operator of this fleet.
    Result pgbaton(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(directory.resolve("bin").resolve("pgbaton").toString()));
        command.addAll(List.of(arguments));
        return run(command);
    }

    private static Result run(List<String> command) throws IOException, InterruptedException {
        Path output = Files.createTempFile("sandbox", ".out");
        Path errors = Files.createTempFile("sandbox", ".err");
        Process process = new ProcessBuilder(command)
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new IllegalStateException(String.join(" ", command) + " timed out: " + Files.readString(errors));
        }
        return new Result(process.exitValue(), Files.readString(output), Files.readString(errors));
    }

    /// Returns the administrator's token for the services.
    private String token() throws IOException {
        return Files.readString(directory.resolve("security").resolve("admin.token"))
                .strip();
    }

    /// Returns the URL that logs a browser in and redirects it to `path`.
    String loginUrl(String path) throws IOException {
        return monitorUrl("/login?to=" + path + "#token=" + token());
    }

    private HttpRequest.Builder request(String url) throws IOException {
        return HttpRequest.newBuilder(URI.create(url))
                .header("Authorization", "Bearer " + token())
                .timeout(Duration.ofSeconds(10));
    }

    String monitorUrl(String path) {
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
        HttpResponse<String> response = http.send(request(url).build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IllegalStateException(url + " returned " + response.statusCode() + ": " + response.body());
        }
        return JSON.readTree(response.body());
    }

    /// Returns the JDBC URL of the history database, for its owner.
    String historyUrl() {
        return "jdbc:postgresql://127.0.0.1:" + (basePort + 10) + "/pgbaton?user=pgbaton";
    }

    /// Returns the agent.conf of a node in the cluster `orders`.
    Path agentConf(int node) {
        return directory.resolve("orders").resolve("n" + node).resolve("agent.conf");
    }

    Path dataDirectory(int node) {
        return directory.resolve("orders").resolve("n" + node).resolve("data");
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
        return directory.resolve("orders").resolve("n" + node).resolve("state");
    }

    Path passfile() {
        return directory.resolve("passfile");
    }

    /// Stops all processes and deletes all files.
    void close() throws IOException, InterruptedException {
        run("down", "--purge");
        Path parent = directory.getParent();
        if (parent != null) {
            Files.deleteIfExists(parent);
        }
    }

    private static String classPath() throws IOException {
        Path target = REPOSITORY.resolve("testing/local-fleet").resolve("target");
        try (var jars = Files.newDirectoryStream(target, "local-fleet-*.jar")) {
            return jars.iterator().next() + ":" + target.resolve("lib") + "/*";
        }
    }
}
