package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.session.GlobalOptions;
import java.util.List;
import org.junit.jupiter.api.Test;

class HelpTest {

    private final String help = Run.of("--help").out();

    @Test
    void firstScreenHasEightValidCommandsForDailyWork() {
        List<String> commands = help.lines()
                .limit(24)
                .filter(line -> line.startsWith("  pgbaton "))
                .map(line -> line.strip().split(" {2,}", -1)[0].substring("pgbaton ".length()))
                .toList();

        assertThat(commands)
                .hasSize(8)
                .allSatisfy(command -> assertThat(CommandTree.full(new GlobalOptions())
                                .parseArgs(command.split(" ", -1))
                                .hasSubcommand())
                        .isTrue());
    }

    @Test
    void everyCommandIsListedOnceUnderItsTask() {
        assertThat(help)
                .containsSubsequence("Manage nodes:", "\n  standby ", "Install and migrate:", "\n  init ", "Options:");
        assertThat(CommandTree.full(new GlobalOptions()).getSubcommands().values())
                .allSatisfy(command -> assertThat(help.lines())
                        .filteredOn(line -> line.matches("  " + command.getCommandName() + "[ ,].*"))
                        .hasSize(1));
    }
}
