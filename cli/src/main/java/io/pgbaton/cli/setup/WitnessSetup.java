package io.pgbaton.cli.setup;

import io.pgbaton.cli.host.HostCommand;
import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.host.LocalInstallation;
import io.pgbaton.cli.security.EnrolledNode;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.credentials.JsonFile;
import io.pgbaton.credentials.renewal.AdmissionRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The steps of `pgbaton join --witness`. Each witness has its own unit and ports, so that several can share a host.
record WitnessSetup(
        AdmissionRequest.Applicant applicant,
        String location,
        int port,
        @Nullable String serverCa) {

    private static final int FIRST_PORT = 8010;

    static String name(ClusterId cluster) {
        return "witness-" + cluster;
    }

    static JsonFile<WitnessSetup> stored(ClusterId cluster) {
        return new JsonFile<>(SetupPlan.DIRECTORY.resolve("witnesses").resolve(cluster.name()), WitnessSetup.class);
    }

    static Path conf(ClusterId cluster) {
        return HostFiles.ETC.resolve(name(cluster) + ".conf");
    }

    /// Skips the ports of stopped witnesses too.
    static int freePort() {
        List<Integer> taken = HostFiles.list(SetupPlan.DIRECTORY.resolve("witnesses")).stream()
                .flatMap(file -> new JsonFile<>(file, WitnessSetup.class).readIfValid().stream())
                .map(WitnessSetup::port)
                .toList();
        return IntStream.iterate(FIRST_PORT, port -> port + 2)
                .filter(port -> !taken.contains(port)
                        && LocalInstallation.isFreePort(port)
                        && LocalInstallation.isFreePort(port + 1))
                .findFirst()
                .orElseThrow();
    }

    void addSteps(SetupPlan plan, NodeAdmissionClient client, LocalInstallation installation) {
        String unit = "pgbaton-agent@" + name(applicant.cluster());
        plan.add(
                "files",
                "write " + conf(applicant.cluster()) + " for the ports " + port + " and " + (port + 1),
                () -> writeFiles(client));
        client.planEnrollment(plan);
        client.planCheck(plan);
        plan.add("agent", "start " + unit, () -> installation.enableWithoutRestarts(unit));
        plan.add(
                NodeSetup.LAST_STEP,
                "wait until the witness is a member of " + applicant.cluster(),
                () -> client.registration(unit).awaitReady());
    }

    private void writeFiles(NodeAdmissionClient client) {
        ClusterId cluster = applicant.cluster();
        HostCommand.of("systemd-sysusers", "--inline", "u postgres - - /var/lib/postgresql /bin/bash")
                .run();
        Path passfile = HostFiles.ETC.resolve(name(cluster) + ".pgpass");
        Map<String, String> settings =
                AgentFiles.identity(cluster, client.admission().node(), location);
        settings.put("witness", "on");
        settings.put("conninfo", "user=" + JoiningNode.ROLE + " dbname=postgres connect_timeout=2");
        settings.put("passfile", passfile.toString());
        settings.put(
                "credentials",
                EnrolledNode.defaultCredentialsDirectory(conf(cluster)).toString());
        Optional.ofNullable(serverCa).ifPresent(file -> settings.put("peer_sslrootcert", file));
        settings.putAll(AgentFiles.listeners(applicant.host(), port));
        new TreeMap<>(client.secrets().settings().agent()).forEach(settings::putIfAbsent);
        client.writeFiles(AgentFiles.format(settings), passfile);
    }
}
