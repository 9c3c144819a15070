package io.pgbaton.fleet.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.process.ExternalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// A Git checkout with the real `./verify` and three shards: `unit`, `first` and `second`. Stubs replace Maven, the
/// linters and the installation of programs.
final class StubCheckout {

    /// Logs the shard, runs its hook, and writes a report. Like Maven, it exits normally after Ctrl-C.
    private static final String STUBS = """
            find_test_programs() { :; }
            find_maven() { :; }
            build() { :; }
            run_unit_tests() { run_server_tests unit; }
            run_server_tests() {
                echo "$1" >>../ran
                echo '<testsuite name="T" time="1"><testcase name="t"/></testsuite>' >"$results/$1/TEST-T.xml"
                [ ! -e "../hook-$1" ] || sh -c 'trap "exit 130" INT; . "$0"' "../hook-$1"
            }
            """;

    private final Path directory;

    StubCheckout(Path directory) throws IOException {
        this.directory = directory;
        Files.createDirectory(root());
        shell("""
                (cd '%s' && cp -r --parents verify scripts .gitignore .ci/expected-skips \\
                    testing/local-fleet/src/main/java/io/pgbaton/fleet/junit/TestReport.java "$OLDPWD")
                printf 'unit default\\nfirst push\\nsecond nightly\\n' >.ci/shards
                mkdir -p docs/images {,libs/,testing/}module/target/surefire-reports module/src/test
                touch source docs/read.md docs/unread.md docs/images/page.png
                printf '@Tag("first")\\nclass FirstTest { String page = "docs/read.md"; }\\n' >module/src/test/FirstTest.java
                git init -q
                """.formatted(Path.of("../..").toAbsolutePath()));
        Path script = root().resolve("scripts/run-shards.sh");
        Files.writeString(script, Files.readString(script) + STUBS);
        commit();
    }

    Path root() {
        return directory.resolve("checkout");
    }

    void commit() {
        shell(
                "git add -A; git -c user.name=test -c user.email=test@example.org commit --no-gpg-sign --allow-empty -qm test");
    }

    /// Runs a script that must succeed in the checkout, and returns its output.
    String shell(String script) {
        ExternalCommand.Result result = attempt(script);
        assertThat(result.status()).as(script + "\n" + result.output()).isZero();
        return result.output();
    }

    /// The script gets its own process group, so that a hook can interrupt it as Ctrl-C would.
    ExternalCommand.Result attempt(String script) {
        return ExternalCommand.tryToRun(
                Duration.ofMinutes(3),
                List.of(
                        "env",
                        "--default-signal=INT",
                        "--unset=PG_BINDIR",
                        "--chdir=" + root(),
                        "setsid",
                        "--wait",
                        "bash",
                        "-ec",
                        script));
    }

    /// Runs `./verify`, which must succeed, and returns the shards that it ran.
    List<String> verify(String arguments) throws IOException {
        shell(": >../ran; ./verify " + arguments);
        return Files.readAllLines(directory.resolve("ran"));
    }

    /// Makes the shard run `script` as its test.
    void hook(String shard, String script) throws IOException {
        Files.writeString(directory.resolve("hook-" + shard), script);
    }

    /// Returns the shards that `./verify --status` lists as passed.
    List<String> passed() {
        return shell("./verify --status")
                .lines()
                .filter(line -> line.matches("\\S+ +passed on .*"))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .toList();
    }
}
