package io.pgbaton.agent;

import io.pgbaton.agent.action.CertificateReload;
import io.pgbaton.agent.action.ServerContext;
import io.pgbaton.agent.concurrent.WakeUp;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.health.ConninfoProbe;
import io.pgbaton.agent.health.Observer;
import io.pgbaton.agent.health.PostmasterWatch;
import io.pgbaton.agent.health.ServerProblemDetector;
import io.pgbaton.agent.health.StateDirectoryCheck;
import io.pgbaton.agent.health.StorageCheck;
import io.pgbaton.agent.health.WriteProbe;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.LocalPostgres;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.agent.postgres.ServerProcesses;
import io.pgbaton.agent.postgres.ServerStarter;
import io.pgbaton.agent.state.StateDirectory;

/// The probes of the local server. Each has its own thread, so that a probe blocked on a hung server does not delay
/// the others.
final class ServerProbes {

    private final ServerContext server;
    private final WriteProbe writes;
    private final ConninfoProbe conninfo;

    ServerProbes(PreparedAgent prepared, StateDirectory state) {
        AgentConfig config = prepared.config();
        DataDirectory directory = prepared.directory();
        PostgresPrograms programs = prepared.programs();
        ServerProcesses processes = new ServerProcesses(directory);
        LocalPostgres postgres = new LocalPostgres(
                config,
                directory,
                processes,
                programs,
                prepared.guard().<ServerStarter>map(guard -> guard).orElse(programs));
        Observer observer =
                new Observer(directory, processes, postgres, config.timing().hang());
        this.writes = new WriteProbe(postgres, observer, config.timing().write());
        observer.watch(writes);
        this.conninfo = new ConninfoProbe(postgres, observer);
        this.server = new ServerContext(config, postgres, directory, observer, state);
    }

    ServerContext server() {
        return server;
    }

    ServerProblemDetector troubles() {
        return ServerProblemDetector.of(
                server.observer(),
                conninfo,
                writes,
                new StorageCheck(server.directory().path()),
                new StateDirectoryCheck(server.state().path()),
                server::isRestoring);
    }

    void start(AgentThreads threads, WakeUp wakeUp) {
        threads.startObserver(
                "watch",
                new PostmasterWatch(
                        server.postgres(),
                        server.observer(),
                        server.config().timing().hang(),
                        wakeUp::signal));
        threads.startObserver("write probe", writes);
        threads.startObserver("conninfo probe", conninfo);
        server.config()
                .local()
                .credentials()
                .ifPresent(credentials ->
                        threads.startObserver("certificates", new CertificateReload(server, credentials)));
    }
}
