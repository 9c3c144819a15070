package io.pgbaton.failover.kafka;

import io.pgbaton.contracts.Topic;
import io.pgbaton.topics.TopicSurvey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The Kafka problems that one instance has detected. Everything is empty if there are none.
///
/// @param missing the missing topics
/// @param differing the partition count of each topic that differs from the shared count
/// @param selfDated the topics that use producer timestamps
/// @param withoutOwner the partitions that have had no owner for longer than a lease
/// @param strangers the group members that were assigned such partitions and are not failover services
/// @param failed the last error of each partition whose most recent transaction failed
/// @param leftOut the number of events and view copies that are waiting for their topic
/// @param unsafe by topic, the settings that work but put records or failovers at risk
public record KafkaStatus(
        List<String> missing,
        Map<String, Integer> differing,
        List<String> selfDated,
        List<Integer> withoutOwner,
        List<String> strangers,
        Map<Integer, String> failed,
        int leftOut,
        Map<String, List<String>> unsafe) {

    public KafkaStatus {
        missing = List.copyOf(missing);
        differing = Map.copyOf(differing);
        selfDated = List.copyOf(selfDated);
        withoutOwner = List.copyOf(withoutOwner);
        strangers = List.copyOf(strangers);
        failed = Map.copyOf(failed);
        unsafe = Map.copyOf(unsafe);
    }

    /// One line per finding in [#unsafe], with the affected topics. Unlike [#problems], these change no exit code.
    public List<String> warnings() {
        Map<String, List<String>> topicsByFinding = new TreeMap<>();
        new TreeMap<>(unsafe)
                .forEach((topic, findings) -> findings.forEach(finding -> topicsByFinding
                        .computeIfAbsent(finding, _ -> new ArrayList<>())
                        .add(topic)));
        return topicsByFinding.entrySet().stream()
                .map(each -> "Unsafe Kafka " + (each.getValue().size() == 1 ? "topic " : "topics ")
                        + String.join(", ", each.getValue()) + ": " + each.getKey() + " (docs/reference/topics.md).")
                .toList();
    }

    /// Whether a Kafka problem prevents the service from making decisions for at least one cluster.
    public boolean stopsDecisions() {
        return !withoutOwner.isEmpty()
                || TopicSurvey.REQUIRED.stream()
                        .map(Topic::topicName)
                        .anyMatch(topic -> missing.contains(topic) || differing.containsKey(topic));
    }

    /// Returns one line per problem, with advice.
    public List<String> problems() {
        List<String> problems = new ArrayList<>();
        missing.forEach(topic -> problems.add("Topic " + topic
                + " is missing and is being recreated. If this persists, see the failover service's log."));
        new TreeMap<>(differing)
                .forEach(
                        (topic, count) -> problems.add(
                                "Topic " + topic + " has " + count
                                        + " partitions, which differs from the other topics. Delete it, and the failover service recreates it."));
        if (!withoutOwner.isEmpty()) {
            problems.add(
                    "No failover service owns partitions " + withoutOwner + ", so their clusters cannot fail over. "
                            + (strangers.isEmpty()
                                    ? "Check that the failover services are running and can reach Kafka."
                                    : "The consumer group " + KafkaSettings.GROUP + " has assigned them to " + strangers
                                            + ", which is not a failover service of this version. Stop that client and restrict access to"
                                            + " the group (docs/installation/kafka.md)."));
        }
        new TreeMap<>(failed)
                .forEach((partition, why) -> problems.add("The last transaction of partition " + partition + " failed: "
                        + why + ". It is retried with the next decision."));
        selfDated.stream().map(TimestampTypeCheck::problem).forEach(problems::add);
        if (leftOut > 0) {
            problems.add(
                    leftOut + " events and view copies are queued and will be sent when their topic is available.");
        }
        return problems;
    }
}
