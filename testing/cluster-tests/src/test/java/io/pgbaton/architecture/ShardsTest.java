package io.pgbaton.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Checks that `./verify` finds every test, and that no test uses JUnit's ordering or stopwatch assertions.
class ShardsTest {

    private static final Pattern TAG = Pattern.compile("(?m)^ *@Tag\\((.*)\\)");
    private static final List<Path> SOURCES = ProductionCode.inModules("src/test/java")
            .flatMap(directory -> ProductionCode.files(directory, ".java").stream())
            .toList();

    @Test
    void everyTagIsAShardAndEveryShardHasTests() {
        List<String> shards = ProductionCode.text(ProductionCode.ROOT.resolve(".ci/shards"))
                .lines()
                .filter(line -> !line.startsWith("#") && !line.startsWith("unit "))
                .map(line -> '"' + line.substring(0, line.indexOf(' ')) + '"')
                .toList();

        assertThat(SOURCES.stream()
                        .flatMap(file -> TAG.matcher(ProductionCode.text(file)).results())
                        .map(tag -> tag.group(1))
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(shards);
    }

    /// `./verify` selects the classes of a shard by searching their source files for the tag.
    @Test
    void tagsAreInConcreteTestClasses() {
        assertThat(containing(TAG))
                .isNotEmpty()
                .allMatch(file -> file.toString().endsWith("Test.java"))
                .noneMatch(file -> ProductionCode.text(file).contains("\nabstract class"));
    }

    /// `./verify` finds the pages that a shard reads by searching its tests for their file names.
    @Test
    void testsNamePagesInFull() {
        assertThat(containing(Pattern.compile("[\"*][.]md\""))).isEmpty();
    }

    @Test
    void noTestIsOrderedOrTimed() {
        assertThat(containing(Pattern.compile(
                        "(?m)^import .*junit.*\\.(Order|TestMethodOrder|TestClassOrder|assertTimeout\\w*);")))
                .isEmpty();
    }

    private static List<Path> containing(Pattern pattern) {
        return SOURCES.stream()
                .filter(file -> pattern.matcher(ProductionCode.text(file)).find())
                .toList();
    }
}
