package io.pgbaton.agent;

import io.pgbaton.agent.lease.LeaseRules;
import io.pgbaton.agent.warmup.FailoverWarmUp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/// Runs the agent for a `pgbaton-aot` training run. Training has no server and no Kafka, so this also loads every
/// class that a real agent is known to load. A class missing from the ahead-of-time cache costs a restarted agent
/// part of its lease (rule V2) and makes an election slower.
public final class Training {

    private Training() {}

    /// Takes `LIST -f FILE`: a file with one class name per line, followed by the agent's arguments.
    public static void main(String[] arguments) throws IOException {
        List<String> names = Files.readAllLines(Path.of(arguments[0]));
        // Load them last. In alphabetical order some classes initialize incorrectly (Kafka's Time.SYSTEM is null),
        // and then no client can start.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> load(names), "training"));
        FailoverWarmUp.run(LeaseRules.of(Duration.ofSeconds(3), Duration.ofMillis(500)));
        Main.main(Arrays.copyOfRange(arguments, 1, arguments.length));
    }

    /// Loads the classes and initializes those of libraries: Kafka's error list alone creates 130 lambdas. An
    /// outdated name only costs speed.
    private static void load(List<String> names) {
        for (String name : names) {
            try {
                Class.forName(name, name.startsWith("org."), Training.class.getClassLoader());
            } catch (ClassNotFoundException | LinkageError e) {
                // The class belongs to another release of a library or of Java.
            }
        }
    }
}
