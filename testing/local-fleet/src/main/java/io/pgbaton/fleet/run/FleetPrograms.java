package io.pgbaton.fleet.run;

import io.pgbaton.fleet.kafka.BrokerLaunch;
import io.pgbaton.fleet.kafka.BrokerSettings;
import io.pgbaton.fleet.kafka.KafkaTls;
import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.plan.ServiceInstance;
import io.pgbaton.fleet.plan.ServiceKind;
import io.pgbaton.fleet.process.DaemonCommand;
import io.pgbaton.fleet.sink.SinkMain;
import io.pgbaton.kafka.broker.EmbeddedBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// The command line, environment and log file of each process of a fleet.
public record FleetPrograms(Installation installation, FleetDirectory folder, FleetPlan plan, Secrets secrets) {

    /// Uses only the C1 compiler, because a fleet starts a dozen JVMs on one machine at once.
    private static final String SERVICE_OPTIONS = "-XX:TieredStopAtLevel=1";

    public DaemonCommand broker(int number) {
        List<BrokerSettings.Address> all = IntStream.rangeClosed(1, plan.brokers())
                .mapToObj(id -> new BrokerSettings.Address(
                        id, plan.addresses().broker(id), plan.brokerPort(id), plan.controllerPort(id)))
                .toList();
        Path home = folder.broker(number);
        Map<String, String> overrides = new HashMap<>(
                plan.secured() ? KafkaTls.in(folder.serverCredentials(home)).broker() : Map.of());
        if (Files.exists(folder.controlHostsMarker())) {
            overrides.putAll(EmbeddedBroker.DEFAULTS);
        }
        BrokerSettings settings = new BrokerSettings(home, all.get(number - 1), all, overrides);
        List<String> command =
                new BrokerLaunch(settings).prepare(installation.fleetJars(), BrokerLaunch.Lifetime.ON_ITS_OWN);
        return new DaemonCommand(command, Map.of(), brokerLog(number));
    }

    public Path brokerLog(int number) {
        return folder.broker(number).resolve("broker.log");
    }

    public DaemonCommand sinks() {
        List<String> command = List.of(
                installation.javaHome().resolve("bin").resolve("java").toString(),
                "-Xmx32m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-cp",
                installation.fleetJars(),
                SinkMain.class.getName(),
                folder.inbox().toString(),
                Integer.toString(plan.smtpPort()),
                Integer.toString(plan.webhookPort()));
        return new DaemonCommand(command, Map.of(SinkMain.SECRET, secrets.webhook()), sinksLog());
    }

    public Path sinksLog() {
        return folder.sinks().resolve("sinks.log");
    }

    public DaemonCommand service(ServiceInstance instance) {
        ServiceKind service = instance.service();
        Map<String, String> environment = new HashMap<>(common());
        environment.put("PGBATON_JAVA_OPTS", SERVICE_OPTIONS);
        if (service != ServiceKind.FAILOVER) {
            environment.put("QUARKUS_DATASOURCE_PASSWORD", secrets.superuser());
        }
        if (service == ServiceKind.NOTIFIER) {
            environment.put(SinkMain.SECRET, secrets.webhook());
        }
        List<String> command = List.of(
                installation.program("pgbaton-" + service.program()),
                "-f",
                folder.configuration(instance).toString());
        return new DaemonCommand(command, environment, folder.log(instance));
    }

    public DaemonCommand agent(NodePlan node) {
        Path own = folder.installedOn(node);
        List<String> command = List.of(
                (Files.isSymbolicLink(own) ? installation.withDistribution(own) : installation)
                        .program("pgbaton-agent"),
                "-f",
                folder.agentConf(node).toString());
        return new DaemonCommand(command, common(), folder.agentLog(node));
    }

    private Map<String, String> common() {
        return Map.of("JAVA_HOME", installation.javaHome().toString());
    }
}
