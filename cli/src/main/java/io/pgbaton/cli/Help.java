package io.pgbaton.cli;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Verb;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// Gives the `--help` output of every command the same layout, and adds exit codes and examples.
final class Help {

    private static final List<ExitCode> COMMON =
            List.of(ExitCode.SUCCESS, ExitCode.BAD_CONFIG, ExitCode.CONNECTION, ExitCode.INTERNAL);

    private Help() {}

    static CommandLine decorate(CommandLine root) {
        layOut(root.getCommandSpec());
        root.getCommandSpec()
                .usageMessage()
                .footer(
                        "",
                        "Examples:",
                        "  pgbaton cluster show                              Show all clusters",
                        "  pgbaton cluster show orders                       Show the nodes and issues of one cluster",
                        "  pgbaton cluster event --cluster orders            Show recent events",
                        "  pgbaton standby switchover --cluster orders       Switch over to the best standby",
                        "  pgbaton standby switchover --help                 Show help for one command");
        listExitCodes(root.getCommandSpec(), Set.of(ExitCode.values()));
        root.getSubcommands().values().forEach(Help::decorateObject);
        return root;
    }

    private static void decorateObject(CommandLine object) {
        layOut(object.getCommandSpec());
        if (object.getCommand() instanceof Verb verb) {
            listExitCodes(object, verb);
        }
        for (CommandLine line : object.getSubcommands().values()) {
            layOut(line.getCommandSpec());
            if (line.getCommand() instanceof Verb verb) {
                listExitCodes(line, verb);
            }
        }
    }

    private static void listExitCodes(CommandLine line, Verb verb) {
        Set<ExitCode> codes = new LinkedHashSet<>(COMMON);
        codes.addAll(verb.exitCodes());
        listExitCodes(line.getCommandSpec(), codes);
    }

    private static void layOut(CommandSpec command) {
        command.usageMessage()
                .width(100)
                .sortOptions(false)
                .abbreviateSynopsis(true)
                .optionListHeading("%nOptions:%n")
                .parameterListHeading("%n")
                .commandListHeading("%nCommands:%n");
    }

    private static void listExitCodes(CommandSpec command, Set<ExitCode> codes) {
        Map<String, String> list = new LinkedHashMap<>();
        codes.stream()
                .sorted()
                .forEach(code -> list.merge(
                        String.valueOf(code.code()), code.description(), (first, second) -> first + "; " + second));
        command.usageMessage().exitCodeListHeading("%nExit status:%n").exitCodeList(list);
    }
}
