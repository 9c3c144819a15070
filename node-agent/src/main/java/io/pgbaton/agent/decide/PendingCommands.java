package io.pgbaton.agent.decide;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.CloneOptions;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The commands in the decision log that apply to this node: the open election, the last command, and the last
/// start or stop.
///
/// `freezeCount` counts the freezes read so far. A repeated freeze needs another response, because the first may
/// have been lost. `serve` runs once and is removed with [#served]. `reinit` also runs once, and the commands that
/// a stuck standby keeps receiving do not replace it.
public record PendingCommands(
        Decision.@Nullable Freeze freeze,
        long freezeCount,
        Decision.@Nullable NodeCommand command,
        DesiredState desiredState,
        Decision.@Nullable Serve serve,
        Decision.@Nullable Clone reinit) {

    /// Whether an operator last requested the server to run or to stop. `UNSPECIFIED` keeps the state that is on
    /// disk.
    public enum DesiredState {
        UNSPECIFIED,
        STOPPED,
        RUNNING
    }

    static final PendingCommands NONE = new PendingCommands(null, 0, null, DesiredState.UNSPECIFIED, null, null);

    PendingCommands with(Decision.Freeze opened) {
        return new PendingCommands(opened, freezeCount + 1, command, desiredState, serve, reinit);
    }

    PendingCommands with(Decision.NodeCommand received) {
        return switch (received) {
            case Decision.Stop _ -> new PendingCommands(freeze, freezeCount, null, DesiredState.STOPPED, null, reinit);
            case Decision.Start _ ->
                new PendingCommands(freeze, freezeCount, null, DesiredState.RUNNING, serve, reinit);
            case Decision.Promote promote ->
                new PendingCommands(freeze, freezeCount, withTail(promote), DesiredState.RUNNING, serve, reinit);
            case Decision.Clone clone
            when CloneOptions.replacesData(clone.options()) ->
                new PendingCommands(freeze, freezeCount, command, DesiredState.RUNNING, serve, clone);
            case Decision.Rejoin _, Decision.Clone _ ->
                new PendingCommands(freeze, freezeCount, received, DesiredState.RUNNING, serve, reinit);
            case Decision.Follow _, Decision.Fence _ ->
                new PendingCommands(freeze, freezeCount, received, desiredState, serve, reinit);
            case Decision.Serve once -> new PendingCommands(freeze, freezeCount, command, desiredState, once, reinit);
        };
    }

    /// Keeps the location of the old primary's WAL tail, which a repeated promote command omits (rule F5a).
    private Decision.Promote withTail(Decision.Promote promote) {
        return promote.tail() == null
                        && command instanceof Decision.Promote before
                        && before.term().equals(promote.term())
                ? new Decision.Promote(
                        promote.cluster(),
                        promote.basedOn(),
                        promote.term(),
                        promote.node(),
                        before.tail(),
                        promote.unarchived())
                : promote;
    }

    /// Removes `done`, unless another action has replaced it.
    PendingCommands served(Decision.Serve done) {
        return done.equals(serve)
                ? new PendingCommands(freeze, freezeCount, command, desiredState, null, reinit)
                : this;
    }

    PendingCommands withoutReinit() {
        return new PendingCommands(freeze, freezeCount, command, desiredState, serve, null);
    }

    /// Drops what the new view supersedes: a finished election, a command of an older term, and the fence of an
    /// aborted switchover.
    PendingCommands withView(ClusterView view) {
        boolean open = freeze != null
                && view.phase() instanceof Phase.Freezing freezing
                && freezing.next().equals(freeze.term());
        boolean aborted = command instanceof Decision.Fence && view.phase() instanceof Phase.Steady;
        boolean current = command != null && command.term().equals(view.term()) && !aborted;
        return new PendingCommands(
                open ? freeze : null, freezeCount, current ? command : null, desiredState, serve, reinit);
    }

    public Optional<Decision.Freeze> openElection() {
        return Optional.ofNullable(freeze);
    }

    public <C extends Decision.NodeCommand> Optional<C> pending(Class<C> kind) {
        return kind.isInstance(command) ? Optional.of(kind.cast(command)) : Optional.empty();
    }

    /// Returns the upstream of the pending follow, rejoin or clone, if any.
    public Optional<NodeId> commandedUpstream() {
        return switch (command) {
            case Decision.Follow follow -> Optional.of(follow.upstream());
            case Decision.Rejoin rejoin -> Optional.of(rejoin.how().upstream());
            case Decision.Clone clone -> Optional.of(clone.upstream());
            case Decision.Promote _, Decision.Fence _, Decision.Start _, Decision.Stop _, Decision.Serve _ ->
                Optional.empty();
            case null -> Optional.empty();
        };
    }
}
