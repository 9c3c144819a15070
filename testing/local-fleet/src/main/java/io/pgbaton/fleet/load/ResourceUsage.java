package io.pgbaton.fleet.load;

import io.pgbaton.fleet.access.MetricsSnapshot;
import io.pgbaton.fleet.access.ReadinessProbe;
import io.pgbaton.fleet.plan.ServiceInstance;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.ProcessUsage;
import io.pgbaton.fleet.run.Fleet;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Measures the CPU, memory, throughput and lag of every running component over a period.
final class ResourceUsage {

    private final Map<String, ProcessId> processes = new LinkedHashMap<>();
    private final Map<String, Double> cpuBefore = new HashMap<>();
    private final List<ServiceSamples> services = new ArrayList<>();
    private final long begin = System.nanoTime();

    ResourceUsage(Fleet fleet) {
        for (ServiceInstance service : fleet.plan().instances()) {
            fleet.process(service.name()).ifPresent(process -> {
                processes.put(service.name(), process);
                services.add(new ServiceSamples(service, new ReadinessProbe(service, fleet.login())));
            });
        }
        fleet.process(Fleet.brokerName(1)).ifPresent(process -> processes.put("broker", process));
        ProcessId.of(ProcessHandle.current().pid()).ifPresent(process -> processes.put("simulator", process));
        fleet.plan()
                .nodes()
                .forEach(node -> fleet.host(node)
                        .agent()
                        .ifPresent(process -> processes.put("agent of " + node.label(), process)));
        processes.forEach(
                (name, process) -> cpuBefore.put(name, ProcessUsage.of(process).cpuSeconds()));
    }

    void sample() {
        services.forEach(ServiceSamples::sample);
    }

    void report(LoadReport report) {
        double seconds = (System.nanoTime() - begin) / 1e9;
        processes.forEach((name, process) -> {
            ProcessUsage usage = ProcessUsage.of(process);
            report.add(
                    name + " CPU",
                    100 * (usage.cpuSeconds() - cpuBefore.getOrDefault(name, 0.0)) / seconds,
                    "% of a core");
            report.add(name + " resident", usage.residentMib(), "MiB");
        });
        services.forEach(service -> service.report(report));
    }

    private static final class ServiceSamples {

        private final ServiceInstance service;
        private final ReadinessProbe probe;
        private final DoubleSummaryStatistics heap = new DoubleSummaryStatistics();
        private final DoubleSummaryStatistics lag = new DoubleSummaryStatistics();
        private final DoubleSummaryStatistics records = new DoubleSummaryStatistics();
        private final DoubleSummaryStatistics seconds = new DoubleSummaryStatistics();

        ServiceSamples(ServiceInstance service, ReadinessProbe probe) {
            this.service = service;
            this.probe = probe;
        }

        void sample() {
            MetricsSnapshot metrics = probe.metrics();
            seconds.accept(System.nanoTime() / 1e9);
            heap.accept(metrics.sum("jvm_memory_used_bytes{area=\"heap\"") / (1 << 20));
            lag.accept(metrics.sum(
                    switch (service.service()) {
                        case FAILOVER -> LoadScenarios.LAG;
                        case MONITOR -> "pgbaton_history_behind_seconds";
                        case NOTIFIER -> "pgbaton_notifier_retry_age_seconds";
                    }));
            records.accept(metrics.sum(
                    switch (service.service()) {
                        case FAILOVER -> LoadScenarios.RECORDS;
                        case MONITOR -> "pgbaton_records_total";
                        case NOTIFIER -> "pgbaton_notifier_events_total";
                    }));
        }

        void report(LoadReport report) {
            report.add(
                    service.name() + " records read",
                    (records.getMax() - records.getMin()) / (seconds.getMax() - seconds.getMin()),
                    "per second");
            report.add(service.name() + " lag, highest", lag.getMax(), "s");
            report.add(service.name() + " heap, lowest", heap.getMin(), "MiB");
            report.add(service.name() + " heap, highest", heap.getMax(), "MiB");
        }
    }
}
