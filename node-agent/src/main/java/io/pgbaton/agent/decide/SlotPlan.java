package io.pgbaton.agent.decide;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The replication slots to create and drop on a server, in any mode (rule R3). An active slot is never dropped, and
/// neither is a slot that pgbaton does not own.
///
/// @param copies the primary's slots of which this standby keeps a copy; see [PhysicalCopyPlan]
/// @param owned the slots that pgbaton maintains from here on. The agent stores them, so that it can remove them in
///   whatever mode the server runs next.
public record SlotPlan(List<String> create, List<String> drop, List<String> copies, Set<String> owned) {

    private static final String PREFIX = "repmgr_slot_";
    private static final Pattern MEMBER_SLOT = Pattern.compile(PREFIX + "\\d+");

    /// A slot on this server.
    ///
    /// @param withoutWal whether it has lost its WAL or never reserved any
    /// @param logicalCopy whether it is a standby's copy of one of the `failover_slots`
    public record Slot(String name, Use use, boolean withoutWal, boolean logicalCopy) {}

    /// Whether a client is connected to a slot.
    public enum Use {
        ACTIVE,
        /// A client may be about to connect.
        RECENT,
        IDLE
    }

    /// The server as observed.
    ///
    /// @param attached the connected standbys, as `application_name:state`
    /// @param owned that component of the last plan
    public record Server(Role role, boolean streams, List<String> attached, List<Slot> slots, Set<String> owned) {
        Stream<String> slotsThat(Predicate<Slot> test) {
            return slots.stream().filter(test).map(Slot::name);
        }
    }

    /// The settings `use_replication_slots` and `patroni_members`.
    public record Settings(boolean memberSlots, Set<String> patroniMembers) {}

    public static String nameFor(NodeId node) {
        return PREFIX + node;
    }

    public static boolean isManaged(String slot) {
        return MEMBER_SLOT.matcher(slot).matches();
    }

    /// Nothing changes during a change of primary, because the view does not have the new upstreams yet. A stored view
    /// may be outdated, so it only keeps the copies current.
    public static SlotPlan of(Assignment assignment, Settings settings, Server server) {
        ClusterView view = assignment.view();
        boolean unmanaged = switch (assignment.mode()) {
            case WAITING_FOR_PATRONI -> false;
            case DETACHED -> view.version() > 0;
            case EXTERNAL -> true;
            case WITHOUT_KAFKA, PROVISIONAL, MANAGED -> view.wasRemoved();
        };
        if (unmanaged) {
            return release(assignment, settings, server);
        }
        List<String> copies = assignment.isSteady() ? PhysicalCopyPlan.wanted(view, assignment.self()) : List.of();
        return assignment.isSteady() && assignment.mode().followsCurrentView()
                ? maintain(assignment, settings, server, copies)
                : new SlotPlan(List.of(), List.of(), copies, union(server.owned(), copies));
    }

    /// A server needs a slot for each node that streams from it, and the primary also needs the permanent slots. A
    /// permanent slot that has left the policy stays on the primary, because its client may still need it.
    private static SlotPlan maintain(Assignment assignment, Settings settings, Server server, List<String> copies) {
        ClusterView view = assignment.view();
        boolean primary = view.isPrimary(assignment.self());
        List<String> permanent = primary ? view.policy().overrides().permanentSlots() : List.of();
        // Without use_replication_slots, a disconnected member may still be configured to use its slot.
        List<String> members = slotsOf(downstream(view, assignment.self())
                .filter(member -> settings.memberSlots()
                        || !server.attached().contains(member.profile().name() + ":streaming")));
        Set<String> kept = union(
                members, permanent, copies, server.slotsThat(Slot::logicalCopy).toList());
        List<String> known = slotsOf(view.servers().stream());
        Predicate<String> own = name ->
                server.owned().contains(name) || (isManaged(name) && (settings.memberSlots() || known.contains(name)));
        Predicate<Slot> expendable = slot -> isManaged(slot.name())
                ? slot.use() == Use.IDLE
                : slot.use() != Use.ACTIVE && !primary && server.role() == Role.STANDBY;
        List<String> drop = Stream.concat(
                        server.slotsThat(expendable).filter(name -> own.test(name) && !kept.contains(name)),
                        PatroniSlots.obsolete(view, assignment.self(), settings.patroniMembers(), server).stream())
                .toList();
        Set<String> create = union(
                settings.memberSlots() ? members : List.of(), server.role() == Role.PRIMARY ? permanent : List.of());
        // A standby replaces its own lost slot, when it is cloned.
        server.slotsThat(slot -> !slot.withoutWal() || !permanent.contains(slot.name()))
                .forEach(create::remove);
        return new SlotPlan(List.copyOf(create), drop, copies, union(kept, remainingMemberSlots(server, drop)));
    }

    /// Ends pgbaton's ownership. A primary's slots and those in use go to the administrator. The others would retain
    /// WAL without limit once the server receives any.
    private static SlotPlan release(Assignment assignment, Settings settings, Server server) {
        ClusterView view = assignment.view();
        boolean external = assignment.mode() == NodeMode.EXTERNAL;
        if (server.role() == Role.PRIMARY || view.isPrimary(assignment.self())) {
            return new SlotPlan(List.of(), List.of(), List.of(), Set.of());
        }
        if (!external && !server.streams() && view.primary().isEmpty()) {
            // The fenced primary of a removed cluster may be registered again.
            return new SlotPlan(List.of(), List.of(), List.of(), server.owned());
        }
        List<String> members = slotsOf(downstream(view, assignment.self()));
        List<String> drop = server.slotsThat(slot -> slot.use() != Use.ACTIVE
                        && !members.contains(slot.name())
                        && (server.owned().contains(slot.name())
                                || (external && settings.memberSlots() && isManaged(slot.name()))))
                .toList();
        // The followers of a standby cluster are about to leave their slots.
        return new SlotPlan(
                List.of(), drop, List.of(), external ? union(remainingMemberSlots(server, drop)) : Set.of());
    }

    private static List<String> remainingMemberSlots(Server server, List<String> dropped) {
        return server.slotsThat(slot -> isManaged(slot.name()) && server.owned().contains(slot.name()))
                .filter(name -> !dropped.contains(name))
                .toList();
    }

    private static List<String> slotsOf(Stream<ClusterView.Member> members) {
        return members.map(member -> nameFor(member.node())).toList();
    }

    @SafeVarargs
    private static Set<String> union(Collection<String>... parts) {
        Set<String> all = new TreeSet<>();
        for (Collection<String> part : parts) {
            all.addAll(part);
        }
        return all;
    }

    /// Returns the servers that stream from `self`. A member without an upstream streams from the primary.
    static Stream<ClusterView.Member> downstream(ClusterView view, NodeId self) {
        return view.primary().stream()
                .flatMap(primary -> view.servers().stream()
                        .filter(member ->
                                !member.node().equals(self) && !member.node().equals(primary))
                        .filter(member -> self.equals(Objects.requireNonNullElse(member.upstream(), primary))));
    }

    /// Returns `current`, this node's `synchronized_standby_slots`, with the managed slots replaced by those of the
    /// electable standbys. A list without managed slots is changed only if failover slots are `enabled`.
    ///
    /// A standby lists no managed slots. It does not have them, and some minor versions cannot start a parallel
    /// worker while a listed slot is missing.
    public static List<String> synchronizedSlots(ClusterView view, NodeId self, List<String> current, boolean enabled) {
        if (!enabled && current.stream().noneMatch(SlotPlan::isManaged)) {
            return current;
        }
        Stream<String> standbys = view.members().stream()
                .filter(member -> view.isPrimary(self) && member.electable() && !view.isPrimary(member.node()))
                .map(member -> nameFor(member.node()));
        return Stream.concat(current.stream().filter(slot -> !isManaged(slot)), standbys)
                .toList();
    }
}
