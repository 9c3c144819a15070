package io.pgbaton.agent;

import io.pgbaton.agent.concurrent.AgentThreads;
import io.pgbaton.agent.concurrent.WakeUp;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.health.ConninfoProbe;
import io.pgbaton.agent.health.Observer;
import io.pgbaton.agent.health.PostmasterWatch;
import io.pgbaton.agent.health.ServerProblemDetector;
import io.pgbaton.agent.health.StateDirectoryCheck;
import io.pgbaton.agent.health.StorageCheck;
import io.pgbaton.agent.health.WriteProbe;
import io.pgbaton.agent.move.Assignments;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.AdvertisedPrimary;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.EnglishLogRetry;
import io.pgbaton.agent.postgres.InheritedSettings;
import io.pgbaton.agent.postgres.LocalPostgres;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.agent.postgres.ServerProcesses;
import io.pgbaton.agent.postgres.ServerStarter;
import io.pgbaton.agent.postgres.StartSettings;
import io.pgbaton.agent.settings.CertificateReload;
import io.pgbaton.agent.state.StateDirectory;
import io.pgbaton.contracts.policy.PolicyOverrides;
import io.pgbaton.contracts.policy.PolicySetting;
import io.pgbaton.credentials.LiveCredentials;
import java.util.Optional;
import java.util.function.Supplier;

/// The probes of the local server.
final class ServerProbes {

    private final ServerContext server;
    private final WriteProbe writes;
    private final ConninfoProbe conninfo;
    private final StartSettings startSettings;
    private final AdvertisedPrimary advertised = new AdvertisedPrimary();

    ServerProbes(
            PreparedAgent prepared, StateDirectory state, Assignments assignments, Supplier<PolicyOverrides> policy) {
        AgentConfig config = prepared.config();
        DataDirectory directory = prepared.directory();
        PostgresPrograms programs = prepared.programs();
        ServerProcesses processes = new ServerProcesses(directory);
        this.startSettings = new StartSettings(config);
        InheritedSettings files = new InheritedSettings(config, directory, programs);
        ServerStarter starter = new EnglishLogRetry(
                prepared.guard().<ServerStarter>map(guard -> guard).orElse(programs),
                processes,
                () -> files.configured("lc_messages"));
        LocalPostgres postgres = new LocalPostgres(
                config, directory, processes, programs, advertised.delaying(startSettings.recording(starter)));
        Observer observer = new Observer(
                directory,
                processes,
                postgres,
                () -> policy.get()
                        .duration(PolicySetting.HANG_TIMEOUT)
                        .orElse(config.timing().hang()));
        this.writes = new WriteProbe(
                postgres,
                observer,
                directory.wal(),
                () -> policy.get()
                        .duration(PolicySetting.WRITE_TIMEOUT)
                        .orElse(config.timing().write()));
        observer.watch(writes);
        this.conninfo = new ConninfoProbe(postgres, observer::last);
        this.server = new ServerContext(config, postgres, directory, observer, state, assignments);
    }

    ServerContext server() {
        return server;
    }

    AdvertisedPrimary advertised() {
        return advertised;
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
        writes.schedule(threads.scheduler());
        conninfo.schedule(threads.scheduler());
        Optional<LiveCredentials> credentials = server.config().local().credentials();
        credentials.ifPresent(live -> new CertificateReload(server, live).schedule(threads.scheduler()));
    }

    /// Must not run on the startup path, where it would delay the first renewal of the lease.
    void warnOfPendingSettings() {
        if (new ServerProcesses(server.directory()).postmaster().isPresent()) {
            startSettings.warnIfPending();
        }
    }
}
