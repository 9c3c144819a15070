package io.pgbaton.fleet.junit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/// Summarizes the shards that `./verify` ran. It depends only on the JDK, so that it can run from source after a
/// failed build.
///
/// A shard's directory holds Surefire's XML reports, `maven.log`, and `required`, which lists the classes that must
/// have run a test.
public final class TestReport {

    static final int FAILED = 1;
    static final int UNEXPECTED_SKIP = 2;

    private static final int SLOWEST_CLASSES = 20;
    private static final Pattern MODULE =
            Pattern.compile("(?m)^\\[INFO] pgbaton (.+?) \\.+ (?:SUCCESS|FAILURE) \\[ *(.+)]$");

    private record ClassTime(String name, double seconds) {}

    private final List<String> expectedSkips;
    private final List<String> modules = new ArrayList<>();
    private final List<ClassTime> classes = new ArrayList<>();
    private final List<String> skips = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private int tests;

    /// A skip is expected if its line in the report contains one of `expectedSkips`.
    TestReport(List<String> expectedSkips) {
        this.expectedSkips = expectedSkips.stream()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }

    /// Takes the file of expected skips and the directories of the shards. Exits with [#status].
    public static void main(String[] arguments) throws IOException {
        TestReport report = new TestReport(Files.readAllLines(Path.of(arguments[0])));
        for (String shard : List.of(arguments).subList(1, arguments.length)) {
            report.addShard(Path.of(shard));
        }
        System.out.print(report.text());
        System.exit(report.status());
    }

    void addShard(Path directory) throws IOException {
        MODULE.matcher(Files.readString(directory.resolve("maven.log"), StandardCharsets.ISO_8859_1))
                .results()
                .filter(module -> !module.group(2).startsWith("0."))
                .forEach(module -> modules.add(
                        "%10s  %s: %s".formatted(module.group(2), directory.getFileName(), module.group(1))));
        Set<String> missing = new TreeSet<>(Files.readAllLines(directory.resolve("required")));
        try (DirectoryStream<Path> reports = Files.newDirectoryStream(directory, "TEST-*.xml")) {
            for (Path file : reports) {
                Element suite = parse(file);
                String name = suite.getAttribute("name");
                classes.add(new ClassTime(name, Double.parseDouble(suite.getAttribute("time"))));
                for (Element test : elements(suite, "testcase")) {
                    missing.remove(name.replaceFirst("\\$.*", ""));
                    addTest(name + "." + test.getAttribute("name"), test);
                }
            }
        }
        missing.forEach(name -> skips.add(name + ": the class ran no test"));
    }

    private void addTest(String name, Element test) {
        tests++;
        elements(test, "skipped").forEach(skip -> skips.add(name + ": " + reason(skip)));
        Stream.of("failure", "error")
                .flatMap(tag -> elements(test, tag).stream())
                .forEach(failure -> failures.add(name + ": " + reason(failure)));
    }

    int status() {
        if (!failures.isEmpty()) {
            return FAILED;
        }
        return skips.stream().allMatch(this::isExpected) ? 0 : UNEXPECTED_SKIP;
    }

    String text() {
        return section("Time per module", modules.stream())
                + section(
                        "Slowest classes",
                        classes.stream()
                                .sorted(Comparator.comparingDouble(ClassTime::seconds)
                                        .reversed())
                                .limit(SLOWEST_CLASSES)
                                .map(time -> "%8.0f s  %s".formatted(time.seconds(), time.name())))
                + section(
                        "Skipped",
                        skips.stream().sorted().map(skip -> (isExpected(skip) ? "expected: " : "UNEXPECTED: ") + skip))
                + section("Failed", failures.stream().sorted())
                + "%n%d tests, %d failed, %d skipped%n".formatted(tests, failures.size(), skips.size());
    }

    private boolean isExpected(String skip) {
        return expectedSkips.stream().anyMatch(skip::contains);
    }

    private static String section(String heading, Stream<String> lines) {
        String body = lines.collect(Collectors.joining("\n"));
        return body.isEmpty() ? "" : "\n" + heading + "\n" + body.indent(2);
    }

    private static String reason(Element outcome) {
        String text = outcome.hasAttribute("message") ? outcome.getAttribute("message") : outcome.getTextContent();
        return "%.200s".formatted(text.strip().lines().findFirst().orElse("no reason given"));
    }

    private static List<Element> elements(Element parent, String tag) {
        NodeList nodes = parent.getElementsByTagName(tag);
        return IntStream.range(0, nodes.getLength())
                .mapToObj(index -> (Element) nodes.item(index))
                .toList();
    }

    private static Element parse(Path file) throws IOException {
        try {
            return DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(file.toFile())
                    .getDocumentElement();
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("Cannot read the test report " + file, e);
        }
    }
}
