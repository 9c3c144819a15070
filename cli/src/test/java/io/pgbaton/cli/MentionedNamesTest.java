package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/// Checks that the commands and settings that messages and the manual mention exist.
class MentionedNamesTest {

    private static final Path ROOT = Path.of("..");
    private static final Pattern CHECKED_FILE = Pattern.compile(
            "[^/]*\\.md|docs/.*\\.md|distribution/src/(conf|prometheus)/.*|(libs/)?[a-z-]+/src/main/.*\\.java");
    private static final Pattern LITERAL = Pattern.compile("\"((?:[^\"\\\\\\n]++|\\\\.)*+)\"");
    private static final Pattern COMMAND =
            Pattern.compile("(?m)(?:`|^ *(?:\\$ |sudo )?|\\b[Rr]un )pgbaton ((?:[a-z]|--)[^`\\n|;&#]*)");
    private static final Pattern PROPERTY =
            Pattern.compile("(?<![\\w./-])pgbaton(?!\\.rules\\.)(?:\\.[a-z][\\w-]*){2,}");
    private static final Pattern COMPOUND = Pattern.compile("(?<![\\w./-])[a-z]+(?:[-_][a-z]+)+(?![\\w-])");

    private final CommandLine root = ManPages.commandTree();
    private final Set<String> settings = Pattern.compile("(?m)^\\| `([^`]+)`")
            .matcher(read(ROOT.resolve("docs/reference/configuration.md")))
            .results()
            .map(row -> row.group(1))
            .collect(Collectors.toSet());

    @Test
    void everyMentionedCommandAndSettingExists() throws IOException {
        Map<Path, String> texts = texts();
        assertThat(texts).hasSizeGreaterThan(500);

        assertThat(texts.entrySet().stream()
                        .flatMap(text -> unknownNames(text.getValue())
                                .map(name -> text.getKey().getFileName() + ": " + name)))
                .isEmpty();
    }

    @Test
    void detectsUnknownNames() {
        assertThat(
                        unknownNames(
                                "Run `pgbaton cluster shw` or `pgbaton cluster show --jsn`. Raise maximum-lag-on-failover or pgbaton.failover.leese."))
                .containsExactly("shw", "--jsn", "pgbaton.failover.leese", "maximum-lag-on-failover");
    }

    private Stream<String> unknownNames(String text) {
        return Stream.of(
                        COMMAND.matcher(text).results().flatMap(this::unknownWords),
                        matches(PROPERTY, text)
                                .filter(name -> !isPlaybook(name))
                                .filter(name -> settings.stream().noneMatch(setting -> isCovered(name, setting))),
                        matches(COMPOUND, text).filter(this::extendsSettingName))
                .flatMap(names -> names);
    }

    private Stream<String> unknownWords(MatchResult mention) {
        List<String> words = List.of(mention.group(1).strip().split("\\s+"));
        CommandLine command = root;
        for (String word : words) {
            CommandLine next = command.getSubcommands().get(word.replaceFirst("[.,:)]+$", ""));
            if (next == null) {
                boolean expected = !command.getSubcommands().isEmpty() && word.matches("[a-z][a-z-]*");
                // A line of prose can start with the product's name.
                boolean prose = command.equals(root) && !mention.group().startsWith("`");
                if (expected) {
                    return prose ? Stream.empty() : Stream.of(word);
                }
                break;
            }
            command = next;
        }
        Set<String> options = command.getCommandSpec().optionsMap().keySet();
        return command.getSubcommands().isEmpty()
                ? matches(Pattern.compile("(?<= )--[a-z][a-z-]*"), mention.group())
                        .filter(option -> !options.contains(option))
                : Stream.empty();
    }

    /// Whether `name` is this setting, or a group that contains it.
    private static boolean isCovered(String name, String setting) {
        return setting.startsWith(name + ".")
                || name.matches(setting.replace(".", "\\.").replace("NAME", ".+"));
    }

    /// Whether `word` is a service setting's name with something appended, but is not a setting itself.
    private boolean extendsSettingName(String word) {
        List<String> names = settings.stream()
                .map(setting -> setting.substring(setting.lastIndexOf('.') + 1))
                .toList();
        return !names.contains(word)
                && names.stream().anyMatch(name -> name.contains("-") && word.startsWith(name + "-"));
    }

    private static Stream<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group);
    }

    private static Map<Path, String> texts() throws IOException {
        Map<Path, String> texts = new HashMap<>();
        collectTexts(ROOT, texts);
        return texts;
    }

    /// Skips build output, in which files can disappear during the test.
    private static void collectTexts(Path directory, Map<Path, String> texts) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                String name = ROOT.relativize(file).toString();
                if (Files.isDirectory(file)
                        && !name.matches("\\..*|testing|(libs/)?([a-z-]+/)?(target|node_modules)")) {
                    collectTexts(file, texts);
                } else if (CHECKED_FILE.matcher(name).matches()) {
                    texts.put(file, name.endsWith(".java") ? messages(read(file)) : read(file));
                }
            }
        }
    }

    /// Returns the string literals that contain a space, with concatenated literals joined.
    private static String messages(String source) {
        return LITERAL.matcher(source.replaceAll("\"\\s*\\+\\s*\"", ""))
                .results()
                .map(literal -> literal.group(1))
                .filter(text -> text.contains(" "))
                .collect(Collectors.joining("\n"));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isPlaybook(String name) {
        return Files.exists(
                ROOT.resolve("distribution/src/ansible/playbooks/" + name.replace("pgbaton.fleet.", "") + ".yml"));
    }
}
