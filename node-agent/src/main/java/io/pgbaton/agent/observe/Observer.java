package io.pgbaton.agent.observe;

import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.postgres.files.ControlFile;
import io.pgbaton.agent.postgres.files.DataDirectory;
import io.pgbaton.agent.postgres.process.ServerProcesses;
import io.pgbaton.agent.postgres.status.ServerStatus;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.report.Copying;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Looks at the server: first at its files and processes, then over SQL. What it saw last is there for everybody,
/// at no cost.
public final class Observer {

    private static final Logger LOG = LoggerFactory.getLogger(Observer.class);

    private final DataDirectory directory;
    private final ServerProcesses processes;
    private final StatusProbe probe;
    private final Duration hang;
    private volatile Observation last = Observation.NOTHING;
    private volatile boolean rebuilding;
    private volatile @Nullable Copying copying;
    private @Nullable Long silentSince;
    /// When the first look began that has not been answered yet.
    private volatile @Nullable Long askedSince;
    private volatile @Nullable WriteProbe writes;
    private volatile StatusProbe.@Nullable TurnedAway refusal;

    public Observer(DataDirectory directory, ServerProcesses processes, Postgres postgres, Duration hang) {
        this.directory = directory;
        this.processes = processes;
        this.probe = new StatusProbe(postgres, hang);
        this.hang = hang;
    }

    public Observation last() {
        return last;
    }

    /// Who tells what becomes of a primary's commits.
    public void watch(WriteProbe writes) {
        this.writes = writes;
    }

    /// Why the server did not let the agent in at the last look, if it did not.
    public Optional<StatusProbe.TurnedAway> refusal() {
        return Optional.ofNullable(refusal);
    }

    /// How far a clone is; null before anything is known of it.
    public @Nullable Copying copying() {
        return copying;
    }

    public void copying(Copying now) {
        copying = now;
    }

    /// While the data directory is replaced nobody looks into it.
    public void rebuilding(boolean now) {
        rebuilding = now;
        copying = null;
        look();
    }

    /// The whole look, at most as long as the hang timeout.
    public synchronized Observation look() {
        if (askedSince == null) {
            askedSince = System.nanoTime();
        }
        Observation seen = seen();
        last = seen;
        // one that turns the agent away has answered, and so has one that commits
        if (silentSince == null || refusal != null) {
            askedSince = null;
        }
        return seen;
    }

    /// For how long the server has owed an answer. Until it counts as hung, [#last] says what it was before.
    public Duration unanswered() {
        Long since = askedSince;
        return since == null ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - since);
    }

    /// The first look of an agent whose lease leaves no time for SQL (V2): a server that its files and processes say
    /// is ready. False for any other, which takes a whole look.
    public synchronized boolean glance() {
        boolean ready = processes
                .postmaster()
                .filter(found -> found.status().equals("ready") && !processes.isSuspended(found.pid()))
                .isPresent();
        if (ready) {
            last = new Observation(ServerState.RUNNING, roleOnDisk(), systemId(), null, null);
        }
        return ready;
    }

    /// The quick look after a broken socket: is the postmaster gone? Costs no SQL.
    public void lookForDeath() {
        Observation before = last;
        if (before.state() == ServerState.RUNNING || before.state() == ServerState.HUNG) {
            if (processes.postmaster().isEmpty() && !rebuilding) {
                last = down();
            }
        }
    }

    private Observation seen() {
        if (rebuilding) {
            return new Observation(ServerState.REBUILDING, null, last.systemId(), null, null);
        }
        Optional<DataDirectory.Postmaster> postmaster = processes.postmaster();
        if (postmaster.isEmpty()) {
            return directory.hasServer() ? down() : withoutData();
        }
        if (processes.isSuspended(postmaster.get().pid())) {
            return unanswered("its postmaster is stopped by a signal");
        }
        Observation asked = asked(postmaster.get());
        // it may have died while it answered
        return processes.postmaster().isEmpty() ? down() : asked;
    }

    /// With a primary that ran here its term has to be given back, too (rule L4): what it was is not forgotten.
    private Observation withoutData() {
        silentSince = null;
        refusal = null;
        return last.role() == Role.PRIMARY
                ? new Observation(ServerState.NO_DATA, Role.PRIMARY, null, null, null)
                : Observation.NOTHING;
    }

    private Observation asked(DataDirectory.Postmaster postmaster) {
        return switch (probe.ask()) {
            case StatusProbe.Answered(ServerStatus status) -> running(status);
            case StatusProbe.TurnedAway away
            when away.notReady() || beginsToListen(postmaster, away) -> {
                silentSince = null;
                refusal = null;
                ServerState state =
                        postmaster.status().equals("stopping") ? ServerState.STOPPING : ServerState.STARTING;
                yield new Observation(state, roleOnDisk(), systemId(), null, null);
            }
            case StatusProbe.TurnedAway away when !away.said() && silentSince != null -> silent(away.why());
            case StatusProbe.TurnedAway away -> turnedAway(away);
            case StatusProbe.Silent(String why) -> silent(why);
        };
    }

    /// It was not reached, and had not said that it listens: that it answers a ping now is no refusal. One that ran
    /// before may only have lost that line of its pid file.
    private boolean beginsToListen(DataDirectory.Postmaster before, StatusProbe.TurnedAway away) {
        return !away.said() && before.status().equals("starting") && last.state() != ServerState.RUNNING;
    }

    /// Nobody is let in, or gets an answer. Who is connected may be served all the same: a primary that commits is not
    /// taken away from them.
    private Observation silent(String why) {
        WriteProbe commits = writes;
        Long since = silentSince;
        boolean lasts = since != null && System.nanoTime() - since >= hang.toNanos();
        return lasts && last.role() == Role.PRIMARY && commits != null && commits.hasWrittenWithin(hang)
                ? served(new StatusProbe.TurnedAway("", "it commits, and no login is answered: " + why, false))
                : unanswered(why);
    }

    private Observation running(ServerStatus status) {
        silentSince = null;
        refusal = null;
        Long before = last.detachedSince();
        Long detached = status.receiver().streams() ? null : before == null ? Long.valueOf(System.nanoTime()) : before;
        SystemId known = last.state() == ServerState.RUNNING ? last.systemId() : null;
        SystemId systemId = known == null ? systemId() : known;
        // a server whose disk does not write is no better than one that does not answer
        return isStalled(status.role())
                ? new Observation(ServerState.HUNG, status.role(), systemId, null, null)
                : new Observation(ServerState.RUNNING, status.role(), systemId, status, detached);
    }

    private boolean isStalled(@Nullable Role role) {
        WriteProbe commits = writes;
        return role == Role.PRIMARY && commits != null && commits.isStalled();
    }

    private Observation turnedAway(StatusProbe.TurnedAway away) {
        silentSince = null;
        return served(away);
    }

    /// Alive, so no reason to fail over; what it is stands on its disk. Where that cannot be read it is what it
    /// was.
    private Observation served(StatusProbe.TurnedAway away) {
        refusal = away;
        Role onDisk = roleOnDisk();
        Role role = onDisk == null ? last.role() : onDisk;
        ServerState state = isStalled(role) ? ServerState.HUNG : ServerState.RUNNING;
        return new Observation(state, role, systemId(), null, last.detachedSince());
    }

    private Observation unanswered(String why) {
        refusal = null;
        long now = System.nanoTime();
        Long since = silentSince == null ? Long.valueOf(now) : silentSince;
        silentSince = since;
        boolean hung = now - since >= hang.toNanos() || last.state() == ServerState.HUNG;
        if (hung && last.state() != ServerState.HUNG) {
            LOG.error("the server hangs: its postmaster lives and nothing answered for the hang timeout: {}", why);
        }
        ServerState state = hung ? ServerState.HUNG : last.state();
        boolean fresh = state == ServerState.NO_DATA || state == ServerState.STOPPED || state == ServerState.CRASHED;
        Role role = last.role() == null || fresh ? roleOnDisk() : last.role();
        return new Observation(
                fresh ? ServerState.STARTING : state,
                role,
                systemId(),
                hung ? null : last.status(),
                last.detachedSince());
    }

    private Observation down() {
        silentSince = null;
        refusal = null;
        Optional<ControlFile> control = directory.control();
        boolean clean = control.map(file -> file.state().cleanlyShutDown()).orElse(false) && !processes.anyAlive();
        Role role = control.map(file -> file.state().role()).orElse(last.role());
        return new Observation(clean ? ServerState.STOPPED : ServerState.CRASHED, role, systemId(), null, null);
    }

    private @Nullable Role roleOnDisk() {
        return directory.control().map(file -> file.state().role()).orElse(null);
    }

    private @Nullable SystemId systemId() {
        return directory.control().map(ControlFile::systemId).orElse(null);
    }
}
