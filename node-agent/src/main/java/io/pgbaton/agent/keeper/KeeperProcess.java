package io.pgbaton.agent.keeper;

import io.pgbaton.agent.concurrent.Scheduler;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.AgentConfigException;
import io.pgbaton.agent.config.AgentFile;
import io.pgbaton.agent.config.Logs;
import io.pgbaton.agent.state.LeaseRenewals;
import io.pgbaton.agent.state.StateFileException;
import io.pgbaton.agent.tls.FleetTls;
import java.nio.file.Path;
import java.util.Optional;

/// The entry point of the keeper, which the guard runs on a primary. Its arguments are `agent.conf` and the guard's
/// PID.
public final class KeeperProcess {

    private KeeperProcess() {}

    public static void main(String[] arguments) {
        try {
            AgentConfig config = AgentFile.load(Path.of(arguments[0])).config();
            long guard = Long.parseLong(arguments[1]);
            // The agent reports the same problems.
            Logs.configure(new AgentConfig.Logging("ERROR", Optional.empty()));
            Optional<FleetTls> tls = config.local().credentials().map(FleetTls::new);
            tls.ifPresent(fleetTls -> fleetTls.schedule(new Scheduler()));
            LeaseKeeper keeper = new LeaseKeeper(config, tls, LeaseRenewals.Renewer.KEEPER);
            keeper.runWhile(() -> isChildOf(guard) && !keeper.hasRenewed());
            // Startup leaves more garbage than the keeper has live data.
            System.gc();
            keeper.runWhile(() -> isChildOf(guard));
        } catch (AgentConfigException | StateFileException e) {
            System.err.println("pgbaton-keeper: " + e.getMessage());
            System.exit(1);
        }
    }

    private static boolean isChildOf(long guard) {
        return ProcessHandle.current()
                .parent()
                .filter(parent -> parent.pid() == guard)
                .isPresent();
    }
}
