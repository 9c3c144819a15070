package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// PostgreSQL accepts an `oauth` rule only if `oauth_validator_libraries` lists its validator.
@RealKafka
@Tag("agent")
class OauthRulesTest {

    private static final String RULE = "host all analyst all oauth issuer=\"https://issuer.example\" scope=x";

    @Test
    void trialsUseValidatorsOfServer(KafkaBroker broker) throws IOException {
        try (TestCluster cluster = new TestCluster(broker, PostgresBinaries.assumeVersion(18))) {
            TestNode node = cluster.primary(1, "allowed_auth_methods = 'oauth'");
            Inspection inspection = new Inspection(cluster, node);
            node.set("oauth_validator_libraries = 'staff'");
            Files.writeString(
                    node.server.dataDirectory().resolve("pg_hba.conf"), RULE + "\n", StandardOpenOption.APPEND);
            node.server.execute("SELECT pg_reload_conf()");
            node.awaitValue("SELECT count(*) FROM pg_hba_file_rules WHERE auth_method = 'oauth'", "1");

            inspection.awaitFit();
            assertThat(inspection.objectionTo(new OperationAction.SetAccess(List.of(RULE), null)))
                    .isEmpty();
            assertThat(inspection.objectionTo(new OperationAction.SetAccess(List.of(RULE + " validator=other"), null)))
                    .hasValueSatisfying(problem -> assertThat(problem).contains("rule 1", "not permitted"));
        }
    }
}
