package io.pgbaton.cli.adopt;

import io.pgbaton.cli.enrol.EnrolledNode;
import io.pgbaton.cli.enrol.HostEnrolment;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.JsonText;
import io.pgbaton.cli.request.RequestOptions;
import io.pgbaton.cli.session.AgentConf;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.adopt.Survey;
import io.pgbaton.credentials.CredentialsFolder;
import io.pgbaton.credentials.renewal.JoinToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Checks the node and, if nothing blocks the migration, writes its agent.conf. Running processes are not affected.
final class Preparing {

    private static final String PORT = ":8008";

    private final Session session;
    private final AdoptedNode adopted;
    private final RequestOptions options;
    private final Wishes wishes;
    private final SurveyText text;

    /// The command-line options that affect agent.conf.
    record Wishes(
            @Nullable String bus,
            @Nullable Path busConf,
            @Nullable String httpListen,
            @Nullable Path secretFile,
            @Nullable String join,
            boolean insecure,
            boolean force) {}

    /// The result for `--json`. `written` is true if `file` contains the configuration that this run generated.
    record Prepared(Survey survey, String file, boolean written, List<String> next) {}

    Preparing(Session session, AdoptedNode adopted, RequestOptions options, Wishes wishes) {
        this.session = session;
        this.adopted = adopted;
        this.options = options;
        this.wishes = wishes;
        this.text = new SurveyText(session);
    }

    ExitCode call() {
        Optional<JoinToken> join = Optional.ofNullable(wishes.join()).map(JoinToken::parse);
        Survey survey = adopted.survey();
        if (!options.isJson()) {
            text.findings(survey);
        }
        int faults = survey.mustBeMended().size();
        if (options.isDryRun()) {
            return afterLooking(survey);
        }
        if (faults > 0) {
            conclude(survey, false, List.of("Fix the problems marked \"must\" (" + faults + "), then run this command again"));
            return ExitCode.ISSUES_FOUND;
        }
        AgentConfText conf =
                new AgentConfText(place(survey, adopted.cluster(session).toString()), survey);
        requireProof(conf.place(), survey);
        boolean isNew = write(conf.text(), join);
        if (!options.isJson()) {
            text.line(adopted.agent().file() + (isNew ? " was written:" : " is up to date:"));
            text.conf(conf);
            text.dropped(survey);
        }
        List<String> next = NextSteps.afterWriting(survey, conf);
        conclude(survey, true, next);
        return ExitCode.SUCCESS;
    }

    private ExitCode afterLooking(Survey survey) {
        if (options.isJson()) {
            conclude(survey, false, List.of());
        } else {
            text.line(adopted.agent().file() + " would contain:");
            String cluster = session.namedCluster().map(Object::toString).orElse(known("cluster", "NAME"));
            text.conf(new AgentConfText(place(survey, cluster), survey));
            text.dropped(survey);
            text.line("dry run: nothing was changed");
        }
        return survey.mustBeMended().isEmpty() ? ExitCode.SUCCESS : ExitCode.ISSUES_FOUND;
    }

    private void conclude(Survey survey, boolean written, List<String> next) {
        if (options.isJson()) {
            Prepared all = new Prepared(survey, adopted.agent().file().toString(), written, next);
            session.screen().out().println(JsonText.of(all));
        } else {
            text.steps(next);
        }
    }

    private AgentConfText.Place place(Survey survey, String cluster) {
        String bus = wishes.bus() == null ? known("bus", options.isDryRun() ? "HOST:PORT" : "") : wishes.bus();
        if (bus.isEmpty()) {
            throw CommandFailed.badConfig("the Kafka bootstrap servers are required: specify --bus HOST:PORT[,HOST:PORT]");
        }
        String listen = Optional.ofNullable(wishes.httpListen())
                .or(() -> adopted.agent().get("http_listen"))
                .orElse(survey.self().map(Survey.Registered::host).orElse("127.0.0.1") + PORT);
        String busConf = Optional.ofNullable(wishes.busConf())
                .map(file -> file.toAbsolutePath().toString())
                .orElse(known("include", ""));
        AgentConfText.Kafka kafka = new AgentConfText.Kafka(bus, busConf);
        AgentProof proof = AgentProof.of(adopted.agent(), wishes.join() != null, wishes.insecure(), secret());
        return new AgentConfText.Place(adopted.repmgr().file(), cluster, kafka, listen, proof);
    }

    /// An agent that other hosts can reach refuses to start without credentials.
    private static void requireProof(AgentConfText.Place place, Survey survey) {
        AgentProof proof = place.proof();
        if (proof.credentials().isEmpty() && !proof.insecure() && !place.isLoopback()) {
            throw CommandFailed.badConfig("other hosts can reach this agent at " + place.httpListen()
                    + ", but it has no credentials: run `pgbaton security join " + place.cluster()
                    + " " + survey.node() + "` on the CA host and pass the token with --join TOKEN. With --insecure instead, anyone on the"
                    + " network can stop, reconfigure and read this server");
        }
    }

    private String known(String name, String otherwise) {
        return adopted.agent().get(name).orElse(otherwise);
    }

    private String secret() {
        Path file = wishes.secretFile();
        if (file == null) {
            return known("cluster_secret", "");
        }
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw CommandFailed.badConfig("cannot read --secret-file " + file);
        }
    }

    /// Returns false if the file already has this content.
    private boolean write(String wanted, Optional<JoinToken> join) {
        ConfLines there = adopted.agent();
        boolean isNew = !wanted.lines().toList().equals(there.lines());
        if (isNew && Files.exists(there.file()) && !wishes.force()) {
            throw CommandFailed.badConfig(there.file() + " already exists with different content: use --force to overwrite it,"
                    + " or --output FILE to write another file");
        }
        join.ifPresent(token -> enrol(
                token,
                new EnrolledNode(AgentConf.parse(there.file(), wanted.lines().toList()))));
        if (isNew) {
            new AgentConfFile(there.file()).write(wanted, adopted.dataDirectory(), adopted.program()::check);
        }
        return isNew;
    }

    /// Runs before agent.conf is written, because validating that file requires the credentials.
    private static void enrol(JoinToken token, EnrolledNode node) {
        new HostEnrolment(token, Optional.of(node), new CredentialsFolder(node.credentials())).run(node.hosts());
    }
}
