package io.pgbaton.failover.topic;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.kafka.BusProblem;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InterruptException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Looks after the topics once a second, on a thread of its own: makes anew what is gone, and knows what has to be done
/// without meanwhile. A look that Kafka does not answer changes nothing.
public final class TopicWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TopicWatch.class);
    private static final Duration LOOK = Duration.ofSeconds(1);
    private static final Duration END_PATIENCE = Duration.ofSeconds(2);

    private final KafkaSettings settings;
    private final Duration lease;
    private final Thread thread =
            Thread.ofPlatform().daemon().name("pgbaton-topics").unstarted(this::run);
    private final MemberRoll members = new MemberRoll();
    private final AppendTimes times = new AppendTimes();
    private final Map<Integer, MonotonicTime> ownerless = new HashMap<>();
    private volatile Optional<TopicSurvey> found = Optional.empty();
    private volatile List<Integer> withoutOwner = List.of();
    private volatile List<String> strangers = List.of();
    private List<Integer> told = List.of();
    private List<Uuid> withViews = List.of();

    public TopicWatch(KafkaSettings settings, Duration lease) {
        this.settings = settings;
        this.lease = lease;
    }

    public void start() {
        thread.start();
    }

    public MemberRoll members() {
        return members;
    }

    /// Takes what was found at a start, whose partition count is the one to keep from now on.
    public synchronized void keep(TopicSurvey start) {
        found = Optional.of(start);
    }

    private synchronized void replace(TopicSurvey before, TopicSurvey next) {
        if (found.filter(now -> now.shared() == before.shared()).isPresent()) {
            found = Optional.of(next);
        }
    }

    public boolean has(Topic topic) {
        return found.filter(survey -> survey.has(topic)).isPresent();
    }

    /// Whether a record can be written there, as far as is known.
    public boolean takes(Topic topic, int partition) {
        return found.filter(survey -> survey.takes(topic, partition)).isPresent();
    }

    /// Whether one of the topics with views is another than when this was asked last.
    public synchronized boolean hasLostViews() {
        List<Uuid> now = Stream.of(Topic.DECISIONS, Topic.VIEWS)
                .flatMap(topic -> found.flatMap(survey -> survey.idOf(topic)).stream())
                .toList();
        if (now.size() < 2 || now.equals(withViews)) {
            return false;
        }
        boolean others = !withViews.isEmpty();
        withViews = now;
        return others;
    }

    /// `failed` and `leftOut` are what the writers say.
    public BusCondition condition(Map<Integer, String> failed, int leftOut) {
        List<Topic> missing = found.map(TopicSurvey::missing).orElse(List.of());
        Map<String, Integer> differing = found.map(survey ->
                        survey.differing().stream().collect(Collectors.toMap(Topic::topicName, survey::countOf)))
                .orElse(Map.of());
        return new BusCondition(
                missing.stream().map(Topic::topicName).toList(),
                differing,
                times.selfDated(),
                withoutOwner,
                strangers,
                failed,
                leftOut);
    }

    private void run() {
        while (!Thread.currentThread().isInterrupted()) {
            try (Admin admin = Admin.create(settings.admin())) {
                while (!Thread.currentThread().isInterrupted()) {
                    Thread.sleep(LOOK);
                    look(admin);
                }
            } catch (InterruptedException | InterruptException _) {
                Thread.currentThread().interrupt();
            } catch (KafkaException e) {
                LOG.debug("no look at the topics: {}", BusProblem.of(e));
            }
        }
    }

    private void look(Admin admin) throws InterruptedException {
        Optional<TopicSurvey> before = found;
        if (before.isEmpty()) {
            return;
        }
        try {
            TopicSetup topics = new TopicSetup(admin, before.get().shared());
            TopicSurvey now = topics.survey(before.get().shared());
            replace(before.get(), now);
            topics.mend(now);
            lookForOwners(admin, now.shared());
            times.look(admin, now.there().keySet());
        } catch (ExecutionException e) {
            LOG.debug("no look at the topics: {}", BusProblem.of(e));
        }
    }

    private void lookForOwners(Admin admin, int partitions) throws ExecutionException, InterruptedException {
        Set<Integer> owned = new HashSet<>();
        Set<String> others = new TreeSet<>();
        admin.describeConsumerGroups(List.of(KafkaSettings.GROUP)).all().get().values().stream()
                .flatMap(group -> group.members().stream())
                .forEach(member -> {
                    if (members.isStranger(member.consumerId())) {
                        others.add(PrintableText.of(member.clientId()) + " at " + member.host());
                    } else {
                        member.assignment().topicPartitions().forEach(log -> owned.add(log.partition()));
                    }
                });
        members.foundStrangers(!others.isEmpty());
        MonotonicTime now = new MonotonicTime(System.nanoTime());
        ownerless.keySet().removeIf(partition -> owned.contains(partition) || partition >= partitions);
        IntStream.range(0, partitions)
                .filter(partition -> !owned.contains(partition))
                .forEach(partition -> ownerless.putIfAbsent(partition, now));
        withoutOwner = ownerless.entrySet().stream()
                .filter(each -> now.since(each.getValue()).compareTo(lease) > 0)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        strangers = withoutOwner.isEmpty() ? List.of() : List.copyOf(others);
        if (!withoutOwner.equals(told)) {
            told = withoutOwner;
            condition(Map.of(), 0).problems().forEach(LOG::error);
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            // one that was never started cannot be waited for
            if (thread.isAlive()) {
                thread.join(END_PATIENCE);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
