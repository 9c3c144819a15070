package io.pgbaton.cli.setup;

import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.session.AgentConf;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeName;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.renewal.AdmissionRequest;
import io.pgbaton.credentials.renewal.NodeAdmission;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The choices of `pgbaton join`, which are stored for a repeated run.
record JoiningNode(AdmissionRequest.Applicant applicant, ServerLayout server, String location, boolean serverIsNew) {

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
        boolean ipv6 = host.contains(":");
        String name = cluster() + "-" + admission.node();
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("cluster", cluster().name());
        settings.put("node_id", admission.node().toString());
        settings.put("node_name", NodeName.isUsable(name) ? name : "node-" + admission.node());
        settings.put("location", location);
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
                        + (admission.first() ? "" : " -h '*'") + "\"");
        settings.put("passfile", PASSFILE.toString());
        settings.put("credentials", CREDENTIALS.path().toString());
        settings.put("http_listen", (ipv6 ? "[::]:" : "0.0.0.0:") + HTTP_PORT);
        settings.put("advertised_url", "https://" + (ipv6 ? "[" + host + "]" : host) + ":" + HTTP_PORT);
        new TreeMap<>(fleetSettings).forEach(settings::putIfAbsent);
        return settings.entrySet().stream()
                .map(setting -> setting.getKey() + " = " + AgentConf.quoted(setting.getValue()) + "\n")
                .collect(Collectors.joining());
    }
}
