package io.pgbaton.fleet.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.postgres.PostgresServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class ServerClientTest {

    private final OperatorLogin login;

    ServerClientTest(@TempDir Path folder) {
        this.login = new OperatorLogin(
                FleetPlan.broker(FleetPlan.DEFAULT_BASE_PORT), new FleetDirectory(folder), Secrets.generate());
    }

    /// Each of the two delays is shorter than the response timeout of 6 s, but their sum is not.
    @Test
    @Tag("tools")
    void completesASlowLoginWhileTheServerResponds() throws SQLException {
        try (PostgresServer server = PostgresServer.running("pre_auth_delay = 3", "post_auth_delay = 3");
                Connection connection = new ServerClient(login, Duration.ofSeconds(5))
                        .connect(nodeAt(server.port()), "postgres", "postgres")) {
            assertThat(connection.isValid(60)).isTrue();
        }
    }

    @Test
    @Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void givesUpOnAServerThatNeverResponds() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() ->
                            new ServerClient(login).connect(nodeAt(silent.getLocalPort()), "postgres", "postgres"))
                    .isInstanceOf(SQLException.class);
        }
    }

    private static NodePlan nodeAt(int port) {
        return new NodePlan("orders", 1, "127.0.0.1", new NodePlan.Ports(port, 0, 0));
    }
}
