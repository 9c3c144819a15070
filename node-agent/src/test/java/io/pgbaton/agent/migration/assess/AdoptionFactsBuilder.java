package io.pgbaton.agent.migration.assess;

import io.pgbaton.agent.config.RepmgrFile;
import io.pgbaton.agent.decide.LogicalSlot;
import io.pgbaton.contracts.adopt.Survey;
import io.pgbaton.contracts.id.NodeId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Builds the facts of a healthy node, to which tests add problems. Node 1 is the primary and node 2 is its
/// standby.
final class AdoptionFactsBuilder {

    private final Map<String, String> conf = new LinkedHashMap<>(Map.of(
            "node_id", "1",
            "node_name", "n1",
            "conninfo", "host=10.0.0.1 user=repmgr dbname=repmgr",
            "data_directory", "/data",
            "failover", "automatic"));
    private final Map<String, String> settings = new HashMap<>(Map.ofEntries(
            Map.entry("data_directory", "/data"),
            Map.entry("wal_level", "replica"),
            Map.entry("hot_standby", "on"),
            Map.entry("data_checksums", "on"),
            Map.entry("wal_log_hints", "off"),
            Map.entry("full_page_writes", "on"),
            Map.entry("max_wal_senders", "10"),
            Map.entry("max_replication_slots", "10"),
            Map.entry("wal_keep_size", "1024"),
            Map.entry("archive_mode", "off"),
            Map.entry("restart_after_crash", "off"),
            Map.entry("shared_preload_libraries", ""),
            Map.entry("synchronous_standby_names", ""),
            Map.entry("recovery_min_apply_delay", "0")));
    private final List<AdoptionFacts.Node> nodes = new ArrayList<>();
    private final Set<RequiredPrivilege> lacking = new HashSet<>();
    private final List<LogicalSlot> slots = new ArrayList<>();
    private long unlogged;
    private int version = 150004;
    private boolean superuser = true;
    private boolean receives = true;
    private long senders = 1;
    private boolean passwordWritten;
    private @Nullable String replicationProblem;
    private @Nullable String passfileProblem;
    private AdoptionFacts.StartCommand launch =
            new AdoptionFacts.StartCommand("/usr/lib/postgresql/15/bin/postgres", List.of("-D", "/data"), null);

    AdoptionFactsBuilder() {
        node(1, Survey.Kind.PRIMARY, null);
        node(2, Survey.Kind.STANDBY, 1);
    }

    AdoptionFactsBuilder conf(String name, String value) {
        conf.put(name, value);
        return this;
    }

    AdoptionFactsBuilder confWithout(String name) {
        conf.remove(name);
        return this;
    }

    AdoptionFactsBuilder setting(String name, String value) {
        settings.put(name, value);
        return this;
    }

    AdoptionFactsBuilder version(int number) {
        version = number;
        return this;
    }

    AdoptionFactsBuilder unloggedRelations(long count) {
        unlogged = count;
        return this;
    }

    AdoptionFactsBuilder logicalSlot(String name, boolean failover) {
        slots.add(new LogicalSlot(name, "shop", "pgoutput", null, false, true, failover, false, true));
        return this;
    }

    AdoptionFactsBuilder noNodes() {
        nodes.clear();
        return this;
    }

    AdoptionFactsBuilder node(int id, Survey.Kind type, @Nullable Integer upstream) {
        Survey.Kind as = type == Survey.Kind.WITNESS ? Survey.Kind.PRIMARY : type;
        return node(id, type, true, upstream, new Survey.Found(as, "2026-01-01", new Survey.Daemon(4711, false)), null);
    }

    AdoptionFactsBuilder node(
            int id,
            Survey.Kind type,
            boolean active,
            @Nullable Integer upstream,
            Survey.@Nullable Found found,
            @Nullable String problem) {
        nodes.removeIf(node -> node.registered().id().value() == id);
        Survey.Registered registered = new Survey.Registered(
                new NodeId(id),
                "n" + id,
                type,
                active,
                upstream == null ? null : new NodeId(upstream),
                "10.0.0." + id,
                found);
        nodes.add(new AdoptionFacts.Node(registered, "default", 100, "host=10.0.0." + id, problem));
        return this;
    }

    AdoptionFactsBuilder standby() {
        return conf("node_id", "2").conf("node_name", "n2");
    }

    AdoptionFactsBuilder notStreaming() {
        receives = false;
        return this;
    }

    AdoptionFactsBuilder sendersInUse(long count) {
        senders = count;
        return this;
    }

    AdoptionFactsBuilder lacking(RequiredPrivilege... privileges) {
        superuser = false;
        lacking.addAll(List.of(privileges));
        return this;
    }

    AdoptionFactsBuilder refusesReplication(String reason) {
        replicationProblem = reason;
        return this;
    }

    AdoptionFactsBuilder passwordInConninfo(@Nullable String problemWithout) {
        passwordWritten = true;
        passfileProblem = problemWithout;
        return this;
    }

    AdoptionFactsBuilder startedWith(String... options) {
        launch = new AdoptionFacts.StartCommand("/usr/lib/postgresql/15/bin/postgres", List.of(options), null);
        return this;
    }

    AdoptionFactsBuilder startUnknown(String reason) {
        launch = new AdoptionFacts.StartCommand("", List.of(), reason);
        return this;
    }

    AdoptionFacts facts() {
        boolean standby = "2".equals(conf.get("node_id"));
        return new AdoptionFacts(
                new RepmgrFile(Path.of("/etc/repmgr.conf"), conf),
                nodes,
                new AdoptionFacts.Server(
                        version,
                        standby,
                        settings,
                        new AdoptionFacts.Streaming(receives, senders),
                        launch,
                        new AdoptionFacts.Unreplicated(unlogged, slots)),
                new AdoptionFacts.Access(
                        "repmgr", superuser, lacking, passwordWritten, replicationProblem, passfileProblem));
    }
}
