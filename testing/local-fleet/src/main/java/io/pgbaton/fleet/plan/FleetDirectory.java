package io.pgbaton.fleet.plan;

import io.pgbaton.fleet.process.TestDirectories;
import java.nio.file.Path;

/// The layout of the directory that holds all files of a fleet.
public record FleetDirectory(Path root) {

    /// Copies all log files to `target` for diagnosis. Skips files that a running fleet removes meanwhile.
    public void copyLogs(Path target) {
        TestDirectories.copyLogs(root, target);
    }

    public Path state() {
        return root.resolve("fleet.json");
    }

    public Path secrets() {
        return root.resolve("secrets.properties");
    }

    /// libpq's password file, for every server of the fleet.
    public Path passfile() {
        return root.resolve("passfile");
    }

    /// A file with only the superuser's password, for `initdb`.
    public Path passwordFile() {
        return root.resolve("superuser.password");
    }

    /// Certificates and keys in the layout of `pgbaton security init`, so that the `security` commands work on
    /// them.
    public Path security() {
        return root.resolve("security");
    }

    /// The CA's files ([io.pgbaton.authority.CaDirectory]).
    public Path caDirectory() {
        return security().resolve("authority");
    }

    /// The CA certificate that clients of this fleet trust.
    public Path caCertificate() {
        return caDirectory().resolve("fleet.crt");
    }

    /// The administrator credentials of the fleet's tools.
    public Path operatorCredentials() {
        return security().resolve("person-admin");
    }

    /// The administrator's token for the services.
    public Path token() {
        return security().resolve("admin.token");
    }

    public Path credentials(ServiceInstance service) {
        return security().resolve(service.service().program() + "-" + service.identity());
    }

    public Path credentials(NodePlan node) {
        return security().resolve("node-" + node.cluster() + "-" + node.number());
    }

    /// The credentials of a broker or the history database, named after its directory `home`.
    public Path serverCredentials(Path home) {
        return security().resolve(home.getFileName().toString());
    }

    /// The CLI launcher that is configured for this fleet.
    public Path cli() {
        return root.resolve("bin").resolve("pgbaton");
    }

    /// Copies of the executables, for when the servers' OS user cannot access the originals.
    public Path programs() {
        return root.resolve("programs");
    }

    /// The link to the installed distribution. It exists only in a fleet that is going to be upgraded.
    public Path installed() {
        return root.resolve("installed");
    }

    /// If this link exists, `node` runs the agent of the distribution to which it points.
    public Path installedOn(NodePlan node) {
        return installed().resolveSibling("installed-" + node.label().replace('/', '-'));
    }

    public Path broker(int number) {
        return root.resolve("kafka-" + number);
    }

    /// If this directory exists, the brokers have the settings of a control host instead of Kafka's defaults.
    public Path controlHostsMarker() {
        return root.resolve("control-hosts");
    }

    public Path history() {
        return root.resolve("history");
    }

    public Path sinks() {
        return root.resolve("sinks");
    }

    /// The messages that the sinks received, one file each.
    public Path inbox() {
        return sinks().resolve("inbox");
    }

    public Path services() {
        return root.resolve("services");
    }

    public Path configuration(ServiceInstance service) {
        return services().resolve(service.name() + ".properties");
    }

    public Path log(ServiceInstance service) {
        return services().resolve(service.name() + ".log");
    }

    public Path subscriptions() {
        return services().resolve("subscriptions.yaml");
    }

    public Path node(NodePlan node) {
        return root.resolve(node.cluster()).resolve(node.name());
    }

    public Path dataDirectory(NodePlan node) {
        return node(node).resolve("data");
    }

    public Path agentConf(NodePlan node) {
        return node(node).resolve("agent.conf");
    }

    public Path agentLog(NodePlan node) {
        return node(node).resolve("agent.log");
    }

    /// The state directory that the agent and its guard share.
    public Path agentState(NodePlan node) {
        return node(node).resolve("state");
    }

    /// The server log of a server that its agent started.
    public Path postgresLog(NodePlan node) {
        return node(node).resolve("postgres.log");
    }
}
