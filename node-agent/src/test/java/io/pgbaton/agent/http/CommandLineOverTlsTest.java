package io.pgbaton.agent.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.agent.tls.FleetCertificates;
import io.pgbaton.cli.client.AgentClient;
import io.pgbaton.cli.client.ServiceLogin;
import io.pgbaton.cli.daemon.AgentHealthProbe;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.session.AgentConf;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the CLI against a real agent over TLS, with the fleet's certificates.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CommandLineOverTlsTest {

    private final Path directory = TestDirectories.temporary("command-line");
    private final FleetCertificates fleet = FleetCertificates.in(directory, "prod");
    private final CredentialsDirectory own = fleet.node("orders", 2);
    private Optional<ServedNode> served = Optional.empty();

    @BeforeAll
    void serve() throws IOException {
        served = Optional.of(new ServedNode(directory, "credentials = '" + own.path() + "'"));
    }

    @AfterAll
    void tearDown() {
        served.ifPresent(ServedNode::close);
        TestDirectories.delete(directory);
    }

    private ServedNode node() {
        return served.orElseThrow();
    }

    /// Returns a client for the agent at its advertised_url.
    private AgentClient agentAt(URI url, Optional<CredentialsDirectory> credentials) {
        NodeProfile profile = new NodeProfile(
                "n2",
                NodeProfile.Kind.SERVER,
                new NodeProfile.Election(100, "default", true),
                new NodeProfile.Address("host=localhost port=1", url.toString()),
                new NodeProfile.Software("1", 150_000));
        return new AgentClient(profile, new ServiceLogin(() -> Optional.of("a token"), () -> credentials));
    }

    @Test
    void userWithCertificateCanQueryAgent() {
        CredentialsDirectory alice = fleet.of(new Identity.Person("prod", "alice", "viewer", "*"));

        for (URI url : List.of(node().front("/"), node().peers(""))) {
            AgentClient agent = agentAt(url, Optional.of(alice));
            assertThat(agent.node().heartbeat().node()).isEqualTo(new NodeId(2));
        }
        // the request is authorized, but the agent has no view yet
        assertThatThrownBy(() -> agentAt(node().front(""), Optional.of(alice)).reach())
                .isInstanceOfSatisfying(
                        CommandFailed.class, failed -> assertThat(failed.line()).contains("has no view of"));
    }

    @Test
    void explainsHowToGetMissingCertificate() throws IOException {
        Path trust = Files.createDirectories(directory.resolve("trust"));
        Files.copy(own.authorities(), trust.resolve("fleet.crt"));

        assertThatThrownBy(() -> agentAt(node().front(""), Optional.of(new CredentialsDirectory(trust)))
                        .node())
                .isInstanceOfSatisfying(
                        CommandFailed.class,
                        failed -> assertThat(failed.line()).contains("`pgbaton security issue person/NAME/viewer/*`"));
        assertThatThrownBy(() -> agentAt(node().front(""), Optional.empty()).node())
                .isInstanceOfSatisfying(
                        CommandFailed.class,
                        failed -> assertThat(failed.line()).contains("its certificate is not trusted"));
    }

    /// `daemon start`, `daemon stop` and `adopt --undo` connect to http_listen, which is not a name in the
    /// certificate.
    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "*", "127.0.0.1", "localhost", "[::]"})
    void findsLocalAgentForAnyListenAddress(String host) throws IOException {
        int port = host.equals("[::]") ? 1 : node().config.local().http().port();
        Path conf = Files.writeString(
                directory.resolve("written.conf"),
                "cluster=orders\nnode_id=2\nhttp_listen='" + host + ":" + port + "'\ncredentials='" + own.path()
                        + "'\n");

        AgentHealthProbe probe = AgentHealthProbe.of(AgentConf.read(conf));

        assertThat(probe.address()).startsWith("https://").endsWith(":" + port);
        assertThat(probe.isListening()).isEqualTo(port != 1);
        assertThat(probe.isAlive()).isEqualTo(port != 1);
    }
}
