package io.pgbaton.agent.real;

import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;

/// A copy of the agent that every OS user can read, because the local Maven repository may be accessible only to
/// root. It uses an ahead-of-time cache, as in production, because the tests start hundreds of agents.
final class AgentProgram {

    private static final List<String> REQUIRED_JARS = List.of(
            "contracts",
            "credentials",
            "kafka-client",
            "postgresql",
            "bcprov",
            "bcpkix",
            "bcutil",
            "slf4j-api",
            "slf4j-jdk14",
            "jackson",
            "jspecify",
            "vertx-core",
            "netty",
            "node-agent");
    private static final Path SOURCES = Path.of("..", "distribution", "src");
    private static final Path LIB = copyClassPath();
    private static final Path CACHE = createAotCache();

    private AgentProgram() {}

    /// Returns the command that starts the agent under its guard, using the distribution's scripts.
    static List<String> guarded(Path configuration) {
        Path home = LIB.resolve("home");
        if (!Files.exists(home)) {
            copyAll(SOURCES.resolve("bin"), home.resolve("bin"));
            copyAll(SOURCES.resolve("sh"), home.resolve("lib"));
            copy(CACHE, home.resolve("lib/agent/agent.aot"));
            try {
                Files.writeString(
                        home.resolve("lib/launch.sh"),
                        """
                                find_java() { java_home='%s'; }
                                class_path() { class_path='%s/*'; }
                                """.formatted(System.getProperty("java.home"), LIB),
                        StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        // a shell cannot trap a signal that was ignored at its start, as HUP is under nohup
        return List.of(
                "env",
                "--default-signal=HUP",
                home.resolve("bin/pgbaton-agent").toString(),
                "-f",
                configuration.toString());
    }

    static List<String> commandLine(Path configuration) {
        return java(
                List.of("-XX:AOTCache=" + CACHE, "-Xlog:aot*=off", "-Xlog:cds*=off"),
                "io.pgbaton.agent.Main",
                "-f",
                configuration.toString());
    }

    /// Uses the same JVM options as lib/agent.sh, because an AOT cache is valid for only one set of options.
    private static List<String> java(List<String> options, String main, String... arguments) {
        return Stream.of(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-Xms16m",
                                "-Xmx48m",
                                "-Xmn3m",
                                "-Xss512k",
                                "-XX:MaxMetaspaceSize=96m",
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-XX:+UseCompactObjectHeaders",
                                "-XX:+ExitOnOutOfMemoryError",
                                "--enable-native-access=ALL-UNNAMED",
                                "--sun-misc-unsafe-memory-access=allow"),
                        options,
                        List.of("-cp", LIB + "/*", main),
                        List.of(arguments))
                .flatMap(List::stream)
                .toList();
    }

    /// Runs a JVM that loads the agent's recorded classes and then exits because the configuration file is missing.
    private static Path createAotCache() {
        Path cache = LIB.resolve("agent.aot");
        ExternalCommand.Result result = ExternalCommand.tryToRun(
                Duration.ofMinutes(5),
                java(
                        List.of("-XX:AOTCacheOutput=" + cache),
                        "io.pgbaton.agent.Training",
                        SOURCES.resolve("training/agent.classes").toString(),
                        "-f",
                        LIB.resolve("none.conf").toString()));
        if (!Files.exists(cache)) {
            throw new IllegalStateException("Failed to create the AOT cache: " + result.output());
        }
        return cache;
    }

    private static Path copyClassPath() {
        Path lib = TestDirectories.temporary("agent-lib");
        Runtime.getRuntime().addShutdownHook(new Thread(() -> TestDirectories.delete(lib)));
        String path = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        for (String entry : path.split(File.pathSeparator, -1)) {
            Path source = Path.of(entry);
            String name = source.getFileName().toString();
            if (Files.isDirectory(source)) {
                pack(source, lib);
            } else if (REQUIRED_JARS.stream().anyMatch(name::startsWith)) {
                copy(source, lib.resolve(name));
            }
        }
        return lib;
    }

    /// An AOT cache cannot contain classes that are loaded from directories.
    private static void pack(Path source, Path lib) {
        if (source.endsWith("test-classes") || source.toString().contains("local-fleet")) {
            return;
        }
        // MODULE/target/classes
        Path absolute = source.toAbsolutePath().normalize();
        Path module = absolute.getName(absolute.getNameCount() - 3);
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(lib.resolve(module + ".jar")));
                Stream<Path> files = Files.walk(source)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                jar.putNextEntry(new JarEntry(source.relativize(file).toString()));
                Files.copy(file, jar);
                jar.closeEntry();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void copyAll(Path source, Path target) {
        try (Stream<Path> files = Files.walk(source)) {
            files.filter(Files::isRegularFile)
                    .forEach(file ->
                            copy(file, target.resolve(source.relativize(file).toString())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void copy(Path from, Path to) {
        try {
            Files.createDirectories(to.getParent());
            Files.copy(from, to, StandardCopyOption.COPY_ATTRIBUTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
