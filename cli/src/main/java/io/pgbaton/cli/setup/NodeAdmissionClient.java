package io.pgbaton.cli.setup;

import io.pgbaton.cli.client.FailoverClient;
import io.pgbaton.cli.host.CliDefaults;
import io.pgbaton.cli.host.HostCommand;
import io.pgbaton.cli.host.HostFiles;
import io.pgbaton.cli.host.LocalInstallation;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.security.EnrolledNode;
import io.pgbaton.cli.security.HostEnrollment;
import io.pgbaton.cli.session.AgentConf;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.renewal.AdmissionRequest;
import io.pgbaton.credentials.renewal.JoinToken;
import io.pgbaton.credentials.renewal.NodeAdmission;
import io.pgbaton.credentials.renewal.NodeEnrollment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// A joining node's place in its cluster, and the steps that servers and witnesses have in common.
public final class NodeAdmissionClient {

    public interface Call<T> {
        T send() throws NodeEnrollment.Failure;
    }

    private final Session session;
    private final NodeEnrollment enrollment;
    private final AdmissionRequest.Applicant applicant;
    private final Path conf;
    private final CredentialsDirectory credentials;
    private NodeAdmission admission;

    /// Asks the control host which role this node would get.
    NodeAdmissionClient(Session session, JoinToken token, AdmissionRequest.Applicant applicant, Path conf) {
        this.session = session;
        this.enrollment = new NodeEnrollment(token);
        this.applicant = applicant;
        this.conf = conf;
        this.credentials = new CredentialsDirectory(EnrolledNode.defaultCredentialsDirectory(conf));
        this.admission = admit(true);
    }

    public static <T> T request(Call<T> call) {
        try {
            return call.send();
        } catch (NodeEnrollment.Failure e) {
            throw new CommandFailed(
                    e.isUnreachable() ? ExitCode.CONNECTION : ExitCode.BAD_CONFIG,
                    PrintableText.of(String.valueOf(e.getMessage())));
        }
    }

    private NodeAdmission admit(boolean dryRun) {
        return request(() -> enrollment.admit(applicant, dryRun));
    }

    /// Takes a place in the cluster. Returns false if the role differs from the planned one, because another host
    /// joined at the same time.
    boolean takePlace() {
        boolean planned = admission.first();
        admission = admit(false);
        return admission.first() == planned;
    }

    NodeAdmission admission() {
        return admission;
    }

    NodeAdmission.NodeSecrets secrets() {
        return Objects.requireNonNull(admission.secrets());
    }

    void writeFiles(String agentConf, Path passfile) {
        HostCommand.of(
                        "install",
                        "-d",
                        "-m",
                        "700",
                        "-o",
                        ServerLayout.USER,
                        "-g",
                        ServerLayout.USER,
                        "/var/lib/pgbaton",
                        credentials.path())
                .run();
        HostFiles.write(
                conf,
                "# All settings: " + LocalInstallation.of(session.environment()).home() + "/conf/agent.conf\n"
                        + agentConf,
                "root:" + ServerLayout.USER,
                "640");
        HostFiles.write(
                passfile, AgentFiles.passfile(JoiningNode.ROLE, secrets().password()), ServerLayout.USER + ":", "600");
        if (!Files.exists(CliDefaults.FILE)) {
            CliDefaults.write(secrets().settings().cli(), credentials.path());
        }
    }

    void planEnrollment(SetupPlan plan) {
        plan.add(
                "enroll",
                "obtain a certificate for " + String.join(", ", applicant.names()),
                () -> new HostEnrollment(
                                JoinToken.parse(secrets().joinToken()),
                                Optional.of(new EnrolledNode(AgentConf.read(conf))),
                                credentials)
                        .run(applicant.names()));
    }

    void planCheck(SetupPlan plan) {
        plan.add(
                "check",
                "check the agent's configuration and its access to Kafka",
                () -> LocalInstallation.of(session.environment())
                        .program("pgbaton-agent")
                        .with("--check-config", "-f", conf)
                        .as(ServerLayout.USER)
                        .run());
    }

    FailoverClient failover() {
        Map<String, String> variables = new HashMap<>(secrets().settings().cli());
        variables.put(CliDefaults.CREDENTIALS, credentials.path().toString());
        variables.put("PGBATON_TOKEN", secrets().accessToken());
        return session.with(variables).failover();
    }

    NodeRegistration registration(String unit) {
        return new NodeRegistration(session, failover(), applicant.cluster(), admission.node(), unit);
    }
}
