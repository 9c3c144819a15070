package io.pgbaton.cli;

import io.pgbaton.cli.client.NotifierClient;
import io.pgbaton.cli.cluster.ConnectInfo;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.fleet.ClusterAccess;
import io.pgbaton.contracts.fleet.ClusterConfiguration;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.HistorySample;
import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.fleet.Topology;
import io.pgbaton.contracts.fleet.WhatIf;
import io.pgbaton.contracts.operation.OperationStatus;
import io.pgbaton.contracts.policy.EffectivePolicy;
import io.pgbaton.contracts.request.RequestStatus;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The kinds of `--json` output and the commands that print them. Each has a schema in `docs/json`.
enum JsonKind {
    AUDIT_SHOW(
            listOf(typeNamed("security.AuditShowCommand$ParsedEntry")),
            "Audit log entries, newest first",
            "audit show"),
    CONNECT_INFO(one(ConnectInfo.class), "Connection strings and routing configurations", "cluster connect-info"),
    AUDIT_VERIFY(
            one(typeNamed("security.AuditVerifyCommand$Verified")),
            "Result of verifying the audit log",
            "audit verify"),
    OPERATION(
            one(OperationStatus.class),
            "Plan or progress of an operation",
            "operation show",
            "cluster config",
            "cluster policy",
            "cluster restart",
            "cluster hba",
            "cluster rotate-password",
            "fleet drill",
            "fleet restart",
            "fleet evacuate",
            "fleet restore",
            "site set",
            "site unset",
            "site switchover"),
    OPERATION_LIST(listOf(OperationStatus.class), "Recent operations", "operation list"),
    CLUSTER_CONFIG(listOf(ClusterConfiguration.class), "Managed parameters and their history", "cluster config"),
    CLUSTER_HBA(listOf(ClusterAccess.class), "Managed client authentication rules of clusters", "cluster hba"),
    CLUSTER_POLICY(listOf(EffectivePolicy.class), "Failover settings of clusters", "cluster policy"),
    CLUSTER_SHOW(one(ClusterStatus.class), "Status of a cluster and its nodes", "cluster show"),
    FLEET_SHOW(listOf(ClusterStatus.class), "Status of several clusters and their nodes", "fleet show", "cluster show"),
    CLUSTER_TOPOLOGY(one(Topology.class), "Replication topology", "cluster topology"),
    CLUSTER_EVENT(listOf(ClusterEvent.class), "Events, newest first", "cluster event"),
    CLUSTER_EXPLAIN(listOf(Explanation.class), "Explanations of recent decisions", "cluster explain"),
    CLUSTER_HISTORY(listOf(HistorySample.class), "Replication lag samples", "cluster history"),
    CLUSTER_WHAT_IF(one(WhatIf.class), "Predicted outcome of a node failure", "cluster what-if"),
    CLUSTER_MATRIX(
            listOf(typeNamed("cluster.ConnectivityResult")),
            "Connectivity between nodes",
            "cluster matrix",
            "cluster crosscheck"),
    CLUSTER_CLEANUP(
            one(typeNamed("cluster.ClusterCleanupCommand$Cleaned")), "Number of deleted samples", "cluster cleanup"),
    NODE_STATUS(one(NodeStatus.class), "Status of a node", "node status"),
    NODE_CHECK_ONE(one(typeNamed("node.NodeCheckCommand$Line")), "Result of a single node check", "node check"),
    NODE_CHECK(listOf(typeNamed("node.NodeCheckCommand$Line")), "Results of all node checks", "node check"),
    SERVICE_STATUS(listOf(ClusterView.class), "Current cluster views", "service status", "daemon status"),
    DAEMON(
            one(typeNamed("daemon.DaemonOptions$Result")),
            "Result of starting or stopping the agent",
            "daemon start",
            "daemon stop"),
    ADOPT_UNDO(one(typeNamed("adopt.UndoAdoption$Undone")), "Result of reverting a migration", "adopt --undo"),
    ADOPT_FINISH(one(typeNamed("adopt.FinishAdoption$Finished")), "Members of the migrated cluster", "adopt --finish"),
    ADOPT(one(typeNamed("adopt.PrepareAdoption$Prepared")), "Migration checks and the generated agent.conf", "adopt"),
    CREATE_ROLES(
            one(typeNamed("member.RoleOptions$Created")),
            "Created roles and their SQL",
            "primary register --create-roles"),
    SECURITY_STATUS(
            one(typeNamed("security.SecurityStatusCommand$SecurityStatus")),
            "Certificates, tokens and key rotations",
            "security status"),
    SECURITY_KAFKA(
            one(typeNamed("security.SecurityKafkaCommand$KafkaSetup")),
            "Required Kafka settings and ACLs",
            "security kafka"),
    SECURITY_JOIN(one(typeNamed("security.SecurityJoinCommand$CreatedJoinToken")), "Join token", "security join"),
    TOKEN_CREATE(one(typeNamed("security.TokenCreateCommand$Created")), "Access token", "token create"),
    SECURITY_CHANGE(
            one(typeNamed("security.ChangeReport$Result")),
            "Changes to certificates and keys, and the next steps",
            "security init",
            "security issue",
            "security renew",
            "security rotate",
            "security revoke",
            "token revoke",
            "node enrol"),
    NOTIFY_LOG(listOf(NotifierClient.LoggedMessage.class), "Delivery log entries, newest first", "notify log"),
    REQUEST(
            one(RequestStatus.class),
            "Status of an operator request",
            "primary register",
            "primary unregister",
            "standby clone",
            "standby register",
            "standby unregister",
            "standby promote",
            "standby follow",
            "standby switchover",
            "witness register",
            "witness unregister",
            "node rejoin",
            "node reinit",
            "node service",
            "service pause",
            "service unpause",
            "daemon pause",
            "daemon unpause",
            "cluster label",
            "node tag",
            "cluster acknowledge",
            "cluster accept-loss",
            "cluster remove",
            "cluster detach",
            "cluster attach");

    private final Class<?> type;
    private final boolean list;
    private final String title;
    private final String commands;

    JsonKind(Shape printed, String title, String... commands) {
        this.type = printed.type();
        this.list = printed.list();
        this.title = title;
        this.commands = String.join(",", commands);
    }

    private record Shape(Class<?> type, boolean list) {}

    /// Returns the record type, or the element type of a list.
    Class<?> type() {
        return type;
    }

    boolean isList() {
        return list;
    }

    String title() {
        return title;
    }

    List<String> commands() {
        return List.of(commands.split(","));
    }

    String fileName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-') + ".json";
    }

    /// Returns the kind that a command line prints. Some commands print either one record or a list.
    static Optional<JsonKind> of(List<String> arguments, boolean list) {
        return Arrays.stream(values())
                .filter(kind -> kind.list == list)
                .filter(kind -> kind.commands().stream()
                        .anyMatch(command -> arguments.containsAll(List.of(command.split(" ")))))
                .findFirst();
    }

    private static Shape one(Class<?> type) {
        return new Shape(type, false);
    }

    private static Shape listOf(Class<?> type) {
        return new Shape(type, true);
    }

    /// Loads a record that is not public.
    private static Class<?> typeNamed(String name) {
        try {
            return Class.forName("io.pgbaton.cli." + name);
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
