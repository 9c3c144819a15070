package io.pgbaton.agent.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.AgentFile;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicationSettingsTest {

    private static final ClusterId CLUSTER = new ClusterId("orders");

    @TempDir
    private Path directory = Path.of("");

    private String applicationName(ClusterView view) throws IOException {
        Path file = Files.writeString(directory.resolve("agent.conf"), """
                node_id=3
                node_name='n2'
                conninfo='host=db3 user=repmgr dbname=repmgr'
                data_directory='/srv/pg'
                cluster='orders'
                bus='127.0.0.1:9092'
                """);
        AgentConfig config = AgentFile.load(file).config();
        String written = new ReplicationSettings(config, () -> view)
                .toFollow(Conninfo.parse("host=db1"))
                .get("primary_conninfo");
        return Conninfo.parse(String.valueOf(written)).get("application_name").orElse("");
    }

    /// S3: node 3 is misconfigured with the name of node 2, and commits wait for n2.
    @Test
    void standbyConnectsWithNameFromView() throws IOException {
        NodeProfile profile = new NodeProfile(
                "n3",
                NodeProfile.Kind.SERVER,
                new NodeProfile.Election(100, "default", true),
                new NodeProfile.Address("host=db3", "http://db3:8008"),
                new NodeProfile.Software("1", 150000));
        ClusterView.Member member = new ClusterView.Member(new NodeId(3), profile, true, new NodeId(1));
        ClusterView view = new ClusterView(CLUSTER, 5, ClusterView.Reign.NONE, new Phase.Steady(), List.of(member));

        assertThat(applicationName(view)).isEqualTo("n3");
        assertThat(applicationName(ClusterView.empty(CLUSTER)))
                .as("the configured name is used until the node is a member")
                .isEqualTo("n2");
    }
}
