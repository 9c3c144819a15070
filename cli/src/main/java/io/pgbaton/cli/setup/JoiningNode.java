package io.pgbaton.cli.setup;

import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.JsonFile;
import io.pgbaton.credentials.renewal.AdmissionRequest;
import io.pgbaton.credentials.renewal.NodeAdmission;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The choices of `pgbaton join`, which are stored for a repeated run.
///
/// @param serverCa the file with the CA of the servers' own certificates, or null if they use the fleet's
record JoiningNode(
        AdmissionRequest.Applicant applicant,
        ServerLayout server,
        String location,
        boolean serverIsNew,
        @Nullable String serverCa) {

    static final JsonFile<JoiningNode> STORED =
            new JsonFile<>(SetupPlan.DIRECTORY.resolve("join.json"), JoiningNode.class);

    static final String ROLE = "pgbaton";
    static final int HTTP_PORT = 8008;
    static final Path AGENT_CONF = HostFiles.ETC.resolve("agent.conf");
    static final Path PASSFILE = HostFiles.ETC.resolve("pgpass");
    static final CredentialsDirectory CREDENTIALS = new CredentialsDirectory(HostFiles.ETC.resolve("credentials"));

    ClusterId cluster() {
        return applicant.cluster();
    }

    String agentConf(NodeAdmission admission, Map<String, String> fleetSettings) {
        String host = applicant.host();
        Map<String, String> settings = AgentFiles.identity(cluster(), admission.node(), location);
        settings.put(
                "conninfo",
                "host=" + host + " port=" + server.port() + " user=" + ROLE + " dbname=postgres connect_timeout=2");
        settings.put("data_directory", server.dataDirectory());
        settings.put("pg_bindir", server.postgres().bindir());
        // A standby must not inherit an address of the primary's host.
        settings.put(
                "pg_ctl_options",
                "-o \"-p " + server.port()
                        + (server.debianName() == null ? "" : " -c config_file=" + server.configFile())
                        + (admission.first() ? "" : " -h '*'") + "\""
                        + server.debianLog().map(file -> " -l " + file).orElse(""));
        settings.put("passfile", PASSFILE.toString());
        settings.put("credentials", CREDENTIALS.path().toString());
        Optional.ofNullable(serverCa).ifPresent(file -> settings.put("peer_sslrootcert", file));
        settings.putAll(AgentFiles.listeners(host, HTTP_PORT));
        new TreeMap<>(fleetSettings).forEach(settings::putIfAbsent);
        return AgentFiles.format(settings);
    }
}
