package io.pgbaton.cli.help;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/// Renders the `--help` text of one command as a man page with the conventional sections.
public final class ManPage {

    private static final String EXAMPLES = "Examples?:";

    private final CommandSpec command;
    private final String commandName;
    private final Roff roff = new Roff();

    private ManPage(CommandLine command) {
        this.command = command.getCommandSpec();
        this.commandName = this.command.qualifiedName(" ");
    }

    /// Returns the pages of `root` and all its subcommands by file name. `version` appears in each page's footer.
    public static Map<String, String> of(CommandLine root, String version) {
        return all(root)
                .collect(Collectors.toMap(
                        command -> command.getCommandSpec().qualifiedName("-") + ".1",
                        command -> new ManPage(command).page(version)));
    }

    private static Stream<CommandLine> all(CommandLine command) {
        return Stream.concat(
                Stream.of(command),
                command.getSubcommands().values().stream().distinct().flatMap(ManPage::all));
    }

    /// Returns the subcommands that are not hidden. A command with aliases is returned once.
    private static Stream<CommandLine> visibleSubcommands(CommandSpec command) {
        return command.subcommands().values().stream()
                .distinct()
                .filter(line -> !line.getCommandSpec().usageMessage().hidden());
    }

    private String page(String version) {
        String name = command.qualifiedName("-");
        String[] description = command.usageMessage().description();
        roff.title(name, version).section("NAME").text(name + " - " + brief(description[0]));
        synopsis();
        roff.section("DESCRIPTION");
        Arrays.stream(description).forEach(roff::paragraph);
        subcommands();
        arguments();
        options("OPTIONS", command.options().stream().filter(option -> !isGlobal(option)));
        options("GLOBAL OPTIONS", command.options().stream().filter(this::isGlobal));
        examples();
        exitStatus();
        environmentAndFiles();
        seeAlso();
        return roff.page();
    }

    /// Whether the option is declared on the root command, and therefore applies to every command.
    private boolean isGlobal(OptionSpec option) {
        return option.inherited() || command.parent() == null;
    }

    private static String brief(String sentences) {
        int end = sentences.indexOf(". ");
        String first = end < 0 ? sentences : sentences.substring(0, end);
        return (first.endsWith(".") ? first.substring(0, first.length() - 1) : first).replace("\n", " ");
    }

    private void synopsis() {
        roff.section("SYNOPSIS").bold(commandName);
        if (!command.subcommands().isEmpty()) {
            roff.text(command.parent() == null ? "OBJECT VERB [OPTION...]" : "VERB [OPTION...]");
        }
        command.positionalParameters().forEach(parameter -> roff.text("[" + parameter.paramLabel() + "]"));
        visible(command.options().stream().filter(option -> !isGlobal(option)))
                .forEach(option -> roff.text("[" + option.longestName() + value(option) + "]"));
    }

    private void subcommands() {
        if (command.subcommands().isEmpty()) {
            return;
        }
        roff.section("COMMANDS");
        visibleSubcommands(command).forEach(line -> {
            CommandSpec one = line.getCommandSpec();
            roff.item(
                    commandName + " " + String.join(", ", one.names()),
                    brief(one.usageMessage().description()[0]));
        });
    }

    private void arguments() {
        if (command.positionalParameters().isEmpty()) {
            return;
        }
        roff.section("ARGUMENTS");
        for (PositionalParamSpec parameter : command.positionalParameters()) {
            roff.item(parameter.paramLabel(), text(parameter));
        }
    }

    private void options(String heading, Stream<OptionSpec> all) {
        List<OptionSpec> options = visible(all).toList();
        if (options.isEmpty()) {
            return;
        }
        roff.section(heading);
        for (OptionSpec option : options) {
            roff.item(String.join(", ", option.names()) + value(option), text(option));
        }
    }

    private static Stream<OptionSpec> visible(Stream<OptionSpec> options) {
        return options.filter(option -> !option.hidden());
    }

    private static String value(OptionSpec option) {
        if (option.arity().max() == 0) {
            return "";
        }
        String value = option.splitRegex().isEmpty() ? "=" + option.paramLabel() : "=" + option.paramLabel() + "...";
        return option.arity().min() == 0 ? "[" + value + "]" : value;
    }

    private static String text(ArgSpec argument) {
        return String.join(" ", argument.description());
    }

    private void examples() {
        List<String> footer = Arrays.asList(command.usageMessage().footer());
        List<String> examples = footer.stream()
                .filter(line -> !line.isBlank() && !line.matches(EXAMPLES))
                .toList();
        if (!examples.isEmpty()) {
            roff.section("EXAMPLES").verbatim(examples);
        }
    }

    private void exitStatus() {
        Map<String, String> codes = command.usageMessage().exitCodeList();
        if (!codes.isEmpty()) {
            roff.section("EXIT STATUS");
            codes.forEach(roff::item);
        }
    }

    private void environmentAndFiles() {
        roff.section("ENVIRONMENT")
                .item(
                        "PGBATON_MONITOR_URL, PGBATON_FAILOVER_URL",
                        "Service URLs, used if the corresponding option is not specified")
                .item("NO_COLOR", "Disables colored output if set")
                .section("FILES")
                .item("/etc/pgbaton/agent.conf", "The configuration of the local node; see --config-file");
    }

    private void seeAlso() {
        CommandSpec parent = command.parent();
        Stream<String> parentPage = parent == null ? Stream.empty() : Stream.of(parent.qualifiedName("-"));
        CommandSpec group = parent == null || parent.parent() == null ? command : parent;
        Stream<String> related = visibleSubcommands(group)
                .map(CommandLine::getCommandSpec)
                .filter(one -> !one.equals(command))
                .map(one -> one.qualifiedName("-"));
        roff.section("SEE ALSO")
                .text(Stream.concat(parentPage, related)
                        .map(name -> name + "(1)")
                        .collect(Collectors.joining(", ")));
    }
}
