package io.pgbaton.cli;

import io.pgbaton.cli.session.GlobalOptions;
import io.pgbaton.cli.session.Verb;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// Builds the tree of commands. Each command is an object (`cluster`) followed by a verb (`show`).
final class CommandTree {

    private final Predicate<String> wanted;
    private final CommandLine root;

    private CommandTree(GlobalOptions options, Predicate<String> wanted) {
        this.wanted = wanted;
        this.root = new CommandLine(options);
    }

    /// Returns the complete tree with help text, for `--help`, shell completion and usage errors.
    static CommandLine full(GlobalOptions options) {
        return Help.decorate(new CommandTree(options, name -> true).objects());
    }

    /// Returns only the objects and verbs that occur in `words`, without help text. Building the options of every
    /// verb would dominate startup time.
    static CommandLine matching(Set<String> words, GlobalOptions options) {
        return new CommandTree(options, words::contains).objects();
    }

    /// A verb. `aliases` must match the aliases that its command class declares.
    record Entry(String name, Supplier<Verb> factory, List<String> aliases, boolean hidden) {

        Entry(String name, Supplier<Verb> factory, String... aliases) {
            this(name, factory, List.of(aliases), false);
        }

        /// Creates a hidden entry for another object's verb that repmgr also accepts here.
        static Entry alias(String name, Supplier<Verb> factory) {
            return new Entry(name, factory, List.of(), true);
        }

        boolean matches(Predicate<String> wanted) {
            return wanted.test(name) || aliases.stream().anyMatch(wanted);
        }
    }

    private CommandLine objects() {
        CommandCatalog.addTo(this);
        // repmgr accepts log levels in any letter case.
        return root.setCaseInsensitiveEnumValuesAllowed(true);
    }

    void command(String name, Supplier<Verb> factory) {
        if (wanted.test(name)) {
            root.addSubcommand(name, new CommandLine(factory.get()));
        }
    }

    private static String visibleNames(Entry... verbs) {
        return Arrays.stream(verbs)
                .filter(verb -> !verb.hidden())
                .map(Entry::name)
                .collect(Collectors.joining(", "));
    }

    void object(String name, String description, Entry... verbs) {
        object(List.of(name), description, verbs);
    }

    void object(List<String> names, String description, Entry... verbs) {
        if (names.stream().noneMatch(wanted)) {
            return;
        }
        CommandLine object = new CommandLine(CommandSpec.create());
        object.getCommandSpec().usageMessage().description(description + ": " + visibleNames(verbs));
        // Add the object to the root first: a subcommand inherits options only from the parents it already has.
        root.addSubcommand(
                names.getFirst(), object, names.subList(1, names.size()).toArray(String[]::new));
        for (Entry verb : verbs) {
            if (verb.matches(wanted)) {
                CommandLine line = new CommandLine(verb.factory().get());
                line.getCommandSpec().usageMessage().hidden(verb.hidden());
                object.addSubcommand(verb.name(), line);
            }
        }
    }
}
