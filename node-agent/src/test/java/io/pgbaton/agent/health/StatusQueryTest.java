package io.pgbaton.agent.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.contracts.report.Role;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.postgres.PostgresServer;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealPostgres
@Tag("agent")
class StatusQueryTest {

    private static final String RECOVERY_HAS_ENDED = "55000";
    private static final String CANCELLED = "57014";

    @Test
    void retriesOnceIfRecoveryEndsDuringQuery(PostgresServer server) throws SQLException {
        try (Connection connection = DriverManager.getConnection(server.jdbcUrl())) {
            ServerStatus status =
                    query(failingFirst(connection, RECOVERY_HAS_ENDED)).run();

            assertThat(status.role()).isEqualTo(Role.PRIMARY);
        }
    }

    @Test
    void propagatesOtherErrors(PostgresServer server) throws SQLException {
        try (Connection connection = DriverManager.getConnection(server.jdbcUrl())) {
            StatusQuery twice = query(failingFirst(connection, RECOVERY_HAS_ENDED, RECOVERY_HAS_ENDED));
            assertThatThrownBy(twice::run).isInstanceOf(SQLException.class);
            StatusQuery cancelled = query(failingFirst(connection, CANCELLED));
            assertThatThrownBy(cancelled::run).isInstanceOf(SQLException.class);
        }
    }

    private static StatusQuery query(Connection connection) throws SQLException {
        return new StatusQuery(connection, _ -> Optional.empty());
    }

    /// Wraps `connection` so that its first queries fail with these SQL states.
    private static Connection failingFirst(Connection connection, String... states) {
        Deque<String> failures = new ArrayDeque<>(List.of(states));
        return proxy(Connection.class, connection, failures);
    }

    private static <T> T proxy(Class<T> type, T real, Deque<String> failures) {
        Object proxy = Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
            if (method.getName().equals("executeQuery") && !failures.isEmpty()) {
                throw new SQLException("simulated failure", failures.remove());
            }
            try {
                Object result = method.invoke(real, arguments);
                return result instanceof PreparedStatement statement
                                && !method.getName().equals("unwrap")
                        ? proxy(PreparedStatement.class, statement, failures)
                        : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
        return type.cast(proxy);
    }
}
