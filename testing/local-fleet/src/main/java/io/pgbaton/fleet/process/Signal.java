package io.pgbaton.fleet.process;

import java.time.Duration;
import java.util.List;

/// The signals that can be sent to a process.
public enum Signal {
    TERM,
    HUP,
    INT,
    KILL,
    STOP,
    CONT;

    /// Sends the signal to one process. Does nothing if the process has exited.
    public void sendTo(long pid) {
        // Use the shell's built-in kill, which requires no package.
        ExternalCommand.tryToRun(Duration.ofSeconds(10), List.of("sh", "-c", "kill -" + name() + " " + pid));
    }

    /// Sends the signal to all processes with one command, so that they receive it almost simultaneously.
    public void sendTo(List<Long> pids) {
        if (!pids.isEmpty()) {
            String all = String.join(" ", pids.stream().map(String::valueOf).toList());
            ExternalCommand.tryToRun(Duration.ofSeconds(10), List.of("sh", "-c", "kill -" + name() + " " + all));
        }
    }
}
