package io.pgbaton.fleet.load;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.ReadinessProbe;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.Signal;
import java.time.Duration;

/// Overloads a failover service. It suspends the process for part of each period, adjusting that part until the
/// service reads half of what arrives.
record ServiceThrottle(ProcessId process, ReadinessProbe probe, LoadProducer kafka) {

    private static final Duration OVERLOAD = Duration.ofSeconds(20);
    private static final Duration THROTTLE_PERIOD = Duration.ofMillis(400);

    void run(LoadReport report) {
        long sent = kafka.acknowledged();
        double read = probe.metrics().sum(LoadScenarios.RECORDS);
        Deadline end = Deadline.in(OVERLOAD);
        Duration notReadyAfter = null;
        double ratio = 0;
        while (!end.isExpired()) {
            if (ratio < 2) {
                process.send(Signal.STOP);
                LoadWaits.pause(THROTTLE_PERIOD);
                process.send(Signal.CONT);
            }
            LoadWaits.pause(THROTTLE_PERIOD.dividedBy(10));
            ratio = (kafka.acknowledged() - sent) / (probe.metrics().sum(LoadScenarios.RECORDS) - read);
            if (notReadyAfter == null && !probe.isReady()) {
                notReadyAfter = OVERLOAD.minus(end.remaining());
            }
        }
        report.add("records sent / records read", ratio, "times");
        if (notReadyAfter == null) {
            throw new FleetException("The throttled failover service stayed ready. Small fleets cannot overload it.");
        }
        report.add("not ready after", notReadyAfter.toMillis() / 1e3, "s");
    }
}
