package io.pgbaton.adoption;

import static io.pgbaton.adoption.PatroniCluster.PASSWORD;
import static io.pgbaton.adoption.PatroniCluster.TIMEOUT;
import static io.pgbaton.adoption.PatroniCluster.eventually;
import static io.pgbaton.adoption.PatroniCluster.get;
import static io.pgbaton.adoption.PatroniCluster.query;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.access.PrometheusServer;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.ProcessId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/// Checks with the real programs that clients find the nodes of an adopted cluster, whose primary is node 1.
record ClientRouting(PatroniCluster patroni, AdoptingInstallation pgbaton) {

    private static final String PORT = "SELECT inet_server_port()";

    void check() throws IOException, SQLException {
        String primary = Integer.toString(patroni.port(1));
        assertThat(query(info("jdbc"), PORT)).isEqualTo(primary);
        assertThat(ExternalCommand.run(
                        TIMEOUT,
                        List.of(
                                "env",
                                "PGPASSWORD=" + PASSWORD,
                                patroni.binaries.program("psql"),
                                "-XAtU",
                                "postgres",
                                "-c",
                                PORT,
                                info("libpq"))))
                .isEqualToIgnoringNewLines(primary);
        assertThat(patroni.status(2, "/replica?tag_rack=r2")).isEqualTo(200);
        assertThat(patroni.status(3, "/replica?tag_rack=r2")).isEqualTo(503);
        assertThat(patroni.status(1, "/metrics")).isEqualTo(403);
        pgbaton.succeeds("node tag --cluster orders --node-name pg-2 noloadbalance=true");
        patroni.awaitStatus(2, "/replica", 503);
        assertThat(JsonCodec.mapper()
                        .readTree(get(pgbaton.agentPort(2), "/cluster").body())
                        .path("members"))
                .extracting(member -> member.path("state").asText() + " "
                        + member.path("lag").isNumber() + " " + member.at("/tags/noloadbalance"))
                .containsExactlyInAnyOrder("running false false", "streaming true true", "streaming true false");
        haproxy();
        consul();
        try (PrometheusServer prometheus = PrometheusServer.discovering(pgbaton.monitorUrl() + "/api/v1/discovery")) {
            eventually(() -> assertThat(prometheus.query("patroni_postmaster_start_time{scope='orders'} > 0"))
                    .hasSize(3));
        }
        pgbaton.succeeds("node tag --cluster orders --node-name pg-2 --remove noloadbalance");
        patroni.awaitStatus(2, "/replica", 200);
    }

    private String info(String options) {
        return pgbaton.succeeds("cluster connect-info orders --format " + options)
                .strip();
    }

    private void haproxy() throws IOException {
        int port = FreePort.next();
        Path file = Files.writeString(
                patroni.directory.resolve("generated.cfg"), info("haproxy --listen-port " + port) + "\n");
        ProcessId proxy = patroni.start("generated", Map.of(), "/usr/sbin/haproxy", "-db", "-f", file.toString());
        eventually(() -> {
            for (int attempt = 0; attempt < 4; attempt++) {
                assertThat(query(port, PORT)).asInt().isEqualTo(patroni.port(1));
                assertThat(query(port + 1, PORT)).asInt().isEqualTo(patroni.port(3));
            }
        });
        PatroniCluster.stop(proxy);
    }

    private void consul() throws IOException {
        int port = FreePort.next();
        Path file = Files.writeString(patroni.directory.resolve("services.json"), info("consul"));
        ProcessId consul = patroni.start(
                "consul",
                Map.of(),
                "consul",
                "agent",
                "-dev",
                "-config-file=" + file,
                "-hcl=disable_update_check = true",
                "-hcl=ports { http = %d, server = %d, serf_lan = %d, serf_wan = -1, dns = -1, grpc = -1 }"
                        .formatted(port, FreePort.next(), FreePort.next()));
        Map.of("primary", 1, "replica", 3)
                .forEach((tag, node) -> eventually(() -> assertThat(JsonCodec.mapper()
                                .readTree(get(port, "/v1/health/service/orders?passing&tag=" + tag)
                                        .body()))
                        .extracting(entry -> entry.at("/Service/Port").asInt())
                        .containsOnly(patroni.port(node))));
        PatroniCluster.stop(consul);
    }
}
