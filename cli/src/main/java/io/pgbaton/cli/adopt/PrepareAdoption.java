package io.pgbaton.cli.adopt;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.request.RequestOptions;
import io.pgbaton.cli.security.EnrolledNode;
import io.pgbaton.cli.security.HostEnrollment;
import io.pgbaton.cli.session.AgentConf;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.adopt.Survey;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.PrivateFile;
import io.pgbaton.credentials.renewal.JoinToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Checks the node and, if nothing blocks the migration, writes its agent.conf. Running processes are not affected.
final class PrepareAdoption {

    private static final String PORT = ":8008";

    private final Session session;
    private final AdoptedNode adopted;
    private final RequestOptions options;
    private final Arguments arguments;
    private final SurveyText text;

    /// The command-line options that affect agent.conf.
    record Arguments(
            @Nullable String bus,
            @Nullable Path busConf,
            @Nullable String httpListen,
            @Nullable Path secretFile,
            @Nullable String join,
            boolean insecure,
            boolean force) {}

    /// The result for `--json`. `written` is true if `file` contains the configuration that this run generated.
    record Prepared(Survey survey, String file, boolean written, List<String> next) {}

    PrepareAdoption(Session session, AdoptedNode adopted, RequestOptions options, Arguments arguments) {
        this.session = session;
        this.adopted = adopted;
        this.options = options;
        this.arguments = arguments;
        this.text = new SurveyText(session);
    }

    ExitCode call() {
        Optional<JoinToken> join = Optional.ofNullable(arguments.join()).map(JoinToken::parse);
        Survey survey = adopted.survey();
        if (!options.isJson()) {
            text.findings(survey);
        }
        int blockers = survey.mustBeMended().size();
        if (options.isDryRun()) {
            return reportDryRun(survey);
        }
        if (blockers > 0) {
            printResult(
                    survey,
                    false,
                    List.of("Fix the problems marked \"must\" (" + blockers + "), then run this command again"));
            return ExitCode.ISSUES_FOUND;
        }
        AgentConfText conf = new AgentConfText(
                place(
                        survey,
                        adopted.cluster(session, Optional.ofNullable(survey.patroni()))
                                .toString()),
                survey);
        requireCredentials(conf.deployment(), survey);
        boolean isNew = write(conf.text(), join);
        if (!options.isJson()) {
            text.line(adopted.agent().file() + (isNew ? " was written:" : " is up to date:"));
            text.conf(conf);
            text.dropped(survey);
        }
        List<String> next = adopted.patroni() ? NextSteps.fromPatroni(adopted) : NextSteps.afterWriting(survey, conf);
        printResult(survey, true, next);
        return ExitCode.SUCCESS;
    }

    private ExitCode reportDryRun(Survey survey) {
        if (options.isJson()) {
            printResult(survey, false, List.of());
        } else {
            text.line(adopted.agent().file() + " would contain:");
            String cluster = adopted.knownCluster(session, Optional.ofNullable(survey.patroni()))
                    .map(Object::toString)
                    .orElse("NAME");
            text.conf(new AgentConfText(place(survey, cluster), survey));
            text.dropped(survey);
            text.line("dry run: nothing was changed");
        }
        return survey.mustBeMended().isEmpty() ? ExitCode.SUCCESS : ExitCode.ISSUES_FOUND;
    }

    private void printResult(Survey survey, boolean written, List<String> next) {
        if (options.isJson()) {
            Prepared all = new Prepared(survey, adopted.agent().file().toString(), written, next);
            session.printJson(all);
        } else {
            text.steps(next);
        }
    }

    private AgentConfText.Deployment place(Survey survey, String cluster) {
        String bus = arguments.bus() == null
                ? existingSetting("bus", options.isDryRun() ? "HOST:PORT" : "")
                : arguments.bus();
        if (bus.isEmpty()) {
            throw CommandFailed.badConfig(
                    "the Kafka bootstrap servers are required: specify --bus HOST:PORT[,HOST:PORT]");
        }
        String listen = Optional.ofNullable(arguments.httpListen())
                .or(() -> adopted.agent().get("http_listen"))
                .or(() -> Optional.ofNullable(survey.patroni()).map(Survey.Patroni::httpListen))
                .orElse(survey.self().map(Survey.Registered::host).orElse("127.0.0.1") + PORT);
        String busConf = Optional.ofNullable(arguments.busConf())
                .map(file -> file.toAbsolutePath().toString())
                .orElse(existingSetting("include", ""));
        AgentConfText.Kafka kafka = new AgentConfText.Kafka(bus, busConf);
        AgentSecurity security =
                AgentSecurity.of(adopted.agent(), arguments.join() != null, arguments.insecure(), secret());
        return new AgentConfText.Deployment(
                adopted.source(),
                cluster,
                kafka,
                listen,
                security,
                Optional.of(adopted.passfile()).filter(_ -> adopted.patroni()));
    }

    /// An agent that other hosts can reach refuses to start without credentials.
    private static void requireCredentials(AgentConfText.Deployment place, Survey survey) {
        AgentSecurity security = place.security();
        if (security.credentials().isEmpty() && !security.insecure() && !place.isLoopback()) {
            throw CommandFailed.badConfig("other hosts can reach this agent at " + place.httpListen()
                    + ", but it has no credentials: run `pgbaton security join " + place.cluster()
                    + " " + survey.node()
                    + "` on the CA host and pass the token with --join TOKEN. With --insecure instead, anyone on the"
                    + " network can stop, reconfigure and read this server");
        }
    }

    private String existingSetting(String name, String otherwise) {
        return adopted.agent().get(name).orElse(otherwise);
    }

    private String secret() {
        Path file = arguments.secretFile();
        if (file == null) {
            return existingSetting("cluster_secret", "");
        }
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw CommandFailed.badConfig("cannot read --secret-file " + file);
        }
    }

    /// Returns false if the file already has this content.
    private boolean write(String content, Optional<JoinToken> join) {
        ConfLines existing = adopted.agent();
        boolean isNew = !content.lines().toList().equals(existing.lines());
        if (isNew && Files.exists(existing.file()) && !arguments.force()) {
            throw CommandFailed.badConfig(
                    existing.file() + " already exists with different content: use --force to overwrite it,"
                            + " or --output FILE to write another file");
        }
        join.ifPresent(token -> enrol(
                token,
                new EnrolledNode(
                        AgentConf.parse(existing.file(), content.lines().toList()))));
        String data = adopted.dataDirectory();
        if (isNew) {
            new AgentConfFile(existing.file()).write(content, data, adopted.program()::check);
        }
        if (adopted.patroni()) {
            writePassfile(data);
        }
        return isNew;
    }

    private void writePassfile(String data) {
        String lines = adopted.program().patroniLogin(adopted.source(), data).stream()
                .skip(1)
                .collect(Collectors.joining("\n", "", "\n"));
        try {
            PrivateFile.write(adopted.passfile(), lines);
            PrivateFile.copyOwner(Path.of(data), adopted.passfile());
        } catch (IOException e) {
            throw CommandFailed.badConfig(
                    "cannot write " + adopted.passfile() + " (" + e + "): run this command again as root");
        }
    }

    /// Runs before agent.conf is written, because validating that file requires the credentials.
    private static void enrol(JoinToken token, EnrolledNode node) {
        new HostEnrollment(token, Optional.of(node), new CredentialsDirectory(node.credentials())).run(node.hosts());
    }
}
