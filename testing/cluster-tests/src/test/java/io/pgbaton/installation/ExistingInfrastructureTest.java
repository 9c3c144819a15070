package io.pgbaton.installation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.fleet.hosts.HostRequirements;
import io.pgbaton.fleet.kafka.RestrictiveTopicPolicy;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs `init` and `join` from the tarball, with a Kafka that has a topic policy and an existing history database.
@Tag("installation")
class ExistingInfrastructureTest {

    private static final String TARBALL = """
            tar -xzf pgbaton-*.tar.gz -C /opt
            /opt/pgbaton-*/bin/pgbaton-activate
            ln -s /opt/pgbaton/bin/pgbaton /opt/pgbaton/bin/pgbaton-agent /usr/local/bin/
            """;

    private static final String KAFKA = """
            openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=kafka -addext subjectAltName=DNS:control -keyout broker.pem -out /etc/kafka.crt
            cat /etc/kafka.crt >>broker.pem
            cat >broker.properties <<'END'
            cluster.id=pgbatonExistingKafka0A
            node.id=1
            process.roles=broker,controller
            listeners=SASL_SSL://control:9093,CONTROLLER://127.0.0.1:9094
            listener.security.protocol.map=SASL_SSL:SASL_SSL,CONTROLLER:PLAINTEXT
            inter.broker.listener.name=SASL_SSL
            controller.listener.names=CONTROLLER
            controller.quorum.voters=1@127.0.0.1:9094
            log.dirs=/root/kafka
            offsets.topic.replication.factor=1
            transaction.state.log.replication.factor=1
            transaction.state.log.min.isr=1
            create.topic.policy.class.name=io.pgbaton.fleet.kafka.RestrictiveTopicPolicy
            unclean.leader.election.enable=true
            ssl.keystore.type=PEM
            ssl.keystore.location=/root/broker.pem
            ssl.truststore.type=PEM
            ssl.truststore.location=/etc/kafka.crt
            sasl.enabled.mechanisms=PLAIN
            sasl.mechanism.inter.broker.protocol=PLAIN
            listener.name.sasl_ssl.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \
                username="broker" password="internal" user_broker="internal" user_dba="s3cret'$x#";
            END
            cp policy.jar /opt/pgbaton/lib/kafka/
            cat >client.properties <<'END'
            security.protocol=SASL_SSL
            sasl.mechanism=PLAIN
            sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="dba" password="s3cret'$x#";
            ssl.truststore.type=PEM
            ssl.truststore.location=/etc/kafka.crt
            END
            """;

    /// Follows docs/installation/kafka.md, while the first `init` is waiting for the broker.
    private static final String KAFKA_WITH_FLEET_CA = """
            mkdir /etc/kafka
            pgbaton security issue server/kafka-1 --hosts control --output /etc/kafka/pgbaton
            sed -e 's/SASL_SSL/SSL/g' -e 's/:PLAINTEXT/:SSL/' -e '/^ssl\\|sasl\\|username/d' -i broker.properties
            pgbaton security kafka | sed '/^$/q' >>broker.properties
            sed -i 's/127.0.0.1/control/' broker.properties
            """;

    private static final String START_KAFKA =
            "systemd-run --unit company-kafka /opt/pgbaton/bin/pgbaton-kafka -f /root/broker.properties";

    private static final String MAKE_KAFKA_SAFE =
            "sed -i /^unclean/d broker.properties && systemctl restart company-kafka";

    private static final String DATABASE = """
            sudo -iu postgres psql -v ON_ERROR_STOP=1 <<'END'
            CREATE ROLE dba LOGIN PASSWORD 's3cret${x}';
            CREATE DATABASE history OWNER dba;
            END
            """;

    private static final String INIT = """
            PGBATON_HISTORY_PASSWORD='s3cret${x}' pgbaton init --host control.example.org \
                --kafka control:9093 --kafka-config client.properties --history 'jdbc:postgresql://127.0.0.1/history?user=dba'
            """;

    @Test
    void fleetUsesTheGivenKafkaAndDatabase() throws IOException {
        try (DebianHosts hosts = newHosts()) {
            install(hosts, "control");
            install(hosts, "db1");
            hosts.run("control", KAFKA + DATABASE + START_KAFKA);
            hosts.run("db1", "echo '" + hosts.run("control", "cat /etc/kafka.crt") + "' >/etc/kafka.crt");
            hosts.run("db1", "pg_dropcluster --stop $(ls /etc/postgresql) main");

            assertThat(hosts.fails("control", INIT))
                    .contains("Send this request to the team", "unclean.leader.election.enable is true");
            hosts.run("control", "test ! -e /etc/pgbaton/security");
            hosts.run("control", MAKE_KAFKA_SAFE);

            String output = hosts.run("control", INIT);
            String join = output.lines()
                    .filter(line -> line.contains("pgbaton-join."))
                    .findFirst()
                    .orElseThrow();
            output += hosts.run("db1", join.replace("--cluster NAME", "--cluster orders"));

            assertThat(output).doesNotContain("s3cret");
            hosts.run("control", "test ! -e /var/lib/pgbaton-kafka -a ! -e /var/lib/pgbaton-history");
            hosts.eventually("db1", "sudo -iu postgres psql -c 'CREATE TABLE t ()'");
            hosts.eventually("control", "pgbaton cluster event --cluster orders | grep primary_register");
        }
    }

    @Test
    void topicsAreCheckedWithTheFailoverServicesCertificate() throws IOException {
        String init = "pgbaton init --host control.example.org --kafka control:9093";
        try (DebianHosts hosts = newHosts()) {
            install(hosts, "control");
            hosts.run("control", KAFKA + "systemd-run -p StandardOutput=file:/root/init.log --unit setup " + init);
            hosts.eventually("control", "grep 'done: create the CA' init.log");
            hosts.run("control", KAFKA_WITH_FLEET_CA + START_KAFKA);
            hosts.eventually("control", "systemctl is-failed setup");

            assertThat(hosts.fails("control", init))
                    .contains("Send this request to the team", "unclean.leader.election.enable is true");
            hosts.run("control", "! systemctl is-active pgbaton-failover");
            hosts.run("control", MAKE_KAFKA_SAFE);

            assertThat(hosts.run("control", init)).contains("done: check the topics", "done: start the failover");
        }
    }

    private static DebianHosts newHosts() {
        String missing = HostRequirements.missing().orElse("");
        assumeTrue(missing.isEmpty(), missing);
        return new DebianHosts(Map.of("control", "10.0.0.5", "db1", "10.0.0.11"));
    }

    private static void install(DebianHosts hosts, String host) throws IOException {
        hosts.create(host);
        hosts.run(host, ManualInstallationTest.PREREQUISITES + TARBALL);
        writePolicy(hosts.home(host).resolve("policy.jar"));
    }

    private static void writePolicy(Path jar) throws IOException {
        String name = RestrictiveTopicPolicy.class.getName().replace('.', '/') + ".class";
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
                InputStream policy = RestrictiveTopicPolicy.class.getResourceAsStream("/" + name)) {
            out.putNextEntry(new ZipEntry(name));
            policy.transferTo(out);
        }
    }
}
