package io.pgbaton.agent.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.agent.postgres.ShellWords;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.metric.MetricDialect;
import io.pgbaton.contracts.request.CloneOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AgentFileTest {

    private static final String MINIMAL = """
        node_id=1
        node_name='n1'
        conninfo='host=db1 user=repmgr dbname=repmgr password=secret'
        data_directory='/srv/pg'
        cluster='orders'
        bus='127.0.0.1:9092, localhost:9093'
        """;

    @TempDir
    private Path directory = Path.of("");

    private AgentConfig.Loaded load(String... lines) {
        return AgentFile.load(file("agent.conf", MINIMAL + String.join("\n", lines)));
    }

    private Path file(String name, String content) {
        try {
            Path written = Files.writeString(directory.resolve(name), content);
            return Files.setPosixFilePermissions(written, PosixFilePermissions.fromString("rw-r-----"));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Test
    void parsesCompatibleMetricNames() {
        assertThat(load().config().local().dialects()).isEmpty();
        assertThat(load("metrics_compatible='patroni, postgres_exporter'")
                        .config()
                        .local()
                        .dialects())
                .containsExactly(MetricDialect.PATRONI, MetricDialect.POSTGRES_EXPORTER);
        assertThatThrownBy(() -> load("metrics_compatible=repmgr"))
                .hasMessageContaining("metrics_compatible")
                .hasMessageContaining("patroni, postgres_exporter");
    }

    @Test
    void appliesDocumentedDefaults() {
        AgentConfig config = load().config();
        assertThat(config.node().election().priority()).isEqualTo(100);
        assertThat(config.node().election().automatic()).isTrue();
        assertThat(config.timing().heartbeat()).isEqualTo(Duration.ofMillis(500));
        assertThat(config.timing().timeouts().promote()).isEqualTo(Duration.ofSeconds(60));
        assertThat(config.network().advertisedUrl()).isEqualTo("http://127.0.0.1:8008");
        assertThat(config.local().stateDirectory()).isEqualTo(Path.of("/var/lib/pgbaton/orders-1"));
        assertThat(config.server().replication().user()).isEqualTo("repmgr");
        assertThat(config.node().election().validation())
                .isEqualTo(new AgentConfig.Validation("", Duration.ofSeconds(5)));
    }

    @Test
    void rejectsNodeAsItsOwnUpstream() {
        assertThat(load().config().node().upstream()).isEmpty();
        assertThat(load("upstream_node_id=2").config().node().upstream()).contains(new NodeId(2));
        assertThatThrownBy(() -> load("upstream_node_id=1")).hasMessageContaining("the node_id of another node");
    }

    @Test
    void parsesLabels() {
        assertThat(load().config().node().labels()).isEmpty();
        assertThat(load("labels='team=payments, tier=1'").config().node().labels())
                .isEqualTo(Map.of("team", "payments", "tier", "1"));
    }

    @Test
    void parsesQuotesCommentsUnitsAndIncludes() {
        file("more.conf", "location='Zürich''s'  # a comment\npromote_check_timeout=2min\n");
        AgentConfig config = load("# comment", "include 'more.conf'", "include_if_exists='none.conf'", "lease = 4s")
                .config();
        assertThat(config.node().election().location()).isEqualTo("Zürich's");
        assertThat(config.timing().timeouts().promote()).isEqualTo(Duration.ofMinutes(2));
        assertThat(config.timing().lease()).isEqualTo(Duration.ofSeconds(4));
    }

    @Test
    void parsesTablespaceMapping() {
        assertThat(load("tablespace_mapping = '/srv/a=/mnt/a, /srv/b/=/mnt/b'")
                        .config()
                        .server()
                        .replication()
                        .cloning()
                        .tablespaces())
                .isEqualTo(Map.of(Path.of("/srv/a"), Path.of("/mnt/a"), Path.of("/srv/b"), Path.of("/mnt/b")));
    }

    @Test
    void allowsOnlyOneBackupTool() {
        assertThat(load("pgbackrest_stanza = orders")
                        .config()
                        .server()
                        .replication()
                        .cloning()
                        .backups())
                .contains(new AgentConfig.Backups(CloneOptions.Tool.PGBACKREST, "orders", Optional.empty()));
        assertThat(load("barman_server = orders", "barman_config = /etc/barman.conf")
                        .config()
                        .server()
                        .replication()
                        .cloning()
                        .backups())
                .contains(new AgentConfig.Backups(
                        CloneOptions.Tool.BARMAN, "orders", Optional.of(Path.of("/etc/barman.conf"))));
        assertThat(load().config().server().replication().cloning().backups()).isEmpty();
        assertThatThrownBy(() -> load("pgbackrest_stanza = orders", "barman_server = orders"))
                .isInstanceOf(AgentConfigException.class)
                .hasMessageStartingWith("pgbackrest_stanza and barman_server are both set");
    }

    @Test
    void warnsAboutPromotableDelayedStandby() {
        assertThat(load("recovery_min_apply_delay = 1h").warnings())
                .singleElement()
                .asString()
                .endsWith("Set priority = 0.");
        assertThat(load("recovery_min_apply_delay = 1h", "priority = 0").warnings())
                .isEmpty();
    }

    @Test
    void warnsAboutUnknownSettingWithLineNumber() {
        assertThat(load("monitoring_history=yes").warnings())
                .containsExactly("agent.conf line 7: monitoring_history is not a pgbaton setting and is ignored");
    }

    @Test
    void recognizesEverySettingInSampleFile() throws IOException {
        String shipped = Files.readString(Path.of("..", "distribution", "src", "conf", "agent.conf"));
        String all = shipped.replaceAll("(?m)^#(?=[a-z_]+=)", "");
        assertThat(all).contains("\nlease=");
        // the sample file points to a remote Kafka
        assertThat(AgentFile.load(file("shipped.conf", all.replace("insecure=false", "insecure=true")))
                        .warnings())
                .noneSatisfy(warning -> assertThat(warning).contains("is not a pgbaton setting"));
        assertThat(load("pgbouncer_databases = x").warnings()).isEmpty();
    }

    @Test
    void passesKafkaSettingsToClients() {
        AgentConfig.Loaded loaded =
                load("kafka.security.protocol = SSL", "kafka.ssl.truststore.location = '/etc/pgbaton/kafka.p12'");
        assertThat(loaded.warnings()).isEmpty();
        assertThat(loaded.config().network().kafka().security().settings())
                .isEqualTo(Map.of("security.protocol", "SSL", "ssl.truststore.location", "/etc/pgbaton/kafka.p12"));
        assertThatThrownBy(() -> load("kafka.acks = 0"))
                .isInstanceOf(AgentConfigException.class)
                .hasMessageStartingWith("kafka.acks cannot be set: ");
    }

    @Test
    void syntaxErrorDoesNotRevealPassword() {
        assertThatThrownBy(() -> load("kafka.sasl.jaas.config = 'x required password='hunter2';'"))
                .isInstanceOf(AgentConfigException.class)
                .hasMessageStartingWith("agent.conf line 7: kafka.sasl.jaas.config: unexpected text")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void rejectsRemotePlaintextKafkaUnlessInsecure() {
        String remote = MINIMAL.replace("127.0.0.1", "kafka1");
        assertThatThrownBy(() -> AgentFile.load(file("far.conf", remote)))
                .isInstanceOf(AgentConfigException.class)
                .hasMessageStartingWith(
                        "far.conf line 6: The connection to Kafka at kafka1:9092,localhost:9093 is not encrypted")
                .hasMessageContaining("insecure = yes");
        assertThat(AgentFile.load(file("far.conf", remote + "insecure = yes\n")).warnings())
                .singleElement()
                .asString()
                .startsWith("The connection to Kafka at kafka1:9092,localhost:9093 is not encrypted. ");
    }

    @Test
    void acceptsIpv6Addresses() {
        AgentConfig config = AgentFile.load(file("six.conf", """
            node_id=1
            node_name=n1
            cluster=orders
            data_directory=/srv/pg
            bus = '[::1]:9092, [2001:db8::2]:9093'
            http_listen = '[::1]:8009'
            conninfo = 'host=::1 port=5433 user=u'
            insecure = yes
            """)).config();
        assertThat(config.network().kafka().bootstrapServers()).isEqualTo("[::1]:9092,[2001:db8::2]:9093");
        assertThat(config.network().advertisedUrl()).isEqualTo("http://[::1]:8009");
        assertThat(config.network().advertisedPeerUrl()).isEqualTo("http://[::1]:8010");
        assertThat(config.local().peers().isLoopback()).isTrue();
        assertThat(config.node().conninfo().host()).isEqualTo("::1");
    }

    @Test
    void asteriskListensOnAllAddresses() {
        AgentConfig.Loaded loaded = load(
                "http_listen = '*:8008'",
                "advertised_url = 'http://h:8008'",
                "cluster_secret = 'sixteen-or-more-x'",
                "insecure = yes");

        assertThat(loaded.config().local().http()).hasToString("0.0.0.0:8008");
        assertThat(loaded.config().local().peers()).hasToString("0.0.0.0:8009");
        assertThat(loaded.config().network().advertisedPeerUrl()).isEqualTo("http://h:8009");
        assertThat(loaded.warnings())
                .isEqualTo(loaded.config().securityWarnings())
                .singleElement()
                .asString()
                .startsWith("This agent listens on 0.0.0.0:8008 without TLS or authentication: ");
    }

    @Test
    void warnsAboutMissingAdvertisedUrl() {
        assertThat(load("http_listen = '[::]:8008'", "cluster_secret = 'sixteen-or-more-x'", "insecure = on")
                        .warnings())
                .last()
                .asString()
                .startsWith("http_listen is a wildcard address and advertised_url is not set");
    }

    @Test
    void warnsAboutWorldReadableSecret() throws IOException {
        Path file = file("open.conf", withoutLine("conninfo") + """
            conninfo = 'host=a'
            include 'secret.conf'
            """);
        Path secret = file("secret.conf", "cluster_secret = 'sixteen-or-more-x'\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(AgentFile.load(file).warnings()).isEmpty();

        Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(AgentFile.load(file).warnings())
                .singleElement()
                .asString()
                .startsWith("secret.conf line 1: cluster_secret contains a secret")
                .doesNotContain("sixteen");
    }

    @Test
    void driftAppliesToGrantDuration() {
        assertThat(load("lease = 10s", "drift = 0.05")
                        .config()
                        .timing()
                        .leaseRules()
                        .grantDuration())
                .isEqualTo(10_500);
    }

    /// Every parser must handle a very long value and produce a short, one-line error.
    @ParameterizedTest
    @ValueSource(
            strings = {"'", "''", "\\\\", "a=b ", "a,", "x:1,", "-o 'a' ", "#", "\"'\"", "é", "\\'", "h:1,h:2,", "%41&"
            })
    void hugeValueProducesOneLineError(String piece) {
        String million = piece.repeat(1_000_000 / piece.length());
        for (String name : List.of("bus", "conninfo", "node_name", "pg_ctl_options", "tablespace_mapping", "lease")) {
            Path big = file("big.conf", withoutLine(name) + "%s = '%s'".formatted(name, million));
            assertThatThrownBy(() -> AgentFile.load(big))
                    .isInstanceOf(AgentConfigException.class)
                    .message()
                    .hasLineCount(1)
                    .hasSizeLessThan(300);
        }
        assertThat(ShellWords.split(million)).isNotNull();
        assertThat(ShellWords.serverOptions("-o " + million)).isNotNull();
    }

    private static String withoutLine(String name) {
        return MINIMAL.lines()
                .filter(line -> !line.startsWith(name + "="))
                .collect(java.util.stream.Collectors.joining("\n", "", "\n"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        host=a service=prod                  | service is not supported
        service=prod                         | service is not supported
        host=a,b                             | host lists several hosts
        hostaddr=10.0.0.1,10.0.0.2           | hostaddr lists several hosts
        hostaddr=300.1.1.1                   | hostaddr=300.1.1.1 is not a numeric address
        host=a port=5432,5433                | port=5432,5433: expected a single port
        host=a port=99999                    | port=99999: expected a single port from 1 to 65535
        host=a target_session_attrs=read-write | target_session_attrs=read-write: conninfo must connect to this node's
        host=a load_balance_hosts=random     | load_balance_hosts=random
        host=a requirepeer=x                 | requirepeer is not supported by the agent's connections
        host=a sslcrl=/etc/crl               | sslcrl requires sslmode=verify-full
        host=a sslcrldir=/etc/crl            | sslcrldir is not supported by the agent's connections
        host=a ssl_min_protocol_version=TLSv1.3 | ssl_min_protocol_version is not supported by the agent's connections
        host=a sslpassword=x                 | sslpassword would be visible in the process list
        host=a channel_binding=maybe         | channel_binding=maybe is not a value that
        host=a require_auth=!md5,password    | require_auth=!md5,password is not a value that
        host=a sslmode=full                  | sslmode=full is not a value that
        host=a sslrootcert=system sslmode=require | sslmode=require cannot be used with sslrootcert=system
        host=a/b?c=d                         | host=a/b?c=d: expected a host name or an IP address
        host=a prot=5432                     | prot is not a libpq connection keyword
        host=/run/postgresql                 | is a Unix-domain socket
        user=u                               | host is missing
        host=a hostaddr=10.0.0.1 sslmode=verify-full | hostaddr cannot be combined with host
        postgresql://a,b/db                  | host lists several hosts
        postgresql://a/db?nosuch=1           | nosuch is not a libpq connection keyword
        """)
    void rejectsUnsupportedConninfoKeywords(String conninfo, String problem) {
        assertThatThrownBy(
                        () -> AgentFile.load(file("c.conf", withoutLine("conninfo") + "conninfo = '" + conninfo + "'")))
                .isInstanceOf(AgentConfigException.class)
                .hasMessageContaining("conninfo: ")
                .hasMessageContaining(problem)
                .message()
                .hasLineCount(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "host=a hostaddr=10.0.0.1 connect_timeout=2 keepalives=1 sslmode=require passfile=/p"
                        + " options=-csearch_path=",
                "host=a target_session_attrs=any application_name=x",
                "host=a sslmode=verify-full sslrootcert=/ca.crt sslcrl=/ca.crl",
                "host=a sslmode=verify-full sslrootcert=system channel_binding=require require_auth=scram-sha-256,none",
                "host=a sslmode=require sslnegotiation=direct gssencmode=disable require_auth=!password,!md5",
                "postgresql://u:p@[2001:db8::1]:5433/db?connect_timeout=2"
            })
    void acceptsSupportedConninfo(String conninfo) {
        assertThat(AgentFile.load(file("c.conf", withoutLine("conninfo") + "conninfo = '" + conninfo + "'"))
                        .config()
                        .node()
                        .conninfo()
                        .port())
                .isPositive();
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "Zürich", "n1 ", "a b", "-n", "pgbaton-backup", "2", "a,b", "n\"1"})
    void rejectsNodeNameThatPostgresWouldAlter(String name) {
        assertThatThrownBy(
                        () -> AgentFile.load(file("n.conf", withoutLine("node_name") + "node_name = '" + name + "'")))
                .isInstanceOf(AgentConfigException.class)
                .hasMessageContaining("node_name");
    }

    /// A witness has no server. It uses `conninfo` only to connect to the other nodes.
    @Test
    void witnessConninfoNeedsNoHost() {
        assertThat(AgentFile.load(file(
                                "w.conf",
                                withoutLine("conninfo") + "witness = on\nconninfo = 'user=pgbaton sslmode=require'"))
                        .config()
                        .node()
                        .conninfo()
                        .user())
                .isEqualTo("pgbaton");
    }

    @Test
    void acceptsNodeIdOrHostNameAsNodeName() {
        for (String name : List.of("1", "db-1.example.org", "_x", "n" + "1".repeat(62))) {
            assertThat(AgentFile.load(file("n.conf", withoutLine("node_name") + "node_name = " + name))
                            .config()
                            .node()
                            .name())
                    .isEqualTo(name);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        node_id = 1                | agent.conf line 7: node_id is already set in agent.conf line 1
        http_listen = '::1:8008'   | agent.conf line 7: http_listen = '::1:8008': expected address:port
        http_listen = '0.0.0.0:99999' | http_listen = '0.0.0.0:99999': expected address:port
        advertised_url = 'db1:8008' | advertised_url = 'db1:8008': expected http://host:port
        http_listen = '10.0.0.1:8008' | agent.conf line 7: http_listen = '10.0.0.1:8008': other hosts can reach
        peer_listen = '*:8009'     | has no credentials: create them with pgbaton node enrol, or set insecure = yes
        advertised_peer_url = 'https://h:1' | must start with http://, because this agent has no credentials
        peer_sslmode = 'full'      | sslmode=full is not a value that both libpq and the agent support
        drift = 2                  | drift = '2': expected a number from 0 to 0.5
        pg_ctl_options = '-o "-c recovery_target_time=2020"' | recovery_target_time on the command line
        pg_ctl_options = '-o --primary-conninfo=x' | primary_conninfo on the command line
        upstream_node_id = 'x'     | agent.conf line 7: upstream_node_id = 'x': expected an integer of at least 1
        priority = -1              | agent.conf line 7: priority = '-1': expected an integer of at least 0
        rejoin_by_clone = maybe    | agent.conf line 7: rejoin_by_clone = 'maybe': expected true or false
        lease = soon               | agent.conf line 7: lease = 'soon': expected a duration from 1s to 300s
        lease = 1s                 | at most a third of lease
        cluster_secret = 'short'   | cluster_secret: must have at least 16 characters
        labels = payments          | agent.conf line 7: labels = 'payments': at most 16 comma-separated name=value pairs
        failover = perhaps         | agent.conf line 7: failover = 'perhaps': expected one of automatic, manual
        location = 'open           | agent.conf line 7: location: the closing quote is missing
        tablespace_mapping = '/a'  | agent.conf line 7: tablespace_mapping = '/a': expected OLD=NEW[,OLD=NEW] with
        barman_config = '/b.conf'  | line 7: barman_config = '/b.conf': must be set together with barman_server
        pgbackrest_stanza = '$(x)' | a name of letters, digits, _, . and -
        recovery_min_apply_delay=x | agent.conf line 7: recovery_min_apply_delay = 'x': expected a PostgreSQL duration
        include 'nowhere.conf'     | nowhere.conf: no such file
        """)
    void invalidValueProducesOneLineErrorWithLocation(String line, String message) {
        assertThatThrownBy(() -> load(line))
                .isInstanceOf(AgentConfigException.class)
                .hasMessageContaining(message)
                .message()
                .hasLineCount(1);
    }

    @Test
    void l2WarnsThatRemoteGrantsNeedSecretOrCredentials() {
        assertThat(load("http_listen = '10.0.0.1:8008'", "insecure = yes").warnings())
                .first()
                .asString()
                .startsWith(
                        "peer_listen is reachable from the network, but neither credentials nor cluster_secret is set");
        AgentConfig.Loaded secret =
                load("http_listen = '10.0.0.1:8008'", "cluster_secret = 'sixteen-or-more-x'", "insecure = yes");
        assertThat(secret.warnings()).isEqualTo(secret.config().securityWarnings());
        assertThat(secret.config().toString()).doesNotContain("sixteen-or-more-x");
    }

    @Test
    void namesMissingSettingAndHidesPassword() {
        assertThatThrownBy(() -> AgentFile.load(file("a.conf", "node_id=1")))
                .hasMessageStartingWith("node_name is missing");
        assertThatThrownBy(() ->
                        AgentFile.load(file("p.conf", withoutLine("conninfo") + "conninfo = 'password=secret port=x'")))
                .hasMessageContaining("conninfo")
                .hasMessageNotContaining("secret");
    }

    @Test
    void tablespaceMappingMayBeRepeated() {
        AgentConfig config =
                load("tablespace_mapping='/a=/b'", "tablespace_mapping='/c=/d'").config();

        assertThat(config.server().replication().cloning().tablespaces())
                .containsOnlyKeys(Path.of("/a"), Path.of("/c"));
    }
}
