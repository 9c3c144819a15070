package io.pgbaton.cli;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Verb;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/// Gives the `--help` output of every command the same layout, and adds exit codes and examples.
final class Help {

    private static final List<ExitCode> COMMON =
            List.of(ExitCode.SUCCESS, ExitCode.BAD_CONFIG, ExitCode.CONNECTION, ExitCode.INTERNAL);

    private static final String DAILY_WORK = """

            Daily work:
              pgbaton fleet show --sick                         List the unhealthy clusters
              pgbaton cluster show orders                       Show the nodes and issues of one cluster
              pgbaton doctor                                    Find a problem and its fix
              pgbaton cluster explain orders                    Explain the latest failover decision
              pgbaton standby switchover --cluster orders       Move the primary to the best standby
              pgbaton cluster config set orders work_mem=64MB   Change a PostgreSQL parameter
              pgbaton cluster restart orders --pending          Restart the servers that need it
              pgbaton service pause orders --for 2h             Pause automatic failover

            Add --help to any command. docs/getting-started/which-command.md compares similar commands.
            """;

    /// The top-level commands by task. All others are listed under [#OTHER_TASKS].
    private static final List<Map.Entry<String, Set<String>>> TASKS = List.of(
            Map.entry("Inspect and operate clusters", Set.of("cluster", "fleet", "operation", "service", "site")),
            Map.entry("Manage nodes", Set.of("node", "standby", "primary", "witness", "daemon")),
            Map.entry("Diagnose and notify", Set.of("doctor", "support-bundle", "notify")),
            Map.entry("Control access", Set.of("security", "token", "audit")));

    private static final String OTHER_TASKS = "Install and migrate";

    private Help() {}

    static CommandLine decorate(CommandLine root) {
        layOut(root.getCommandSpec());
        groupByTask(root.getCommandSpec().usageMessage());
        listExitCodes(root.getCommandSpec(), Set.of(ExitCode.values()));
        root.getSubcommands().values().forEach(Help::decorateObject);
        return root;
    }

    /// Puts the commands before the options, so that the daily work is on the first screen.
    private static void groupByTask(UsageMessageSpec usage) {
        usage.footer(DAILY_WORK.lines().toArray(String[]::new));
        usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, Help::commandsByTask);
        List<String> first = List.of(UsageMessageSpec.SECTION_KEY_FOOTER, UsageMessageSpec.SECTION_KEY_COMMAND_LIST);
        List<String> sections = new ArrayList<>(usage.sectionKeys());
        sections.remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        sections.removeAll(first);
        sections.addAll(sections.indexOf(UsageMessageSpec.SECTION_KEY_DESCRIPTION) + 1, first);
        usage.sectionKeys(sections);
    }

    private static String commandsByTask(CommandLine.Help help) {
        Map<String, Map<String, CommandLine.Help>> groups = new LinkedHashMap<>();
        TASKS.forEach(task -> groups.put(task.getKey(), new LinkedHashMap<>()));
        help.subcommands()
                .forEach((names, command) -> groups.computeIfAbsent(
                                taskOf(command.commandSpec().name()), _ -> new LinkedHashMap<>())
                        .put(names, command));
        StringBuilder text = new StringBuilder();
        groups.forEach(
                (task, commands) -> text.append('\n').append(task).append(":\n").append(help.commandList(commands)));
        return text.toString();
    }

    private static String taskOf(String command) {
        return TASKS.stream()
                .filter(task -> task.getValue().contains(command))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(OTHER_TASKS);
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
