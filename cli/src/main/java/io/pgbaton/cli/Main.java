package io.pgbaton.cli;

import io.pgbaton.cli.host.CliDefaults;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Terminal;
import io.pgbaton.cli.output.Times;
import io.pgbaton.cli.session.GlobalOptions;
import io.pgbaton.cli.session.ProcessEnvironment;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.cli.session.Version;
import io.pgbaton.credentials.CredentialsException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/// Entry point of `pgbaton`. Parses and runs a command, and reports a failure as an exit code and one line on
/// stderr.
public final class Main {

    private final ProcessEnvironment process;

    Main(ProcessEnvironment process) {
        this.process = process;
    }

    static ProcessEnvironment.Screen standardScreen() {
        Terminal terminal = Terminal.of(System.getProperty("pgbaton.columns", ""), System.getenv());
        return new ProcessEnvironment.Screen(
                new PrintWriter(System.out, false, StandardCharsets.UTF_8),
                new PrintWriter(System.err, true, StandardCharsets.UTF_8),
                terminal,
                new Times(ZoneId.systemDefault()));
    }

    public static void main(String[] arguments) {
        ProcessEnvironment.Screen screen = standardScreen();
        ExitCode exitCode = new Main(new ProcessEnvironment(
                        CliDefaults.apply(CliDefaults.FILE, System.getenv()), Path.of(""), screen))
                .run(arguments);
        screen.out().flush();
        screen.err().flush();
        System.exit(exitCode.code());
    }

    ExitCode run(String... arguments) {
        GlobalOptions options = new GlobalOptions();
        Session session = new Session(options, process);
        try {
            return execute(parse(options, RepmgrCompatibility.hostOrHelp(arguments)), options, session);
        } catch (ParameterException e) {
            String help = e.getCommandLine().getCommandSpec().qualifiedName() + " --help";
            return fail(ExitCode.BAD_CONFIG, usageError(e) + " (see " + help + ")");
        } catch (CommandFailed e) {
            return fail(e.exitCode(), e.line());
        } catch (CredentialsException e) {
            return fail(ExitCode.BAD_CONFIG, String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            // An incomplete record from another version, or a bug. Still report it on one line.
            session.detail(stackOf(e));
            return fail(ExitCode.INTERNAL, "internal error (use --verbose for a stack trace): " + e);
        }
    }

    /// Parses with a minimal command tree, and falls back to the full tree only for help and usage errors.
    private ParseResult parse(GlobalOptions options, String... arguments) {
        try {
            Set<String> words = new HashSet<>(Arrays.asList(arguments));
            ParseResult parsed = last(CommandTree.matching(words, options).parseArgs(arguments));
            if (isRunnable(parsed, options)) {
                return parsed;
            }
        } catch (ParameterException _) {
            // Reported below, where the full tree can suggest alternatives.
        }
        CommandLine fullTree = CommandTree.full(options);
        fullTree.setColorScheme(
                CommandLine.Help.defaultColorScheme(screen().terminal().colored() ? Ansi.ON : Ansi.OFF));
        try {
            return last(fullTree.parseArgs(arguments));
        } catch (ParameterException e) {
            List<String> verbFirst = RepmgrCompatibility.verbFirst(fullTree, arguments);
            if (verbFirst.equals(Arrays.asList(arguments))) {
                throw e;
            }
            return parse(options, verbFirst.toArray(String[]::new));
        }
    }

    private static ParseResult last(ParseResult parsed) {
        ParseResult last = parsed;
        while (last.hasSubcommand()) {
            last = last.subcommand();
        }
        return last;
    }

    private static boolean isRunnable(ParseResult parsed, GlobalOptions options) {
        return parsed.isVersionHelpRequested()
                || ((options.isVersionNumber() || options.isDumpConfig()) && !parsed.isUsageHelpRequested())
                || (parsed.commandSpec().userObject() instanceof Verb && !parsed.isUsageHelpRequested());
    }

    private ExitCode execute(ParseResult parsed, GlobalOptions options, Session session) {
        CommandLine command = parsed.commandSpec().commandLine();
        if (parsed.isUsageHelpRequested()) {
            command.usage(screen().out());
            return ExitCode.SUCCESS;
        }
        if (parsed.isVersionHelpRequested()) {
            screen().out().println(Version.text());
            return ExitCode.SUCCESS;
        }
        if (command.getCommand() instanceof Verb verb) {
            options.warnIfIgnored(session, verb);
            return verb.call(session);
        }
        if (options.isVersionNumber()) {
            screen().out().println(Version.number());
            return ExitCode.SUCCESS;
        }
        if (options.isDumpConfig()) {
            session.requiredAgentConf().dump().forEach(screen().out()::println);
            return ExitCode.SUCCESS;
        }
        command.usage(screen().err());
        return ExitCode.BAD_CONFIG;
    }

    private static String usageError(ParameterException e) {
        if (e instanceof UnmatchedArgumentException unmatched
                && !unmatched.getUnmatched().isEmpty()) {
            String argument = unmatched.getUnmatched().getFirst();
            String message = "unknown command or option \"" + argument + "\"";
            Optional<String> hint = RepmgrCompatibility.hintFor(e.getCommandLine(), argument);
            if (hint.isPresent()) {
                return message + ": " + hint.get();
            }
            return unmatched.getSuggestions().isEmpty()
                    ? message
                    : message + ", did you mean " + unmatched.getSuggestions().getFirst() + "?";
        }
        String line = String.valueOf(e.getMessage()).lines().findFirst().orElse("invalid option");
        String plain = line.startsWith("Error: ") ? line.substring("Error: ".length()) : line;
        return plain.replace(" is not an int", " is not an integer or is too large");
    }

    private static String stackOf(RuntimeException e) {
        StringWriter stack = new StringWriter();
        e.printStackTrace(new PrintWriter(stack));
        return stack.toString();
    }

    private ExitCode fail(ExitCode code, String line) {
        screen().err().println("pgbaton: " + line);
        return code;
    }

    private ProcessEnvironment.Screen screen() {
        return process.screen();
    }
}
