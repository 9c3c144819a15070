package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.json.JsonCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the distribution's launcher scripts with a stub `java` that prints its arguments.
class LauncherTest {

    private static final Path SOURCES = Path.of("..", "distribution", "src");

    @TempDir
    Path directory;

    private Path home = Path.of("");

    private record Result(int code, String out, String err, long pid) {}

    @BeforeEach
    void install() throws IOException {
        home = directory.resolve("pgbaton 1.0");
        copy(SOURCES.resolve("bin"), home.resolve("bin"));
        copy(SOURCES.resolve("sh"), home.resolve("lib"));
        for (String jar : List.of(
                "cli/b.jar",
                "cli/a.jar",
                "agent/a.jar",
                "failover/quarkus-run.jar",
                "failover/app/f.jar",
                "failover/lib/main/k.jar")) {
            Files.createDirectories(home.resolve("lib").resolve(jar).getParent());
            Files.createFile(home.resolve("lib").resolve(jar));
        }
    }

    @Test
    void execsJavaWithArguments() throws Exception {
        Result result = run(Map.of("JAVA_HOME", java("25.0.1")), "pgbaton", "cluster", "show", "a b");

        assertThat(result.out().lines()).startsWith("pid " + result.pid()).endsWith("cluster", "show", "a b");
        assertThat(result.code()).isZero();
    }

    @Test
    void sortsClassPathAndLimitsHeap() throws Exception {
        Result result = run(Map.of("JAVA_HOME", java("25")), "pgbaton");

        assertThat(result.out().lines())
                .contains("-Xmx64m", "-XX:+UseSerialGC", home + "/lib/cli/a.jar:" + home + "/lib/cli/b.jar");
    }

    @Test
    void defaultsToUtf8Locale() throws Exception {
        String java = java("25");
        executable(Path.of(java, "bin/java"), "#!/bin/sh\necho \"$LC_ALL\"\n");

        assertThat(run(Map.of("JAVA_HOME", java, "LC_ALL", "C"), "pgbaton").out())
                .isEqualTo("C.UTF-8\n");
        assertThat(run(Map.of("JAVA_HOME", java, "LC_ALL", "de_DE.UTF-8"), "pgbaton")
                        .out())
                .isEqualTo("de_DE.UTF-8\n");
    }

    @Test
    void findsInstallationRegardlessOfCdpath() throws Exception {
        Path elsewhere = directory.resolve("elsewhere");
        Files.createDirectories(elsewhere.resolve("bin"));
        Path here = executable(directory.resolve("here"), "#!/bin/sh\ncd '" + home + "' && bin/pgbaton-agent --help\n");

        Result result = start(Map.of("JAVA_HOME", java("25"), "CDPATH", elsewhere.toString()), here);

        assertThat(result.out().lines()).endsWith("io.pgbaton.agent.Main", "--help");
        assertThat(result.err()).isEmpty();
    }

    @Test
    void rootTrainsAgentAsUnprivilegedUserWithNumericGroup() throws Exception {
        Path tools = Files.createDirectories(directory.resolve("tools"));
        Path recorded = directory.resolve("recorded");
        executable(tools.resolve("id"), "#!/bin/sh\n[ \"$1\" = -u ] && echo 0 || echo 4242\n");
        executable(tools.resolve("chown"), "#!/bin/sh\n");
        executable(tools.resolve("setpriv"), "#!/bin/sh\necho \"$1 $2\" >'" + recorded + "'\n");
        // Keep the training running until the agent has been started.
        executable(
                tools.resolve("sleep"),
                "#!/bin/sh\nPATH=${PATH#*:}\nuntil [ -s '" + recorded + "' ]; do sleep 0.01; done\n");
        Files.delete(home.resolve("lib/cli/a.jar"));
        Files.delete(home.resolve("lib/cli/b.jar"));
        Files.delete(home.resolve("lib/failover/quarkus-run.jar"));

        run(Map.of("JAVA_HOME", java("25"), "PATH", tools + ":" + System.getenv("PATH")), "pgbaton-aot");

        assertThat(recorded).hasContent("--reuid=nobody --regid=4242");
    }

    @Test
    void trainingWaitsUntilAgentStartupCompletes() throws Exception {
        Path tools = Files.createDirectories(directory.resolve("tools"));
        Path slept = Files.createFile(directory.resolve("slept"));
        executable(tools.resolve("id"), "#!/bin/sh\necho 1000\n");
        executable(tools.resolve("sleep"), "#!/bin/sh\nPATH=${PATH#*:}\necho >>'" + slept + "'\nsleep 0.02\n");
        String slow = java("25");
        // This agent needs 50 polling intervals to start, and writes its cache only then.
        executable(Path.of(slow, "bin", "java"), """
                #!/bin/sh
                [ -n "$PGBATON_AOT_OUTPUT" ] || exit 1
                until [ "$(wc -l <'%s')" -ge 50 ]; do :; done
                echo cache >"$PGBATON_AOT_OUTPUT"
                echo 'DEBUG Startup complete' >"${PGBATON_AOT_OUTPUT%%/*}/state/log"
                """.formatted(slept));
        Files.delete(home.resolve("lib/cli/a.jar"));
        Files.delete(home.resolve("lib/cli/b.jar"));
        Files.delete(home.resolve("lib/failover/quarkus-run.jar"));

        run(Map.of("JAVA_HOME", slow, "PATH", tools + ":" + System.getenv("PATH")), "pgbaton-aot");

        assertThat(home.resolve("lib/agent/agent.aot")).hasContent("cache");
    }

    @Test
    void trainsOnlyNamedPrograms() throws Exception {
        Path tools = Files.createDirectories(directory.resolve("tools"));
        executable(tools.resolve("sleep"), "#!/bin/sh\n");
        String java = java("25");
        executable(Path.of(java, "bin", "java"), "#!/bin/sh\necho cache >\"$PGBATON_AOT_OUTPUT\"\necho started in\n");
        Map<String, String> environment = Map.of("JAVA_HOME", java, "PATH", tools + ":" + System.getenv("PATH"));

        Result trained = run(environment, "pgbaton-aot", "failover");

        assertThat(trained.out().lines()).singleElement().asString().contains("created lib/failover/failover.aot");
        assertThat(trained.err()).isEmpty();
        assertThat(run(environment, "pgbaton-aot", "server").err()).contains("unknown program server");
    }

    @Test
    void guardThatResolvedItsLinkFollowsActivationAndRollback() throws Exception {
        Path old = Files.createDirectories(directory.resolve("old/bin"));
        Path oldGuard = executable(old.resolve("pgbaton-guard"), "#!/bin/sh\nhome=$(readlink -f \"$0\")\necho old\n");
        executable(home.resolve("bin/pgbaton-guard"), "#!/bin/sh\necho new \"$@\"\n");
        Path link = Files.createSymbolicLink(directory.resolve("current"), directory.resolve("old"));

        assertThat(run(Map.of(), "pgbaton-activate", link.toString()).code()).isZero();
        assertThat(start(Map.of(), oldGuard, "-f", "a.conf").out()).isEqualTo("new -f a.conf\n");

        Files.delete(link);
        assertThat(start(Map.of(), oldGuard).out()).isEqualTo("old\n");
        Files.createSymbolicLink(link, directory.resolve("old"));
        assertThat(start(Map.of(), oldGuard).out()).isEqualTo("old\n");
    }

    @Test
    void limitsAgentMemory() throws Exception {
        Result result = run(Map.of("JAVA_HOME", java("25")), "pgbaton-agent", "-f", "x.conf");

        assertThat(result.out().lines())
                .contains("-Xms14m", "-Xmx48m", "-Xss512k", "-XX:MaxMetaspaceSize=96m", "-XX:TieredStopAtLevel=1")
                .contains("-XX:-CreateCoredumpOnCrash")
                .endsWith("io.pgbaton.agent.Main", "-f", "x.conf");
    }

    @Test
    void userOptionsOverrideDefaultsAndCollector() throws Exception {
        Result result = run(
                Map.of("JAVA_HOME", java("25"), "PGBATON_JAVA_OPTS", "-Xmx1g -XX:+UseG1GC"), "pgbaton", "--version");

        assertThat(result.out().lines())
                .containsSubsequence("-Xmx64m", "-Xmx1g")
                .doesNotContain("-XX:+UseSerialGC");
    }

    @Test
    void omitsMinHeapFreeRatioIfUserSetsMaximum() throws Exception {
        String java = java("25");

        Result defaults = run(Map.of("JAVA_HOME", java, "PGBATON_JAVA_OPTS", "-Xmx1g"), "pgbaton");
        Result custom =
                run(Map.of("JAVA_HOME", java, "PGBATON_JAVA_OPTS", "-Xmx1g -XX:MaxHeapFreeRatio=50"), "pgbaton");

        assertThat(defaults.out().lines()).contains("-XX:+UseG1GC", "-XX:MinHeapFreeRatio=70");
        assertThat(custom.out().lines()).contains("-XX:+UseG1GC").doesNotContain("-XX:MinHeapFreeRatio=70");
    }

    @Test
    void usesAotCacheIfPresent() throws Exception {
        Path cache = Files.createFile(home.resolve("lib/cli/cli.aot"));

        Result result = run(Map.of("JAVA_HOME", java("25")), "pgbaton");

        assertThat(result.out().lines()).contains("-XX:AOTCache=" + cache);
    }

    @Test
    void neitherStoresNorLoadsMachineCodeInAotCaches() throws Exception {
        String java = java("25");
        Files.createFile(home.resolve("lib/cli/cli.aot"));

        Result training = run(Map.of("JAVA_HOME", java, "PGBATON_AOT_OUTPUT", "new.aot"), "pgbaton");
        Result use = run(Map.of("JAVA_HOME", java), "pgbaton");

        assertThat(List.of(training, use))
                .allSatisfy(result -> assertThat(result.out().lines())
                        .containsSubsequence(
                                "-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching", "-XX:-AOTStubCaching"));
    }

    @Test
    void prefersJavaOnPathOverOutdatedJavaHome() throws Exception {
        String onPath = java("26-ea");

        Result result =
                run(Map.of("JAVA_HOME", java("21.0.2"), "PATH", onPath + "/bin:" + System.getenv("PATH")), "pgbaton");

        assertThat(result.out()).contains("java " + onPath + "/bin/java");
    }

    @Test
    void passesConfigurationFileToService() throws Exception {
        Path file = Files.createFile(directory.resolve("my failover.properties"));

        Result result = run(Map.of("JAVA_HOME", java("25")), "pgbaton-failover", "-f", file.toString());

        assertThat(result.out().lines())
                .contains(
                        "-Dservice.config.file=" + file,
                        home + "/lib/failover/app/f.jar:" + home + "/lib/failover/lib/main/k.jar",
                        "io.quarkus.runner.GeneratedMain");
    }

    @Test
    void reportsUsageAndInstallationErrorsOnOneLine() throws Exception {
        Map<String, String> environment = Map.of("JAVA_HOME", java("25"));

        assertThat(run(environment, "pgbaton-failover", "-f", "/nonexistent").err())
                .isEqualTo("pgbaton-failover: configuration file /nonexistent does not exist\n");
        assertThat(run(environment, "pgbaton-failover", "-f").err())
                .isEqualTo("pgbaton-failover: option -f needs a file\n");
        assertThat(run(environment, "pgbaton-failover", "--nonsense").err())
                .isEqualTo("pgbaton-failover: unknown option --nonsense: see pgbaton-failover --help\n");
        assertThat(run(
                        environment,
                        "pgbaton-monitor",
                        "-f",
                        SOURCES.resolve("conf/monitor.properties").toString()))
                .extracting(Result::code, Result::err)
                .containsExactly(
                        1, "pgbaton-monitor: " + home + "/lib/monitor is empty: this installation is incomplete\n");
    }

    @Test
    void trainingResponseMatchesCurrentFormat() throws Exception {
        byte[] recorded = Files.readAllBytes(SOURCES.resolve("training/api/v1/clusters/training"));

        assertThat(JsonCodec.read(recorded, ClusterStatus.class))
                .isInstanceOfSatisfying(
                        JsonCodec.Known.class,
                        known -> assertThat(known.value())
                                .hasNoNullFieldsOrProperties()
                                .extracting("nodes")
                                .asInstanceOf(InstanceOfAssertFactories.LIST)
                                .hasSize(3));
    }

    @Test
    void findsInstallationThroughSymbolicLink() throws Exception {
        Path link = Files.createSymbolicLink(directory.resolve("linked"), home.resolve("bin/pgbaton"));

        Result result = start(Map.of("JAVA_HOME", java("25")), link, "--version");

        assertThat(result.out().lines()).contains(home + "/lib/cli/a.jar:" + home + "/lib/cli/b.jar");
        assertThat(result.err()).isEmpty();
        assertThat(result.code()).isZero();
    }

    /// Creates a Java home of this version whose `java` prints its pid, path and arguments, one per line.
    private String java(String version) throws IOException {
        Path java = directory.resolve("jdk-" + version);
        Files.createDirectories(java.resolve("bin"));
        Files.writeString(java.resolve("release"), "IMPLEMENTOR=\"x\"\nJAVA_VERSION=\"" + version + "\"\n");
        executable(java.resolve("bin/java"), """
                #!/bin/sh
                echo "pid $$"
                echo "java $0"
                printf '%s\\n' "$@"
                """);
        return java.toString();
    }

    private Result run(Map<String, String> environment, String program, String... arguments) throws Exception {
        return start(environment, home.resolve("bin").resolve(program), arguments);
    }

    private Result start(Map<String, String> environment, Path program, String... arguments) throws Exception {
        Path out = directory.resolve("out");
        Path err = directory.resolve("err");
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(Stream.of(program.toString()), Stream.of(arguments))
                .toList());
        builder.environment().putAll(new HashMap<>(environment));
        Process process =
                builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        return new Result(process.exitValue(), Files.readString(out), Files.readString(err), process.pid());
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                executable(to.resolve(file.getFileName()), Files.readString(file));
            }
        }
    }

    private static Path executable(Path file, String text) throws IOException {
        Files.writeString(file, text);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
