package io.pgbaton.installation;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.fleet.hosts.HostRequirements;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the marked command blocks of the manual installation as printed, with the tarball.
@Tag("installation")
class ManualInstallationTest {

    private static final Pattern BLOCK = Pattern.compile("(?s)<!-- run on: ([\\w ]+) -->\n```\n(.*?)```");

    /// Installs PostgreSQL and Java, which the pages require.
    static final String PREREQUISITES = """
            apt install postgresql
            dpkg-deb -x pgbaton_*.deb unpacked
            mkdir -p /usr/lib/jvm
            mv unpacked/opt/pgbaton/runtime /usr/lib/jvm/java-25
            """;

    private final Deque<String> tokens = new ArrayDeque<>();

    @Test
    void pagesLeadToAClusterThatFailsOver() throws IOException {
        String missing = HostRequirements.missing().orElse("");
        assumeTrue(missing.isEmpty(), missing);
        Map<String, String> addresses = Map.of("services", "10.0.0.5", "db1", "10.0.0.11", "db2", "10.0.0.12");
        try (DebianHosts hosts = new DebianHosts(addresses)) {
            for (String host : addresses.keySet()) {
                hosts.create(host);
                hosts.run(host, PREREQUISITES);
            }
            follow(hosts, "services.md");
            follow(hosts, "agents.md");
            hosts.eventually("services", "pgbaton cluster show orders && pgbaton cluster what-if orders");
            hosts.powerOff("db1");
            hosts.eventually("db2", "sudo -iu postgres psql -c 'CREATE TABLE t ()'");
        }
    }

    private void follow(DebianHosts hosts, String page) throws IOException {
        for (MatchResult block : BLOCK.matcher(Files.readString(
                        DebianHosts.REPOSITORY.resolve("docs/installation").resolve(page)))
                .results()
                .toList()) {
            for (String host : block.group(1).split(" ", -1)) {
                String script = block.group(2);
                hosts.run(host, script.contains("TOKEN") ? script.replace("TOKEN", tokens.remove()) : script)
                        .lines()
                        .filter(line -> line.startsWith("pgbaton-join."))
                        .forEach(tokens::add);
            }
        }
    }
}
