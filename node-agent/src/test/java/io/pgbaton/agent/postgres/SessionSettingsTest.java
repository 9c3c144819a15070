package io.pgbaton.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.config.Conninfo;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class SessionSettingsTest {

    @Test
    void keepsConninfoOptionsButOverridesThem() {
        Conninfo server = Conninfo.parse("host=a options='-c geqo=off -c statement_timeout=1'");
        String options = SessionSettings.SINCE_14.applyTo(server).get("options").orElseThrow();
        assertThat(options).startsWith("-c geqo=off -c statement_timeout=1 -c statement_timeout=0 ");
        assertThat(options).contains("idle_session_timeout=0").doesNotContain("transaction_timeout=0 ");
    }

    @Test
    void retriesWithoutSettingThatServerDoesNotKnow() {
        SQLException unknown = new SQLException("unrecognized configuration parameter", "42704");
        assertThat(SessionSettings.SINCE_17.older(unknown)).contains(SessionSettings.SINCE_14);
        assertThat(SessionSettings.SINCE_14.older(unknown)).contains(SessionSettings.SINCE_13);
        assertThat(SessionSettings.SINCE_13.older(unknown)).isEmpty();
        assertThat(SessionSettings.SINCE_17.older(new SQLException("no", "28P01")))
                .isEmpty();
        assertThat(SessionSettings.of(13)).isEqualTo(SessionSettings.SINCE_13);
        assertThat(SessionSettings.of(18)).isEqualTo(SessionSettings.SINCE_17);
    }
}
