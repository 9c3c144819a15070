package io.pgbaton.agent.real;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/// A copy of the agent that every OS user can read, because the local Maven repository may be accessible only to
/// root. It uses an ahead-of-time cache, as in production, because the tests start hundreds of agents.
/// All test JVMs of a checkout share the copy until its sources change.
final class AgentProgram {

    private static final List<String> REQUIRED_JARS = List.of(
            "contracts",
            "credentials",
            "sql",
            "kafka-client",
            "postgresql",
            "bcprov",
            "bcpkix",
            "bcutil",
            "slf4j-api",
            "slf4j-jdk14",
            "jackson",
            "jspecify",
            "snakeyaml",
            "vertx-core",
            "netty",
            "node-agent");
    private static final Path SOURCES = Path.of("..", "distribution", "src");
    private static final List<String> CLASS_PATH =
            List.of(System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))
                    .split(File.pathSeparator, -1));

    /// The same as in lib/agent.sh, because an AOT cache is valid for only one set of options.
    private static final List<String> JVM_OPTIONS = List.of(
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
            "--sun-misc-unsafe-memory-access=allow");

    private static final String CACHE = "home/lib/agent/agent.aot";
    private static final Path LIB = findOrInstall();

    private AgentProgram() {}

    /// Returns the command that starts the agent under its guard, using the distribution's scripts.
    static List<String> guarded(Path configuration) {
        // a shell cannot trap a signal that was ignored at its start, as HUP is under nohup
        return List.of(
                "env",
                "--default-signal=HUP",
                LIB.resolve("home/bin/pgbaton-agent").toString(),
                "-f",
                configuration.toString());
    }

    static List<String> commandLine(Path configuration) {
        return java(
                LIB,
                List.of("-XX:AOTCache=" + LIB.resolve(CACHE), "-Xlog:aot*=off", "-Xlog:cds*=off"),
                "io.pgbaton.agent.Main",
                "-f",
                configuration.toString());
    }

    private static List<String> java(Path lib, List<String> options, String... mainAndArguments) {
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
        command.addAll(JVM_OPTIONS);
        command.addAll(options);
        command.addAll(List.of("-cp", lib + "/*"));
        command.addAll(List.of(mainAndArguments));
        return command;
    }

    /// A link in `target` points to the copy, which receives its checksum once it is complete.
    private static Path findOrInstall() {
        Path link = Path.of("target", "agent-program");
        try (FileChannel lock =
                        FileChannel.open(Path.of(link + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock _ = lock.lock()) {
            Path complete = link.resolve("checksum-" + checksum());
            if (!Files.exists(complete)) {
                if (Files.isSymbolicLink(link)) {
                    TestDirectories.delete(Files.readSymbolicLink(link));
                    Files.delete(link);
                }
                Path lib = TestDirectories.temporary("agent-lib");
                Files.createSymbolicLink(link, lib);
                install(lib);
                train(lib);
                Files.createFile(complete);
            }
            return Files.readSymbolicLink(link);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long checksum() throws IOException {
        CRC32C checksum = new CRC32C();
        checksum.update((System.getProperty("java.home") + Runtime.version() + JVM_OPTIONS).getBytes(UTF_8));
        for (Path source :
                Stream.concat(Stream.of(SOURCES), libraries().stream()).toList()) {
            for (Path file : filesIn(source)) {
                checksum.update(file.toAbsolutePath().toString().getBytes(UTF_8));
                checksum.update(Files.readAllBytes(file));
            }
        }
        return checksum.getValue();
    }

    private static List<Path> libraries() {
        return CLASS_PATH.stream()
                .map(Path::of)
                .filter(entry -> !entry.endsWith("test-classes"))
                .filter(entry -> REQUIRED_JARS.stream().anyMatch(jarName(entry)::startsWith))
                .toList();
    }

    /// A directory on the class path is `MODULE/target/classes`.
    private static String jarName(Path entry) {
        return Files.isDirectory(entry)
                ? entry.toAbsolutePath().resolve("../..").normalize().getFileName() + ".jar"
                : entry.getFileName().toString();
    }

    private static void install(Path lib) throws IOException {
        for (Path source : libraries()) {
            if (Files.isDirectory(source)) {
                pack(source, lib.resolve(jarName(source)));
            } else {
                Files.copy(source, lib.resolve(jarName(source)));
            }
        }
        copyAll(SOURCES.resolve("bin"), lib.resolve("home/bin"));
        copyAll(SOURCES.resolve("sh"), lib.resolve("home/lib"));
        String overrides = """
                find_java() { java_home='%s'; }
                class_path() { class_path='%s/*'; }
                """.formatted(System.getProperty("java.home"), lib);
        Files.writeString(lib.resolve("home/lib/launch.sh"), overrides, StandardOpenOption.APPEND);
    }

    /// Runs a JVM that loads the agent's recorded classes and then exits because the configuration file is missing.
    private static void train(Path lib) throws IOException {
        Path cache = lib.resolve(CACHE);
        Files.createDirectories(cache.getParent());
        List<String> command = java(
                lib,
                List.of("-XX:AOTCacheOutput=" + cache),
                "io.pgbaton.agent.Training",
                SOURCES.resolve("training/agent.classes").toString(),
                "-f",
                lib.resolve("none.conf").toString());
        ExternalCommand.Result result = ExternalCommand.tryToRun(Duration.ofMinutes(5), command);
        if (!Files.exists(cache)) {
            throw new IllegalStateException("Failed to create the AOT cache: " + result.output());
        }
    }

    /// An AOT cache cannot contain classes that are loaded from directories.
    private static void pack(Path source, Path target) throws IOException {
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(target))) {
            for (Path file : filesIn(source)) {
                jar.putNextEntry(new JarEntry(source.relativize(file).toString()));
                Files.copy(file, jar);
                jar.closeEntry();
            }
        }
    }

    private static void copyAll(Path source, Path target) throws IOException {
        for (Path file : filesIn(source)) {
            Path copy = target.resolve(source.relativize(file));
            Files.createDirectories(copy.getParent());
            Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    private static List<Path> filesIn(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
