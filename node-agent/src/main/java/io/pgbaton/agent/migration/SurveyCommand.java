package io.pgbaton.agent.migration;

import io.pgbaton.agent.config.RepmgrFile;
import io.pgbaton.contracts.adopt.Survey;
import io.pgbaton.contracts.json.JsonCodec;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;

/// Implements `pgbaton-agent --survey -f repmgr.conf`, which prints a [Survey] as JSON.
public final class SurveyCommand {

    /// repmgr's ERR_DB_CONN.
    private static final int NO_CONNECTION = 6;

    private SurveyCommand() {}

    public static int run(Path file) {
        RepmgrFile conf = RepmgrFile.read(file);
        try {
            Survey survey = Surveyor.survey(conf);
            System.out.println(new String(JsonCodec.write(survey), StandardCharsets.UTF_8));
            return 0;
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
