package io.pgbaton.failover.kafka;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.kafka.KafkaErrors;
import io.pgbaton.kafka.KeptAdmin;
import io.pgbaton.topics.TopicAudit;
import io.pgbaton.topics.TopicRepair;
import io.pgbaton.topics.TopicSurvey;
import java.time.Duration;
import java.util.Collection;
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
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks the topics once a second on a dedicated thread. It recreates missing topics and tracks which ones are
/// unavailable. A check that Kafka does not answer changes nothing.
public final class TopicWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TopicWatch.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(2);
    /// Kafka reports no assignments during a rebalance. The first one takes 3 s by default.
    private static final Duration REBALANCE_ALLOWANCE = Duration.ofSeconds(5);

    private final KafkaSettings settings;
    private final Duration lease;
    private final Thread thread =
            Thread.ofPlatform().daemon().name("pgbaton-topics").unstarted(this::run);
    private final VerifiedGroupMembers members = new VerifiedGroupMembers();
    private final TimestampTypeCheck timestamps = new TimestampTypeCheck();
    private final TopicRepair repair;
    private final Map<Integer, MonotonicTime> ownerless = new HashMap<>();
    private volatile Optional<TopicSurvey> found = Optional.empty();
    private volatile List<Integer> withoutOwner = List.of();
    private volatile List<String> unverifiedMembers = List.of();
    private volatile Map<String, List<String>> unsafe = Map.of();
    /// The topics as they were when the current run started.
    private Optional<TopicSurvey> atStart = Optional.empty();
    private Map<Topic, String> loggedFailures = Map.of();
    private List<Integer> loggedWithoutOwner = List.of();
    private List<Uuid> viewTopicIds = List.of();

    public TopicWatch(KafkaSettings settings, Duration lease) {
        this.settings = settings;
        this.lease = lease;
        this.repair = new TopicRepair(settings.replicationFactor());
    }

    public void start() {
        thread.start();
    }

    public VerifiedGroupMembers members() {
        return members;
    }

    /// Records the survey taken at the start of a run. Its partition count applies for the whole run.
    public synchronized void keep(TopicSurvey start) {
        found = Optional.of(start);
        atStart = found;
    }

    /// Ignores a survey that was in progress while a run started, because it may be older than that run's own.
    private synchronized void replace(TopicSurvey before, TopicSurvey next) {
        if (found.filter(before::equals).isPresent()) {
            found = Optional.of(next);
        }
    }

    /// The partition count of the current run; empty before the first.
    public Optional<Integer> partitions() {
        return found.map(TopicSurvey::shared);
    }

    /// Zero if the topic is missing.
    public int partitionsOf(Topic topic) {
        return found.map(survey -> survey.countOf(topic)).orElse(0);
    }

    /// Whether the decision log or the heartbeats topic was recreated since [#keep]. All offsets, producer IDs and
    /// group state of the current run are then invalid.
    public synchronized boolean hasNewLog() {
        return found.flatMap(this::newLogIn).isPresent();
    }

    /// Describes the change if one of those topics has another topic ID in `survey` than it had at [#keep].
    public synchronized Optional<String> newLogIn(TopicSurvey survey) {
        for (Topic topic : List.of(Topic.DECISIONS, Topic.HEARTBEATS)) {
            Optional<Uuid> before = atStart.flatMap(start -> start.idOf(topic));
            Optional<Uuid> now = survey.idOf(topic);
            if (before.isPresent() && now.isPresent() && !before.equals(now)) {
                return Optional.of(
                        "the ID of topic " + topic.topicName() + " changed from " + before.get() + " to " + now.get());
            }
        }
        return Optional.empty();
    }

    public boolean has(Topic topic) {
        return found.filter(survey -> survey.has(topic)).isPresent();
    }

    /// Whether the partition was writable at the last check.
    public boolean isWritable(Topic topic, int partition) {
        return found.filter(survey -> survey.isWritable(topic, partition)).isPresent();
    }

    /// Whether the decision log or the views topic was recreated since the last call.
    public synchronized boolean hasLostViews() {
        List<Uuid> now = Stream.of(Topic.DECISIONS, Topic.VIEWS)
                .flatMap(topic -> found.flatMap(survey -> survey.idOf(topic)).stream())
                .toList();
        // after a new log, the next run is the one that must rewrite the views
        if (now.size() < 2 || now.equals(viewTopicIds) || hasNewLog()) {
            return false;
        }
        boolean others = !viewTopicIds.isEmpty();
        viewTopicIds = now;
        return others;
    }

    /// `failed` and `deferred` come from the partition writers.
    public KafkaStatus condition(Map<Integer, String> failed, int deferred) {
        List<Topic> missing = found.map(TopicSurvey::missing).orElse(List.of());
        Map<String, Integer> differing = found.map(survey ->
                        survey.differing().stream().collect(Collectors.toMap(Topic::topicName, survey::countOf)))
                .orElse(Map.of());
        return new KafkaStatus(
                missing.stream().map(Topic::topicName).toList(),
                differing,
                timestamps.misconfigured(),
                withoutOwner,
                unverifiedMembers,
                failed,
                deferred,
                unsafe);
    }

    private void run() {
        try (KeptAdmin admin = new KeptAdmin(settings.admin())) {
            while (!Thread.currentThread().isInterrupted()) {
                Thread.sleep(CHECK_INTERVAL);
                try {
                    check(admin.get());
                } catch (KafkaException e) {
                    LOG.debug("Failed to check the topics: {}", KafkaErrors.describe(e));
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void check(Admin admin) throws InterruptedException {
        Optional<TopicSurvey> before = found;
        if (before.isEmpty()) {
            return;
        }
        try {
            TopicSetup topics = new TopicSetup(admin, settings);
            TopicSurvey now = topics.survey(before.get().shared());
            replace(before.get(), now);
            Map<Topic, String> failures = topics.createMissing(now);
            if (!failures.equals(loggedFailures)) {
                loggedFailures = failures;
                failures.values().forEach(LOG::warn);
            }
            if (!now.missing().isEmpty()) {
                // the run must learn a recreated topic's ID at once
                TopicSurvey incomplete = now;
                now = topics.survey(now.shared());
                replace(incomplete, now);
            }
            Map<Topic, Config> configs = topics.configs(now.existing().keySet());
            audit(now, configs);
            timestamps.check(admin, configs);
            repair.advance(admin, now, configs);
            checkOwners(admin, now.shared());
        } catch (ExecutionException e) {
            LOG.debug("Failed to check the topics: {}", KafkaErrors.describe(e));
        }
    }

    private void audit(TopicSurvey survey, Map<Topic, Config> configs) {
        Map<String, List<String>> findings = TopicAudit.of(survey, configs);
        if (!findings.equals(unsafe)) {
            unsafe = findings;
            condition(Map.of(), 0).warnings().forEach(LOG::warn);
        }
    }

    private void checkOwners(Admin admin, int partitions) throws ExecutionException, InterruptedException {
        Set<Integer> owned = new HashSet<>();
        Set<String> others = new TreeSet<>();
        Collection<ConsumerGroupDescription> groups = admin.describeConsumerGroups(List.of(KafkaSettings.GROUP))
                .all()
                .get()
                .values();
        boolean rebalancing = groups.stream()
                .map(ConsumerGroupDescription::groupState)
                .anyMatch(state -> state == GroupState.PREPARING_REBALANCE || state == GroupState.COMPLETING_REBALANCE);
        Duration limit = rebalancing ? lease.plus(REBALANCE_ALLOWANCE) : lease;
        groups.stream().flatMap(group -> group.members().stream()).forEach(member -> {
            if (members.isUnverified(member.consumerId())) {
                others.add(PrintableText.of(member.clientId()) + " at " + member.host());
            } else {
                member.assignment().topicPartitions().forEach(log -> owned.add(log.partition()));
            }
        });
        members.setHasUnverified(!others.isEmpty());
        MonotonicTime now = new MonotonicTime(System.nanoTime());
        ownerless.keySet().removeIf(partition -> owned.contains(partition) || partition >= partitions);
        IntStream.range(0, partitions)
                .filter(partition -> !owned.contains(partition))
                .forEach(partition -> ownerless.putIfAbsent(partition, now));
        withoutOwner = ownerless.entrySet().stream()
                .filter(each -> now.since(each.getValue()).compareTo(limit) > 0)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        unverifiedMembers = withoutOwner.isEmpty() ? List.of() : List.copyOf(others);
        if (!withoutOwner.equals(loggedWithoutOwner)) {
            loggedWithoutOwner = withoutOwner;
            condition(Map.of(), 0).problems().forEach(LOG::error);
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            // join fails on a thread that was never started
            if (thread.isAlive()) {
                thread.join(SHUTDOWN_TIMEOUT);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
