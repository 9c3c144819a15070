package io.pgbaton.failover.kafka;

import static io.pgbaton.failover.kafka.KafkaProbe.until;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@RealKafka
@ExtendWith(WithoutTopics.class)
@Tag("failover")
class NonTransactionalSenderTest {

    private static final TopicPartition HEARTBEATS = LogReader.heartbeatsOf(0);

    /// Each blocks for a second, so together they outlast the test's timeout.
    private static final int INTRODUCTIONS = 1_000;

    @Test
    void sendsMarkersWhileRequestsTopicIsMissing(KafkaBroker broker) throws ExecutionException, InterruptedException {
        KafkaSettings settings = InstanceMain.settings(broker, 1);
        try (Admin admin = Admin.create(settings.admin());
                NonTransactionalSender sender = new NonTransactionalSender(settings, "test")) {
            admin.createTopics(List.of(new NewTopic(HEARTBEATS.topic(), 1, (short) 1)))
                    .all()
                    .get();
            // the broker learns of a topic after the controller has created it
            until(() -> admin.listTopics().names().get().contains(HEARTBEATS.topic()));
            for (int i = 0; i < INTRODUCTIONS; i++) {
                sender.send(new VerifiedGroupMembers.Introduction("member", true));
            }

            until(() -> {
                sender.send(HEARTBEATS.partition(), sender.next(new ClusterId("orders")));
                return endOfHeartbeats(admin) > 0;
            });
        }
    }

    private static long endOfHeartbeats(Admin admin) throws ExecutionException, InterruptedException {
        return admin.listOffsets(Map.of(HEARTBEATS, OffsetSpec.latest()))
                .partitionResult(HEARTBEATS)
                .get()
                .offset();
    }
}
