package io.pgbaton.agent.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.decide.Situations;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChildNodesTest {

    @Test
    void heartbeatListsAllMembersAndCountsOmittedClients() {
        ClusterView view = Situations.view(3, 5, 1, new Phase.Steady());
        List<String> members = view.members().stream()
                .map(member -> member.profile().name() + ":streaming")
                .toList();
        Stream<String> others = IntStream.range(0, 40).mapToObj(i -> "cdc:" + i + ":streaming");

        assertThat(ChildNodes.abbreviated(
                        Stream.concat(others, members.stream()).toList(), view))
                .containsAll(members)
                .hasSize(members.size() + 33)
                .endsWith("(8 more):omitted");
    }
}
