package io.pgbaton.fleet.sandbox;

import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.access.ServerClient;
import io.pgbaton.fleet.access.ServerSnapshot;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.ServiceInstance;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetDirectoryOption;
import io.pgbaton.fleet.run.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "status",
        description = "Shows the running processes and the state of each server, queried directly over SQL.",
        mixinStandardHelpOptions = true)
final class StatusCommand implements Runnable {

    /// The first login of a new JVM takes more than a second on a slow machine.
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    @Mixin
    private FleetDirectoryOption choice = new FleetDirectoryOption();

    @Override
    public void run() {
        Fleet fleet = choice.fleet();
        ConsoleOutput console = ConsoleOutput.standard();
        console.table(nodes(fleet));
        console.println("");
        console.table(programs(fleet));
    }

    private static List<List<String>> nodes(Fleet fleet) {
        ServerClient servers = new ServerClient(fleet.login(), CONNECT_TIMEOUT);
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("NODE", "SERVER", "TIMELINE", "LSN", "STANDBYS", "AGENT", "PORT"));
        for (NodePlan node : fleet.plan().nodes()) {
            Host host = fleet.host(node);
            Optional<ServerSnapshot> snapshot = servers.snapshot(node);
            rows.add(List.of(
                    node.label(),
                    snapshot.map(StatusCommand::role).orElse(host.isServerRunning() ? "not responding" : "down"),
                    snapshot.map(l -> Integer.toString(l.timeline())).orElse("-"),
                    snapshot.map(ServerSnapshot::lsn).orElse("-"),
                    snapshot.filter(ServerSnapshot::isPrimary)
                            .map(l -> Integer.toString(l.attached()))
                            .orElse("-"),
                    agent(host),
                    Integer.toString(node.postgresPort())));
        }
        return rows;
    }

    private static String agent(Host host) {
        String agent = host.isAgentRunning() ? "running" : "down";
        return host.isGuardRunning() == host.isAgentRunning()
                ? agent
                : agent + (host.isGuardRunning() ? ", guard running" : ", no guard");
    }

    private static String role(ServerSnapshot snapshot) {
        if (snapshot.isPrimary()) {
            return "* primary";
        }
        return snapshot.receiving() ? "  standby, streaming" : "  standby, not streaming";
    }

    private static List<List<String>> programs(Fleet fleet) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("COMPONENT", "STATE", "ADDRESS"));
        for (int broker = 1; broker <= fleet.plan().brokers(); broker++) {
            rows.add(program(
                    fleet, Fleet.brokerName(broker), "127.0.0.1:" + fleet.plan().brokerPort(broker)));
        }
        boolean history = fleet.historyData().processes().postmaster().isPresent();
        rows.add(List.of(
                "history",
                history ? "running" : "down",
                "127.0.0.1:" + fleet.plan().historyPort()));
        for (ServiceInstance service : fleet.plan().instances()) {
            rows.add(program(fleet, service.name(), service.url(fleet.plan())));
        }
        rows.add(program(
                fleet,
                Fleet.SINKS,
                "smtp " + fleet.plan().smtpPort() + ", http " + fleet.plan().webhookPort()));
        return rows;
    }

    private static List<String> program(Fleet fleet, String name, String address) {
        return List.of(name, fleet.process(name).map(id -> "running").orElse("down"), address);
    }
}
