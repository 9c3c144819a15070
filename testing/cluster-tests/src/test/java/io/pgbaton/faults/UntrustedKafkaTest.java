package io.pgbaton.faults;

import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// Runs the short `./bench chaos` scenarios in which unauthorized clients write to a secured fleet's Kafka, and
/// those in which keys are rotated under load. They share one fleet and need no root privileges.
class UntrustedKafkaTest {

    @TestFactory
    @Tag("chaos-security")
    Stream<DynamicTest> security() {
        return ChaosShard.SECURITY.tests();
    }
}
