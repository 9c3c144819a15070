package io.pgbaton.authority.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.junit.jupiter.api.Test;

class KafkaAclsTest {

    @Test
    void printsKafkaAclsCommands() {
        String common = " --bootstrap-server kafka-1:9093 --command-config admin.properties --add --allow-principal ";

        assertThat(KafkaAcls.commands(KafkaAcls.all(List.of("alerts")), "kafka-1:9093", "admin.properties"))
                .contains(
                        "kafka-acls.sh" + common + "User:failover --topic pgbaton. --resource-pattern-type prefixed"
                                + " --operation Read --operation Write --operation Create --operation Alter"
                                + " --operation DescribeConfigs",
                        "kafka-acls.sh" + common + "User:failover --transactional-id pgbaton-failover-"
                                + " --resource-pattern-type prefixed --operation Write",
                        "kafka-acls.sh" + common + "User:failover --cluster --operation DescribeConfigs",
                        "kafka-acls.sh" + common
                                + "User:agent --topic pgbaton.decisions --operation Read --operation Write",
                        "kafka-acls.sh" + common + "User:notifier --group pgbaton-notifier --operation Read",
                        "kafka-acls.sh" + common + "User:notifier --topic alerts --operation Write")
                .last()
                .asString()
                .endsWith("--entity-name agent --entity-type clients --entity-default --add-config"
                        + " producer_byte_rate=262144");
    }

    /// A properties file drops backslashes. A rule with `\.` would map `serverfarm` to the broker superuser.
    @Test
    void namePrefixDoesNotMapToBrokerPrincipal() throws IOException {
        String name = "ssl.principal.mapping.rules";
        Properties file = new Properties();
        file.load(new StringReader(name + "=" + KafkaAcls.brokerSettings().get(name)));

        SslPrincipalMapper principals = SslPrincipalMapper.fromRules(file.getProperty(name));

        assertThat(principals.getName("CN=server.kafka-1")).isEqualTo("server");
        assertThat(principals.getName("CN=serverfarm")).isEqualTo("serverfarm");
    }

    @Test
    void noComponentMayDeleteOrAlterConfigs() {
        List<AclBinding> all =
                KafkaAcls.all().stream().flatMap(KafkaAcl::bindings).toList();

        assertThat(all)
                .extracting(binding -> binding.entry().operation())
                .doesNotContain(
                        AclOperation.ALL, AclOperation.DELETE, AclOperation.ALTER_CONFIGS, AclOperation.CLUSTER_ACTION);
        assertThat(all)
                .filteredOn(binding -> binding.entry().principal().equals("User:agent"))
                .extracting(binding ->
                        binding.pattern().name() + " " + binding.entry().operation())
                .containsExactlyInAnyOrder(
                        "pgbaton.decisions READ",
                        "pgbaton.decisions WRITE",
                        "pgbaton.heartbeats WRITE",
                        "pgbaton.events WRITE",
                        "pgbaton.requests WRITE");
    }
}
