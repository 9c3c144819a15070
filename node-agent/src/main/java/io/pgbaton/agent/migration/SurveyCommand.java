package io.pgbaton.agent.migration;

import io.pgbaton.agent.config.AgentFile;
import io.pgbaton.agent.config.RepmgrFile;
import io.pgbaton.contracts.json.JsonCodec;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

/// Implements `pgbaton-agent --survey -f repmgr.conf`, which prints a [Survey] as JSON.
public final class SurveyCommand {

    /// repmgr's ERR_DB_CONN.
    private static final int NO_CONNECTION = 6;

    private SurveyCommand() {}

    /// With `--patroni`, the file is Patroni's, and with `--adopted`, it is the agent.conf made from that.
    /// `--patroni-login` prints the data directory and then the lines of the password file.
    public static int run(Path file, List<String> options) {
        if (options.contains("--patroni-login")) {
            return print(new PatroniSurveyor(file).login().getBytes(StandardCharsets.UTF_8));
        }
        if (options.contains("--patroni")) {
            return print(JsonCodec.write(new PatroniSurveyor(file).survey()));
        }
        return options.contains("--adopted")
                ? print(JsonCodec.write(
                        PatroniServers.beforeRegistration(AgentFile.load(file).config())))
                : surveyRepmgr(file);
    }

    private static int print(byte[] output) {
        System.out.writeBytes(output);
        System.out.println();
        return 0;
    }

    private static int surveyRepmgr(Path file) {
        RepmgrFile conf = RepmgrFile.read(file);
        try {
            return print(JsonCodec.write(Surveyor.survey(conf)));
        } catch (SQLException e) {
            System.err.println("pgbaton-agent: Failed to query "
                    + conf.conninfo().host() + " port "
                    + conf.conninfo().port()
                    + ": " + Surveyor.oneLine(e) + ". Check that the server in " + file + " is running and that user "
                    + conf.conninfo().user() + " can connect.");
            return NO_CONNECTION;
        }
    }
}
