package io.pgbaton.fleet.client;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;

/// A HikariCP pool with the manual's `validationTimeout`, from which every statement borrows a connection.
public final class HikariSession implements SqlSession {

    private final HikariDataSource pool;

    public HikariSession(String url, Properties driverSettings) {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(url);
        config.setDataSourceProperties(driverSettings);
        config.setValidationTimeout(250);
        this.pool = new HikariDataSource(config);
    }

    @Override
    public void execute(String sql) throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /// The pool replaces broken connections itself.
    @Override
    public void disconnect() {}

    @Override
    public void close() {
        pool.close();
    }
}
