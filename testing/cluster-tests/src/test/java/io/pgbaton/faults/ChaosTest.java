package io.pgbaton.faults;

import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// Runs the scenarios of `./bench chaos --short` with real servers on simulated hosts. Each [ChaosShard] has a
/// method here, except the one of [UntrustedKafkaTest].
class ChaosTest {

    @TestFactory
    @Tag("features")
    Stream<DynamicTest> features() {
        return ChaosShard.FEATURES.tests();
    }

    @TestFactory
    @Tag("chaos-faults")
    Stream<DynamicTest> faults() {
        return ChaosShard.FAULTS.tests();
    }

    @TestFactory
    @Tag("chaos-switchover")
    Stream<DynamicTest> switchover() {
        return ChaosShard.SWITCHOVER.tests();
    }

    @TestFactory
    @Tag("chaos-mistakes")
    Stream<DynamicTest> mistakes() {
        return ChaosShard.MISTAKES.tests();
    }

    @TestFactory
    @Tag("chaos-routine")
    Stream<DynamicTest> routine() {
        return ChaosShard.ROUTINE.tests();
    }

    @TestFactory
    @Tag("patroni")
    Stream<DynamicTest> routers() {
        return ChaosShard.ROUTERS.tests();
    }

    @TestFactory
    @Tag("chaos-outages")
    Stream<DynamicTest> outages() {
        return ChaosShard.OUTAGES.tests();
    }

    @TestFactory
    @Tag("chaos-upgrade")
    Stream<DynamicTest> upgrade() {
        return ChaosShard.UPGRADE.tests();
    }
}
