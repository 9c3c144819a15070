package io.pgbaton.authority;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.renewal.AdmissionRequest;
import io.pgbaton.credentials.renewal.JoinToken;
import io.pgbaton.credentials.renewal.NodeAdmission;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeAdmissionsTest {

    private TestCa fleet;
    private NodeAdmissions admissions;
    private SharedJoinTokens tokens;
    private ClusterView view = ClusterView.empty(TestCa.ORDERS);

    @BeforeEach
    void createCa(@TempDir Path directory) throws Exception {
        fleet = new TestCa(directory.resolve("fleet"));
        CaDirectory files = fleet.directory.authority();
        Files.writeString(files.issuer(), "https://localhost:8741");
        Files.writeString(files.joinSettings(), "{\"agent\":{},\"cli\":{}}");
        admissions = new NodeAdmissions(files, fleet);
        tokens = new SharedJoinTokens(files, fleet);
    }

    private JoinToken token(@Nullable ClusterId cluster, int nodes, String... hosts) {
        return tokens.create(new SharedJoinTokens.Limits(
                cluster, nodes, List.of(hosts), fleet.instant().plus(Duration.ofHours(1))));
    }

    private NodeAdmission admit(JoinToken token, String host) {
        return admit(token, host, "PostgreSQL 15", false);
    }

    private NodeAdmission admit(JoinToken token, String host, String layout, boolean dryRun) {
        return admissions.admit(
                new AdmissionRequest(
                        token.id(),
                        token.secret(),
                        new AdmissionRequest.Applicant(TestCa.ORDERS, host, layout, "nonce of " + host, null),
                        dryRun),
                view);
    }

    private static ClusterView withPrimary(@Nullable Integer version) {
        NodeId primary = new NodeId(1);
        NodeProfile profile = new NodeProfile(
                "n1",
                NodeProfile.Kind.SERVER,
                new NodeProfile.Election(100, "default", true),
                new NodeProfile.Address("host=db1", "https://db1:8008"),
                new NodeProfile.Software("test", version));
        return new ClusterView(
                TestCa.ORDERS,
                3,
                new ClusterView.Reign(new Term(1), primary, null, null),
                new Phase.Steady(),
                List.of(new ClusterView.Member(primary, profile, true, null)));
    }

    @Test
    void concurrentHostsGetDistinctIdsAndOnePrimary() {
        JoinToken token = token(null, 6);

        List<NodeAdmission> all = IntStream.range(0, 6)
                .parallel()
                .mapToObj(number -> admit(token, "db" + number))
                .toList();

        assertThat(all).extracting(NodeAdmission::node).doesNotHaveDuplicates();
        assertThat(all).filteredOn(NodeAdmission::first).hasSize(1);
        assertThat(all.stream()
                        .map(one -> Objects.requireNonNull(one.secrets()).password())
                        .distinct())
                .hasSize(1);
        assertThat(new TokenIssuer(CertificateAuthority.open(admissions.directory(), fleet)).holders())
                .allMatch(holder -> holder.clusters().equals("orders"))
                .filteredOn(holder -> holder.role().equals("admin"))
                .hasSize(1);
    }

    @Test
    void dryRunsAndRepetitionsDoNotCount() {
        JoinToken token = token(null, 1);

        assertThat(admit(token, "db9", "PostgreSQL 18", true).secrets()).isNull();
        assertThat(admit(token, "db1").node()).isEqualTo(new NodeId(1));
        assertThat(admit(token, "db1").node()).isEqualTo(new NodeId(1));
        assertThatThrownBy(() -> admit(token, "db2")).hasMessageContaining("limit of 1");
    }

    @Test
    void existingClusterRequiresMatchingTokenHostAndLayout() {
        admit(token(null, 1), "db1");
        JoinToken token = token(TestCa.ORDERS, 1, "db*");

        assertThatThrownBy(() -> admit(token(null, 1), "db2")).hasMessageContaining("not valid for cluster");
        assertThatThrownBy(() -> admit(token(new ClusterId("billing"), 1), "db2"))
                .hasMessageContaining("not valid for cluster");
        assertThatThrownBy(() -> admit(token, "web1")).hasMessageContaining("not for web1");
        assertThatThrownBy(() -> admit(token, "db2", "PostgreSQL 16", false))
                .hasMessageContaining("uses PostgreSQL 15");
        assertThat(admit(token, "db2").first()).isFalse();
    }

    @Test
    void layoutFollowsAMajorUpgradeAndItsRollback() {
        String debian = "PostgreSQL %d on port 15432 with /etc/postgresql/%1$d/main/postgresql.conf and /data/pg%1$d";
        JoinToken token = token(null, 4);
        admit(token, "db1", debian.formatted(15), false);

        view = withPrimary(180001);
        assertThatThrownBy(() -> admit(token, "db2", debian.formatted(15), false))
                .hasMessageContaining("uses " + debian.formatted(18));
        assertThat(admit(token, "db2", debian.formatted(18), false).node()).isEqualTo(new NodeId(2));

        view = withPrimary(null);
        assertThat(admit(token, "db3", debian.formatted(18), false).node()).isEqualTo(new NodeId(3));

        view = withPrimary(150004);
        assertThat(admit(token, "db4", debian.formatted(15), false).node()).isEqualTo(new NodeId(4));
    }

    @Test
    void refusesWrongExpiredAndWithdrawnTokens() {
        JoinToken token = token(null, 1);

        assertThatThrownBy(() -> admit(new JoinToken("", "", token.id(), "guess"), "db1"))
                .hasMessageContaining("unknown token");
        fleet.advance(Duration.ofHours(2));
        assertThatThrownBy(() -> admit(token, "db1")).hasMessageContaining("expired");
        assertThat(tokens.withdrawAll()).isOne();
        assertThatThrownBy(() -> admit(token, "db1")).hasMessageContaining("unknown token");
    }

    @Test
    void idOfRevokedNodeIsNotReused() {
        JoinToken token = token(null, 2);
        admit(token, "db1");

        admissions.withdraw(new Identity.Node("any", TestCa.ORDERS, new NodeId(1)));

        assertThat(admit(token, "db1").node()).isEqualTo(new NodeId(2));
    }

    @Test
    void refusesManuallyEnrolledCluster() throws IOException {
        new KnownHosts(admissions.directory().hosts()).add(TestCa.node(1), List.of("db1"));

        assertThatThrownBy(() -> admit(token(null, 1), "db2")).hasMessageContaining("set up manually");
    }

    @Test
    void wildcardDoesNotAllowHostOfAnotherIdentity() throws IOException {
        new KnownHosts(admissions.directory().hosts()).add(TestCa.FAILOVER, List.of("db1"));

        assertThatThrownBy(() -> admit(token(null, 1, "db*"), "db1")).hasMessageContaining("another certificate");
        assertThat(admit(token(null, 1, "db1"), "db1").first()).isTrue();
    }

    @Test
    void witnessNeedsAFirstHostButNotItsLayout() {
        JoinToken token = token(null, 2);
        assertThatThrownBy(() -> admit(token, "w1", AdmissionRequest.Applicant.WITNESS, false))
                .hasMessageContaining("no primary");
        admit(token, "db1");
        assertThat(admit(token, "w1", AdmissionRequest.Applicant.WITNESS, false).first())
                .isFalse();
    }

    @Test
    void furtherNamesMustBeListedInTheToken() {
        Function<JoinToken, NodeAdmission> withAlias = token -> admissions.admit(
                new AdmissionRequest(
                        token.id(),
                        token.secret(),
                        new AdmissionRequest.Applicant(TestCa.ORDERS, "db1", "", "", List.of("orders")),
                        false),
                view);
        assertThatThrownBy(() -> withAlias.apply(token(null, 1, "*"))).hasMessageContaining("--hosts db1,orders");
        assertThat(withAlias.apply(token(null, 1, "db1", "orders")).first()).isTrue();
        assertThat(new JoinTokens(admissions.directory(), fleet)
                        .open()
                        .getFirst()
                        .hosts())
                .containsExactly("db1", "orders");
    }
}
