package io.pgbaton.fleet.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pgbaton.fleet.process.TestDirectories;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/// Generates names for tests that share a broker. A cluster's name selects its Kafka partition, so the names depend
/// only on the running test class and on how many it has requested.
public final class UniqueName {

    private static final Map<String, Integer> REQUESTED = new ConcurrentHashMap<>();

    private UniqueName() {}

    /// Returns `prefix` followed by eight hexadecimal digits.
    public static String startingWith(String prefix) {
        String testClass = System.getProperty(TestDirectories.RUNNING_TEST, "");
        String seed = testClass + "#" + REQUESTED.merge(testClass, 1, Integer::sum);
        return prefix + UUID.nameUUIDFromBytes(seed.getBytes(UTF_8)).toString().substring(0, 8);
    }
}
