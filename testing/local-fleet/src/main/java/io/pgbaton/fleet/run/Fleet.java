package io.pgbaton.fleet.run;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.OperatorLogin;
import io.pgbaton.fleet.access.ServerClient;
import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.plan.FleetState;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.plan.ServiceInstance;
import io.pgbaton.fleet.plan.ServiceKind;
import io.pgbaton.fleet.plan.StateFile;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.postgres.SandboxDataDirectory;
import io.pgbaton.fleet.process.DaemonCommand;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.ProcessId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// A fleet on this machine: its plan, and access to its components.
public final class Fleet {

    public static final String SINKS = "sinks";
    static final String GUARD = "guard ";

    private final FleetDirectory folder;
    private final FleetPlan plan;
    private final Secrets secrets;
    private final OsUser user;
    private final LaunchOptions options;
    private final StateFile state;

    Fleet(FleetDirectory folder, FleetPlan plan, Secrets secrets, OsUser user, LaunchOptions options) {
        this.folder = folder;
        this.plan = plan;
        this.secrets = secrets;
        this.user = user;
        this.options = options;
        this.state = new StateFile(folder.state());
    }

    /// Opens the fleet that was started in `folder`.
    public static Fleet open(FleetDirectory folder) {
        FleetState state = new StateFile(folder.state())
                .read()
                .orElseThrow(
                        () -> new FleetException("There is no sandbox in " + folder.root() + ". Run ./sandbox up."));
        return new Fleet(
                folder, state.plan(), Secrets.read(folder.secrets()), OsUser.forServers(), LaunchOptions.DEFAULT);
    }

    /// Whether a fleet has started in `folder` and is still running.
    public static boolean isUp(FleetDirectory folder) {
        return new StateFile(folder.state())
                .read()
                .filter(state ->
                        state.complete() && state.processes().values().stream().anyMatch(ProcessId::isAlive))
                .isPresent();
    }

    public FleetDirectory folder() {
        return folder;
    }

    public FleetPlan plan() {
        return plan;
    }

    public Secrets secrets() {
        return secrets;
    }

    /// Returns the credentials of the fleet's tools.
    public OperatorLogin login() {
        return new OperatorLogin(plan, folder, secrets);
    }

    public ServerClient servers() {
        return new ServerClient(login());
    }

    public FleetPrograms programs() {
        Installation built = Installation.find().accessibleTo(user, folder);
        return new FleetPrograms(
                Files.isSymbolicLink(folder.installed()) ? built.withDistribution(folder.installed()) : built,
                folder,
                plan,
                secrets);
    }

    /// Waits until every broker has completed its latest start, for as long as the brokers make progress.
    public void awaitBrokers() {
        new StartupWatch(this, programs()).awaitBrokers();
    }

    /// Installs this repository's build over an older distribution. Running programs keep their version until they
    /// are restarted or reloaded.
    public void installCurrentVersion() {
        Installation.find().accessibleTo(user, folder).linkFrom(folder.installed());
        plan.instances().forEach(this::configure);
    }

    void configure(ServiceInstance service) {
        FleetLauncher.write(
                folder.configuration(service),
                new ServiceConf(plan, folder).of(service)
                        + (service.service() == ServiceKind.FAILOVER ? options.failoverSettings() : ""));
    }

    public SandboxDataDirectory data(NodePlan node) {
        return new SandboxDataDirectory(binariesOf(node), userOn(guardOf(node)), folder.dataDirectory(node));
    }

    public SandboxDataDirectory historyData() {
        return new SandboxDataDirectory(
                binariesOf(plan.history()),
                userOn(ServiceKind.MONITOR.program()),
                folder.history().resolve("data"));
    }

    public PostgresBinaries binariesOf(NodePlan node) {
        return PostgresBinaries.at(Path.of(plan.postgresOf(node)));
    }

    /// Returns the process name of a node's guard. `pgbaton-agent` runs as the guard, which starts the agent.
    public static String guardOf(NodePlan node) {
        return GUARD + node.label();
    }

    public static String brokerName(int number) {
        return "kafka-" + number;
    }

    /// Returns the process that was last started under `name`, if it is still running.
    public Optional<ProcessId> process(String name) {
        return state.read()
                .flatMap(read -> Optional.ofNullable(read.processes().get(name)))
                .filter(ProcessId::isAlive);
    }

    /// Starts `program` and records its process under `name`.
    public ProcessId start(String name, DaemonCommand program) {
        ProcessId process = program.start(userOn(name));
        state.recordProcess(name, process);
        return process;
    }

    /// Recursively changes the owner of `path` to the servers' OS user.
    public void own(Path path) {
        user.own(path);
    }

    /// Copies all log files to `target` for diagnosis.
    public void copyLogs(Path target) {

        folder.copyLogs(target);
    }

    public Host host(NodePlan node) {
        return new Host(this, node);
    }

    LaunchOptions options() {
        return options;
    }

    private OsUser userOn(String component) {
        OsUser onHost = user.withCommandPrefix(options.commandPrefixes().apply(component));
        return plan.isOnNetwork() && options.agentSettings().contains("pgbaton-vip")
                ? onHost.withNetworkAdmin()
                : onHost;
    }

    StateFile state() {
        return state;
    }

    OsUser user() {
        return user;
    }
}
