package io.pgbaton.service.jdbc;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.Configuration;
import org.jspecify.annotations.Nullable;

/// Commits each migration in one transaction with its row in Flyway's schema history.
///
/// By default, Flyway commits the two on separate connections. After a failure between the commits, every later attempt
/// repeats the migration and fails. Flyway's own single-connection mode (`postgresql.transactional.lock=false`) takes a
/// session lock, which does not work through a transaction pooler.
public final class Migrations {

    private Migrations() {}

    /// Applies the pending migrations. Throws [FlywayException] if one fails or the database is unreachable.
    public static void apply(Flyway flyway) {
        Configuration settings = flyway.getConfiguration();
        DataSource pool = settings.getDataSource();
        try (Connection connection = pool.getConnection()) {
            Connection shared = override(Connection.class, connection, "close", null);
            Flyway.configure(settings.getClassLoader())
                    .configuration(settings)
                    .dataSource(override(DataSource.class, pool, "getConnection", shared))
                    .load()
                    .migrate();
        } catch (SQLException e) {
            throw new FlywayException(e.getMessage(), e);
        }
    }

    /// Returns a view of `target` in which the method `name` only returns `result`.
    private static <T> T override(Class<T> type, T target, String name, @Nullable Object result) {
        InvocationHandler handler = (_, method, arguments) -> {
            try {
                return method.getName().equals(name) ? result : method.invoke(target, arguments);
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        };
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
