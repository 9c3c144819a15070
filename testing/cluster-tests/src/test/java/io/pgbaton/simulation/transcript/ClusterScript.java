package io.pgbaton.simulation.transcript;

import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.decide.state.SynchronousRules;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.SimulationSettings;
import io.pgbaton.simulation.faults.DataDirectories;
import io.pgbaton.simulation.faults.DuplicateAgent;
import io.pgbaton.simulation.faults.Faults;
import io.pgbaton.simulation.kafka.SimulatedKafka;
import io.pgbaton.simulation.service.SimulatedService;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Executes the commands of a transcript on a simulated cluster. A fixed seed makes the output deterministic.
final class ClusterScript {

    private static final long SEED = 7;
    private static final Duration SLICE = Duration.ofMillis(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final SimulatedCluster cluster;
    private final TranscriptRecorder recorder;
    private Runnable snapshot = () -> {};

    private ClusterScript(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.recorder = new TranscriptRecorder(cluster);
    }

    static List<String> play(List<String> commands) {
        ClusterScript script = new ClusterScript(SimulatedCluster.of(settings(commands.getFirst())));
        script.cluster.begin();
        boolean first = commands.size() > 1 && commands.get(1).equals("show startup");
        if (!first) {
            script.recorder.clear();
        }
        script.recorder.catchUp();
        commands.stream()
                .skip(first ? 2 : 1)
                .filter(command -> !command.isBlank())
                .forEach(script::execute);
        return script.recorder.lines();
    }

    /// `cluster n1 primary | n2 standby | n3 standby [| second failover after 10m] [| synchronous on]
    /// [| on server crash restart]`.
    private static SimulationSettings settings(String line) {
        int standbys = line.split("standby", -1).length - 1;
        Duration interval = line.contains("second failover after 10m") ? Duration.ofMinutes(10) : Duration.ZERO;
        FailoverRules.OnServerCrash crash = line.contains("on server crash restart")
                ? FailoverRules.OnServerCrash.RESTART
                : FailoverRules.OnServerCrash.PROMOTE;
        FailoverRules.Options options =
                new FailoverRules.Options(interval, false).with(crash).with(synchronous(line));
        return new SimulationSettings(standbys, 1, SEED, Set.of(), false, options);
    }

    private static SynchronousRules synchronous(String line) {
        return new SynchronousRules(
                new SynchronousRules.Rule(
                        line.contains("synchronous on") ? SynchronousRules.Mode.ON : SynchronousRules.Mode.OFF, 1),
                Map.of());
    }

    private void execute(String command) {
        recorder.catchUp();
        recorder.command(command);
        String[] words = command.split(" +", -1);
        switch (words[0]) {
            case "run" -> run(words);
            case "request" -> cluster.submit(new RequestCommand(List.of(words), cluster.wallClock()).action());
            case "configure" -> configure(host(words[1]), words[2]);
            case "duplicate" -> startDuplicate(node(words[1]), Duration.parse("PT" + words[3]));
            case "cut" -> cut(host(words[1]), words.length > 3 ? words[3] : "all");
            case "empty" -> {
                cluster.kafka().loseData();
                cluster.services().members().forEach(SimulatedService::logLost);
            }
            case "suspend" ->
                cluster.services()
                        .members()
                        .forEach(service -> service.link().program().kill());
            case "restart" ->
                cluster.services().members().forEach(service -> {
                    service.restart();
                    cluster.services().start(service);
                });
            case "policy" -> new Faults(cluster, List.of()).setPolicy(Map.of(words[1], words[2]));
            case "kafka" -> cluster.kafka().up(words[1].equals("returns"));
            case "heal" -> cluster.heal(node(words[1]));
            case "cut-inbound" ->
                cluster.network().cut(SimulatedKafka.ADDRESS, host(words[1]).address());
            default -> injectFault(words[0], host(words[words.length - 1]));
        }
    }

    private void injectFault(String name, SimulatedHost host) {
        switch (name) {
            case "crash" -> host.server().kill();
            case "hang" -> host.server().program().stop();
            case "wake" -> host.server().program().resume();
            case "lose" -> host.powerOff();
            case "shut-down" -> host.agent().announceStop();
            case "emergency-promote" -> {
                host.agent().terms().force(Set.of(cluster.primary()));
            }
            case "boot" -> host.boot();
            case "freeze" -> host.agent().program().stop();
            case "kill" -> host.agent().program().kill();
            case "forget" -> {
                host.agent().program().kill();
                host.disk().position = null;
            }
            case "block-pooler" -> host.disk().busyPooler = true;
            case "swap-data" -> host.server().files().system = new SystemId("7400000000000000099");
            case "snapshot" -> snapshot = new DataDirectories(cluster).snapshot(host);
            case "revert" -> snapshot.run();
            case "restore" -> new DataDirectories(cluster).restore(host);
            case "upgrade" -> new DataDirectories(cluster).upgrade(host);
            case "discard" -> new DataDirectories(cluster).discard(host);
            case "load" -> host.server().load(3 * SimulationSettings.MAXIMUM_LAG);
            default -> throw new IllegalArgumentException("unknown command: " + name);
        }
    }

    private static NodeId node(String name) {
        return new NodeId(Integer.parseInt(name.substring(1)));
    }

    private SimulatedHost host(String name) {
        return cluster.host(node(name));
    }

    private void configure(SimulatedHost host, String name) {
        NodeProfile previous = host.disk().configured;
        String value = name.substring(name.indexOf('=') + 1);
        switch (name.substring(0, name.indexOf('='))) {
            case "failover" -> {
                NodeProfile.Election election = new NodeProfile.Election(
                        previous.election().priority(), previous.election().location(), value.equals("automatic"));
                host.disk().configured = configured(previous, election, previous.upstream());
            }
            case "upstream_node_id" ->
                host.disk().configured = configured(previous, previous.election(), node("n" + value));
            case "failover_validation_command" -> host.disk().refusal = value.equals("true") ? null : "exit code 1";
            default -> throw new IllegalArgumentException("unknown setting: " + name);
        }
        host.agent().program().kill();
    }

    private static NodeProfile configured(
            NodeProfile previous, NodeProfile.Election election, @Nullable NodeId upstream) {
        return new NodeProfile(
                previous.name(), previous.kind(), election, previous.address(), previous.software(), upstream);
    }

    private void startDuplicate(NodeId node, Duration time) {
        new DuplicateAgent(cluster.scheduler(), cluster.kafka(), node, ServerState.RUNNING, Role.STANDBY)
                .sendHeartbeats(cluster.scheduler().now() + time.toNanos());
    }

    private void cut(SimulatedHost host, String from) {
        List<String> others = cluster.addresses()
                .filter(address -> !address.equals(host.address()))
                .filter(address -> switch (from) {
                    case "kafka" -> address.equals(SimulatedKafka.ADDRESS);
                    case "peers" -> address.startsWith("n");
                    default -> true;
                })
                .toList();
        others.forEach(other -> {
            cluster.network().cut(host.address(), other);
            cluster.network().cut(other, host.address());
        });
    }

    /// Executes `run 10s`, or `run until` followed by `healthy`, `halted`, `freezing`, `promoting`, `pg_promote` or
    /// `writable`.
    private void run(String[] words) {
        Predicate<SimulatedCluster> end = switch (words[words.length - 1]) {
            case "healthy" -> SimulatedCluster::isHealthy;
            case "halted" -> SimulatedCluster::isHalted;
            case "pg_promote" -> _ -> recorder.hasNewLineEndingWith("calls pg_promote");
            case "writable" -> _ -> recorder.hasNewLineEndingWith("is writable");
            case "freezing" -> each -> each.view().phase() instanceof Phase.Freezing;
            case "promoting" -> each -> each.view().phase() instanceof Phase.Promoting;
            default -> _ -> false;
        };
        boolean until = words[1].equals("until");
        Duration limit = until ? TIMEOUT : Duration.parse("PT" + words[1]);
        for (long remaining = limit.toMillis(); remaining > 0 && !end.test(cluster); remaining -= SLICE.toMillis()) {
            cluster.run(SLICE);
            recorder.catchUp();
        }
        if (until && !end.test(cluster)) {
            throw new IllegalStateException(String.join(" ", words) + ": timed out after " + TIMEOUT.toSeconds()
                    + " s: " + cluster.condition() + "\n" + String.join("\n", recorder.lines()));
        }
    }
}
