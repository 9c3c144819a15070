package io.pgbaton.fleet.kafka;

import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Prepares the files and the command line of a broker's JVM.
public record BrokerLaunch(BrokerSettings settings) {

    /// Whether the broker exits with its parent process.
    public enum Lifetime {
        /// The broker exits when the process that started it exits.
        WITH_ITS_PARENT,
        /// The broker runs until it is stopped.
        ON_ITS_OWN
    }

    /// Prepares the broker with the class path of this JVM.
    public List<String> prepare(Lifetime lifetime) {
        return prepare(System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")), lifetime);
    }

    /// Writes the broker's files and returns the command line that starts it.
    public List<String> prepare(String classPath, Lifetime lifetime) {
        Path directory = TestDirectories.create(settings.directory());
        try {
            Files.deleteIfExists(ready(directory));
            try (Writer file = Files.newBufferedWriter(directory.resolve("server.properties"))) {
                settings.serverProperties().store(file, null);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot configure a broker in " + directory, e);
        }
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms64m",
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                classPath,
                BrokerMain.class.getName(),
                directory.toString()));
        if (lifetime == Lifetime.WITH_ITS_PARENT) {
            command.add(BrokerMain.WITH_PARENT);
        }
        return List.copyOf(command);
    }

    /// Whether the broker in `directory` has started since it was last prepared.
    public static boolean isReady(Path directory) {
        return Files.exists(ready(directory));
    }

    private static Path ready(Path directory) {
        return directory.resolve(BrokerMain.READY);
    }
}
