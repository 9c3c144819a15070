package io.pgbaton.agent.migration;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.migration.assess.PatroniRules;
import io.pgbaton.agent.patroni.PatroniProcess;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.contracts.adopt.Finding;
import io.pgbaton.contracts.json.JsonCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Queries a running Patroni through `patronictl`, and its service through `systemctl`.
record PatroniInstallation(PatroniProcess process) {

    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    /// The variables that commands such as `archive_command` typically depend on.
    private static final Pattern INHERITED =
            Pattern.compile("(WAL[EG]_|PGBACKREST_|AWS_|AZURE_|GOOGLE_|KRB5|LD_|ORACLE_|TNS_).*|(?i:https?_proxy)");

    /// Returns the members' servers, sorted by name so that every host derives the same node IDs.
    Map<String, Conninfo> members(String scope) throws IOException {
        Map<String, Conninfo> members = new TreeMap<>();
        String json = patronictl("list", "-f", "json", scope).stream()
                .filter(line -> line.startsWith("["))
                .findFirst()
                .orElse("[]");
        for (JsonNode member : JsonCodec.mapper().readTree(json)) {
            String name = member.path("Member").asText();
            String host = member.path("Host").asText();
            members.put(
                    name,
                    Conninfo.ofEndpoint(host)
                            .or(() -> Conninfo.ofEndpoint("[" + host + "]"))
                            .orElseThrow(() -> new IOException("member " + name + " has no address")));
        }
        return members;
    }

    int version() throws IOException {
        return Pattern.compile("version (\\d{1,3})\\.")
                .matcher(String.join("\n", patronictl("version")))
                .results()
                .map(match -> Integer.valueOf(match.group(1)))
                .findFirst()
                .orElseThrow(() -> new IOException("patronictl printed no version"));
    }

    private List<String> patronictl(String... arguments) throws IOException {
        Path sibling = process.program().resolveSibling("patronictl");
        List<String> command =
                new ArrayList<>(List.of(Files.isExecutable(sibling) ? sibling.toString() : "patronictl"));
        process.source().ifPresent(source -> command.addAll(List.of("-c", source.toString())));
        command.addAll(List.of(arguments));
        return run(command);
    }

    private List<String> run(List<String> command) throws IOException {
        Queue<String> lines = new ConcurrentLinkedQueue<>();
        PostgresPrograms.Result result = new PostgresPrograms(Optional.empty(), process.environment())
                .run(
                        Stream.concat(
                                        Stream.of(
                                                "/usr/bin/env",
                                                "-C",
                                                process.directory().toString(),
                                                "LC_ALL=C.UTF-8"),
                                        command.stream())
                                .toList(),
                        TIMEOUT,
                        lines::add);
        if (!result.succeeded()) {
            throw new IOException(command.getFirst() + " exited with status " + result.status());
        }
        return List.copyOf(lines);
    }

    /// Checks that PostgreSQL survives the end of Patroni. `paths` are the directories that the server needs.
    List<Finding> findings(List<String> paths) {
        List<Finding> findings = new ArrayList<>();
        if (process.pid() == 1) {
            findings.add(PatroniRules.must(
                    "Patroni",
                    "the main process of a container",
                    "PostgreSQL stops with the container",
                    "move the data with a standby cluster; see docs/operations/standby-cluster.md"));
        }
        String variables = process.environment().keySet().stream()
                .filter(INHERITED.asMatchPredicate())
                .sorted()
                .collect(Collectors.joining(", "));
        if (!variables.isEmpty()) {
            findings.add(PatroniRules.should(
                    "environment",
                    variables,
                    "PostgreSQL loses these variables at its next start",
                    "add them with systemctl edit pgbaton-agent"));
        }
        process.unit().ifPresent(unit -> {
            try {
                findings.addAll(ofUnit(
                        unit,
                        run(List.of(
                                "systemctl",
                                "show",
                                "-p",
                                "KillMode,RuntimeDirectory,RuntimeDirectoryPreserve,MainPID",
                                unit)),
                        paths));
            } catch (IOException e) {
                findings.add(PatroniRules.should(
                        unit, "unknown", String.valueOf(e.getMessage()), "check that the unit has KillMode=process"));
            }
        });
        return findings;
    }

    List<Finding> ofUnit(String unit, List<String> properties, List<String> paths) {
        List<Finding> findings = new ArrayList<>();
        if (!unit.contains("patroni") && !properties.contains("MainPID=" + process.pid())) {
            return findings;
        }
        if (!properties.contains("KillMode=process") && !properties.contains("KillMode=none")) {
            findings.add(PatroniRules.must(
                    unit,
                    "KillMode",
                    "stopping Patroni would kill PostgreSQL",
                    "set KillMode=process with systemctl edit " + unit));
        }
        if (!properties.contains("RuntimeDirectoryPreserve=yes")) {
            properties.stream()
                    .filter(line -> line.matches("RuntimeDirectory=.+"))
                    .flatMap(line ->
                            Stream.of(line.substring(line.indexOf('=') + 1).split(" ", -1)))
                    .filter(directory ->
                            paths.stream().anyMatch(path -> (path + "/").contains("/run/" + directory + "/")))
                    .forEach(directory -> findings.add(PatroniRules.must(
                            unit,
                            "RuntimeDirectory=" + directory,
                            "stopping Patroni would delete a directory that PostgreSQL uses",
                            "set RuntimeDirectoryPreserve=yes with systemctl edit " + unit
                                    + ", and create the directory at boot with tmpfiles.d")));
        }
        return findings;
    }
}
