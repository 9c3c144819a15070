package io.pgbaton.failover.kafka;

import static io.pgbaton.failover.kafka.KafkaProbe.until;

import io.pgbaton.contracts.Topic;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealKafka
@Tag("failover")
class TransactionalJournalTest {

    private static final TopicPartition VIEWS = new TopicPartition(Topic.VIEWS.topicName(), 0);

    private final KafkaSettings settings;

    TransactionalJournalTest(KafkaBroker broker) {
        this.settings = InstanceMain.settings(broker, 4);
    }

    @Test
    void urgentWriterWarmsUpWhileKafkaRecovers() throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(settings.admin());
                TopicWatch topics = new TopicWatch(settings, InstanceMain.RULES.lease());
                DeferredRecords backlog = new DeferredRecords(settings, topics);
                TransactionalJournal journal = new TransactionalJournal(settings, backlog)) {
            TopicSetup setup = new TopicSetup(admin, settings);
            topics.keep(setup.ensure(setup.count(settings.partitions())));
            long before = endOfViews(admin);

            journal.open(VIEWS.partition(), true);

            until(() -> {
                // suspends the periodic warm-up
                journal.reconnect(_ -> false);
                return endOfViews(admin) > before;
            });
        }
    }

    private static long endOfViews(Admin admin) throws ExecutionException, InterruptedException {
        return admin.listOffsets(Map.of(VIEWS, OffsetSpec.latest()))
                .partitionResult(VIEWS)
                .get()
                .offset();
    }
}
