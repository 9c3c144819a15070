package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.cli.help.ManPage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// Checks that the man pages are complete and render without warnings.
class ManPagesTest {

    private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--?[a-zA-Z?][a-z-]*");
    private static final Pattern MACRO = Pattern.compile("\\.(TH|SH|PP|TP|nf|fi|nh|ad)( .*)?");

    private final Map<String, String> pages = ManPage.of(ManPages.commandTree(), "pgbaton 1.0");

    @TempDir
    private Path directory;

    @Test
    void everyCommandHasPageWithAllOptions() {
        CommandLine root = ManPages.commandTree();

        assertThat(pages).hasSizeGreaterThan(40);
        assertThat(Stream.concat(Stream.of(root), descendants(root))).allSatisfy(command -> {
            String page = pages.getOrDefault(command.getCommandSpec().qualifiedName("-") + ".1", "");
            assertThat(page).as(command.getCommandSpec().qualifiedName()).isNotEmpty();
            assertThat(OPTION.matcher(command.getUsageMessage()).results().map(MatchResult::group))
                    .as(command.getCommandSpec().qualifiedName())
                    .isNotEmpty()
                    .allSatisfy(option -> assertThat(page).contains(option.replace("-", "\\-")));
        });
    }

    private static Stream<CommandLine> descendants(CommandLine command) {
        return command.getSubcommands().values().stream()
                .filter(one -> !one.getCommandSpec().usageMessage().hidden())
                .flatMap(one -> Stream.concat(Stream.of(one), descendants(one)));
    }

    @Test
    void pagesIncludeExitCodesAndExamples() {
        assertThat(pages.get("pgbaton-standby-switchover.1"))
                .contains(".SH EXIT STATUS\n", "\\fB18\\fR\n", "\\fB22\\fR\n")
                .contains(".SH EXAMPLES\n.PP\n.nf\n", "  pgbaton standby switchover \\-\\-cluster orders")
                .contains("pgbaton\\-standby\\-promote(1)");
    }

    /// Checks the basic rules of man(7), for systems without groff.
    @Test
    void everyLineIsAKnownMacroOrText() {
        assertThat(pages).allSatisfy((file, page) -> {
            assertThat(page).as(file).startsWith(".TH \"pgbaton").matches("\\p{ASCII}*");
            assertThat(page.lines().filter(line -> line.startsWith(".") || line.startsWith("'")))
                    .allSatisfy(line -> assertThat(line).matches(MACRO));
            assertThat(page.lines().filter(line -> line.startsWith(".SH")))
                    .startsWith(".SH NAME", ".SH SYNOPSIS", ".SH DESCRIPTION")
                    .doesNotHaveDuplicates();
            assertThat(page.lines()).doesNotContain("");
        });
    }

    @Test
    void groffReportsNoWarnings() throws IOException, InterruptedException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/groff")), "groff is not installed");
        List<String> command = new ArrayList<>(List.of("groff", "-man", "-ww", "-z", "-Tutf8"));
        for (Map.Entry<String, String> page : pages.entrySet()) {
            command.add(Files.writeString(directory.resolve(page.getKey()), page.getValue())
                    .toString());
        }

        Process groff = new ProcessBuilder(command).redirectErrorStream(true).start();

        assertThat(groff.getInputStream()).asString(StandardCharsets.UTF_8).isEmpty();
        assertThat(groff.waitFor()).isZero();
    }
}
