package io.pgbaton.fleet.chaos.scenario;

import java.util.function.Consumer;

/// A fault of the whole fleet. `name` is the value for `--only`. The script injects the fault and waits for its effect;
/// the suite repairs the fleet afterwards. Every cluster must be undisturbed unless the script expects otherwise.
public record OutageScenario(String name, String title, Needs needs, Consumer<OutageRun> script) {

    /// What a scenario needs in addition to the standard fleet.
    enum Needs {
        NOTHING,
        MONITOR,
        /// A new fleet whose agents run the virtual IP example.
        VIRTUAL_IP,
        /// A new fleet that runs the distribution given by `--upgrade-from`.
        OLDER_VERSION
    }

    OutageScenario(String name, String title, Consumer<OutageRun> script) {
        this(name, title, Needs.NOTHING, script);
    }
}
