package io.pgbaton.topics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Test;

class TopicRepairTest {

    @Test
    void addedReplicasKeepTheLeaderAndGoToOtherRacks() {
        List<Node> brokers = IntStream.range(0, 6)
                .mapToObj(id -> new Node(id, "broker" + id, 9092, "rack" + id / 2))
                .toList();
        Node leader = brokers.get(3);
        for (int partition = 0; partition < 6; partition++) {
            List<Integer> replicas = TopicRepair.place(
                    new TopicPartitionInfo(partition, leader, List.of(leader), List.of(leader)), brokers, 3);
            assertThat(replicas).startsWith(leader.id());
            assertThat(replicas).map(id -> id / 2).containsExactlyInAnyOrder(0, 1, 2);
        }
    }
}
