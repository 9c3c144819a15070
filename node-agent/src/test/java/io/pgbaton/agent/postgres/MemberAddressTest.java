package io.pgbaton.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.health.UpstreamNode;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeProfile;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberAddressTest {

    private static final Conninfo OWN = Conninfo.parse("host=me port=1 user=pgbaton dbname=postgres password=secret"
            + " sslmode=verify-full sslrootcert=/etc/ca.crt passfile=/own");

    private static ClusterView.Member member(int node, String conninfo) {
        NodeProfile profile = new NodeProfile(
                "n" + node,
                NodeProfile.Kind.SERVER,
                new NodeProfile.Election(100, "default", true),
                new NodeProfile.Address(conninfo, "http://n" + node + ":8008"),
                new NodeProfile.Software("1", 150_000));
        return new ClusterView.Member(new NodeId(node), profile, true, null);
    }

    @Test
    void takesOnlyHostAndPortFromView() {
        Optional<Conninfo> remote = MemberAddress.of(member(
                        2,
                        "host=db2 port=5433 user=other dbname=x password=p sslmode=disable sslrootcert=/x passfile=/x"
                                + " options='-c a=b' require_auth=password nosuch=1"))
                .map(OWN::at);

        assertThat(remote)
                .contains(Conninfo.parse("host=db2 port=5433 user=pgbaton dbname=postgres sslmode=verify-full"
                        + " sslrootcert=/etc/ca.crt passfile=/own"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "host=db2 port=abc",
                "host=db2 port=0",
                "host=db2 port=5432,5433",
                "port=5432",
                "host=/run/postgresql",
                "host=a,b",
                "host='db2/postgres?socketFactory=Evil&x='",
                "host='db2\nfsync = off'",
                "hostaddr='1.2.3.4 x' host=db2",
                "host='open",
                "just words",
                ""
            })
    void ignoresMemberWithoutUsableHostAndPort(String forged) {
        ClusterView view = new ClusterView(
                new ClusterId("orders"),
                1,
                ClusterView.Reign.NONE,
                new Phase.Steady(),
                List.of(member(2, forged), member(3, "host=::1 port=5433")));

        assertThat(MemberAddress.of(view.members().getFirst())).isEmpty();
        assertThat(UpstreamNode.nodeOf("host=::1 port=5433 user=u", view)).contains(new NodeId(3));
    }
}
