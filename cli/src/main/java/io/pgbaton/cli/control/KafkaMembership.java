package io.pgbaton.cli.control;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.contracts.Topic;
import io.pgbaton.credentials.ControlHosts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/// Makes the embedded Kafka's quorum and replicas match the control hosts. A method throws a [CommandFailed] while
/// Kafka is still working, and can be repeated.
record KafkaMembership(Admin admin, ControlHosts hosts) {

    static final int REPLICAS = 3;
    private static final String TRANSACTIONS = "__transaction_state";
    private static final long CURRENT_MILLIS = 10_000;

    /// Sets the flush and segment settings, also on topics that an earlier version created.
    void configureTopics() throws ExecutionException, InterruptedException {
        set(
                Stream.concat(
                        Stream.of(Topic.values()).filter(Topic::needsFlush).map(Topic::topicName),
                        Stream.of(TRANSACTIONS)),
                TopicConfig.FLUSH_MESSAGES_INTERVAL_CONFIG,
                "1");
        set(
                Stream.of(Topic.HEARTBEATS.topicName()),
                TopicConfig.SEGMENT_MS_CONFIG,
                Objects.requireNonNull(Topic.HEARTBEATS.settings().get(TopicConfig.SEGMENT_MS_CONFIG)));
    }

    /// Converts the static quorum to a dynamic one (KIP-853).
    void allowQuorumChanges() throws ExecutionException, InterruptedException {
        admin.updateFeatures(
                        Map.of("kraft.version", new FeatureUpdate((short) 1, FeatureUpdate.UpgradeType.UPGRADE)),
                        new UpdateFeaturesOptions())
                .all()
                .get();
    }

    private Set<Integer> running() throws ExecutionException, InterruptedException {
        return admin.describeCluster().nodes().get().stream().map(Node::id).collect(Collectors.toSet());
    }

    private QuorumInfo quorum() throws ExecutionException, InterruptedException {
        return admin.describeMetadataQuorum().quorumInfo().get();
    }

    Set<Integer> currentVoters() throws ExecutionException, InterruptedException {
        QuorumInfo quorum = quorum();
        return quorum.voters().stream()
                .filter(isCurrent(quorum))
                .map(QuorumInfo.ReplicaState::replicaId)
                .collect(Collectors.toSet());
    }

    /// All timestamps are from the leader's clock.
    private static Predicate<QuorumInfo.ReplicaState> isCurrent(QuorumInfo quorum) {
        long now = quorum.voters().stream()
                .flatMapToLong(voter -> voter.lastCaughtUpTimestamp().stream())
                .max()
                .orElse(0);
        return replica -> now - replica.lastCaughtUpTimestamp().orElse(0) < CURRENT_MILLIS;
    }

    void removeVoter(int id) throws ExecutionException, InterruptedException {
        for (QuorumInfo.ReplicaState voter : quorum().voters()) {
            if (voter.replicaId() == id) {
                admin.removeRaftVoter(id, voter.replicaDirectoryId()).all().get();
            }
        }
    }

    /// Does nothing with fewer than three running brokers, because a quorum of two fails with either host.
    void spread(int self) throws ExecutionException, InterruptedException {
        Set<Integer> running = running();
        require(
                running.contains(self),
                "this host's broker has not joined: open ports 8745 and 8746 between the control hosts");
        List<ControlHosts.Host> available = hosts.hosts().stream()
                .filter(host -> running.contains(host.id()))
                .toList();
        if (available.size() < REPLICAS) {
            return;
        }
        for (ControlHosts.Host host : available) {
            addVoter(host);
        }
        reassign(available.stream().map(ControlHosts.Host::id).sorted().toList());
        set(topics().stream(), TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, "2");
        for (Node broker : admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                .nodes()
                .get()) {
            if (isRemoved(broker.id())) {
                admin.unregisterBroker(broker.id()).all().get();
            }
        }
    }

    private void addVoter(ControlHosts.Host host) throws ExecutionException, InterruptedException {
        QuorumInfo quorum = quorum();
        Predicate<QuorumInfo.ReplicaState> current = isCurrent(quorum).and(replica -> replica.replicaId() == host.id());
        if (quorum.voters().stream().noneMatch(current)) {
            QuorumInfo.ReplicaState observer = quorum.observers().stream()
                    .filter(current)
                    .findFirst()
                    .orElseThrow(
                            () -> CommandFailed.badConfig("the controller on " + host.name() + " has not caught up"));
            // A host with a replaced disk is still a voter under the ID of its old directory.
            removeVoter(host.id());
            admin.addRaftVoter(
                            host.id(),
                            observer.replicaDirectoryId(),
                            Set.of(new RaftVoterEndpoint("CONTROLLER", host.name(), ControlSettings.CONTROLLER_PORT)))
                    .all()
                    .get();
        }
    }

    private void reassign(List<Integer> available) throws ExecutionException, InterruptedException {
        Set<TopicPartition> moving = new HashSet<>(
                admin.listPartitionReassignments().reassignments().get().keySet());
        Map<TopicPartition, Optional<NewPartitionReassignment>> moves = new HashMap<>();
        partitions().forEach((partition, state) -> {
            List<Integer> replicas = state.replicas().stream().map(Node::id).toList();
            if (replicas.size() < REPLICAS || replicas.stream().anyMatch(this::isRemoved)) {
                moves.put(
                        partition,
                        Optional.of(new NewPartitionReassignment(assignment(
                                replicas.stream().filter(id -> !isRemoved(id)).toList(),
                                available,
                                partition.partition()))));
            }
        });
        admin.alterPartitionReassignments(moves).all().get();
        moving.addAll(moves.keySet());
        require(moving.isEmpty(), "Kafka is still copying " + moving.size() + " partitions");
    }

    /// Keeps the existing replicas, and varies the preferred leader.
    static List<Integer> assignment(List<Integer> kept, List<Integer> available, int partition) {
        List<Integer> replicas = new ArrayList<>(Stream.concat(kept.stream(), available.stream())
                .distinct()
                .limit(REPLICAS)
                .sorted()
                .toList());
        Collections.rotate(replicas, partition);
        return replicas;
    }

    /// A higher ID belongs to a host that this copy of the list does not have yet.
    private boolean isRemoved(int id) {
        return id <= hosts.lastId() && hosts.hosts().stream().noneMatch(host -> host.id() == id);
    }

    Map<TopicPartition, TopicPartitionInfo> partitions() throws ExecutionException, InterruptedException {
        Map<TopicPartition, TopicPartitionInfo> partitions = new HashMap<>();
        admin.describeTopics(topics())
                .allTopicNames()
                .get()
                .forEach((name, topic) -> topic.partitions()
                        .forEach(state -> partitions.put(new TopicPartition(name, state.partition()), state)));
        return partitions;
    }

    private Set<String> topics() throws ExecutionException, InterruptedException {
        return admin.listTopics(new ListTopicsOptions().listInternal(true))
                .names()
                .get();
    }

    private void set(Stream<String> topics, String name, String value) throws ExecutionException, InterruptedException {
        Collection<AlterConfigOp> change =
                List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET));
        admin.incrementalAlterConfigs(topics.collect(
                        Collectors.toMap(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic), _ -> change)))
                .all()
                .get();
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw CommandFailed.badConfig(problem);
        }
    }
}
