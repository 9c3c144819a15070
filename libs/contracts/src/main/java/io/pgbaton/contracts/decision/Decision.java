package io.pgbaton.contracts.decision;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.report.ArchiveBacklog;
import io.pgbaton.contracts.report.PrimaryPosition;
import io.pgbaton.contracts.request.CloneOptions;
import io.pgbaton.contracts.request.ServiceAction;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A record in the decision log, `pgbaton.decisions`: a view, a command of the failover service, or a primary's
/// claim. The order of the log is authoritative.
///
/// Every record except a [Claim] gives in `basedOn` the view version that it is based on. A [ViewChanged] is valid
/// if `basedOn` is the current version (zero if there is none) and its own version is `basedOn + 1`. A command is
/// valid if `basedOn` is the current version. All consumers ignore other records, so the first record in log order
/// wins (rule O4).
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Decision.ViewChanged.class, name = "view"),
    @JsonSubTypes.Type(value = Decision.Freeze.class, name = "freeze"),
    @JsonSubTypes.Type(value = Decision.Claim.class, name = "claim"),
    @JsonSubTypes.Type(value = Decision.Promote.class, name = "promote"),
    @JsonSubTypes.Type(value = Decision.Follow.class, name = "follow"),
    @JsonSubTypes.Type(value = Decision.Rejoin.class, name = "rejoin"),
    @JsonSubTypes.Type(value = Decision.Fence.class, name = "fence"),
    @JsonSubTypes.Type(value = Decision.Clone.class, name = "clone"),
    @JsonSubTypes.Type(value = Decision.Start.class, name = "start"),
    @JsonSubTypes.Type(value = Decision.Stop.class, name = "stop"),
    @JsonSubTypes.Type(value = Decision.Serve.class, name = "serve"),
    @JsonSubTypes.Type(value = Decision.Inspect.class, name = "inspect"),
})
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public sealed interface Decision {

    ClusterId cluster();

    long basedOn();

    Term term();

    /// A new version of the view, with the reason for the change.
    record ViewChanged(ClusterView view, long basedOn, Reason reason, String explanation) implements Decision {
        @Override
        public ClusterId cluster() {
            return view.cluster();
        }

        @Override
        public Term term() {
            return view.term();
        }
    }

    /// Starts the election of `term` (rule F4). Every server node, except a primary that is still writable,
    /// promises the term, stops receiving WAL and responds with a [FreezeAnswer]. `released` means that the old
    /// primary released its lease, so a node need not wait even if it was recently in contact with it (rule F3).
    record Freeze(ClusterId cluster, long basedOn, Term term, boolean released) implements Decision {}

    /// Starts or restarts the Kafka route of `node`'s lease for `term` (rule L1c). This is the only record in the
    /// decision log that an agent writes. It is valid if the preceding records show `node` as primary in `term` and
    /// no open election. Consumers also treat it as a heartbeat.
    ///
    /// `nonce` is unique, so that an agent recognizes its own claim. `basedOn` is the version that the agent has
    /// adopted and is informational. `position` is the end of the primary's WAL (rule F5b), null until the server
    /// is writable.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    record Claim(
            ClusterId cluster,
            long basedOn,
            Term term,
            NodeId node,
            String nonce,
            @Nullable PrimaryPosition position) implements Decision {

        @JsonCreator
        public Claim {}

        public Claim(ClusterId cluster, long basedOn, Term term, NodeId node, String nonce) {
            this(cluster, basedOn, term, node, nonce, null);
        }
    }

    /// Requests fresh facts from every agent (rule P7). It changes nothing, so it is valid under any view version.
    /// The agents return `token`, and also validate the input of `proposed`.
    record Inspect(
            ClusterId cluster,
            long basedOn,
            Term term,
            String token,
            @Nullable Operation proposed) implements Decision {}

    /// A command for one node.
    sealed interface NodeCommand extends Decision {
        NodeId node();
    }

    /// Promotes the node in `term` (rule F7). With `tail`, the node first fetches the WAL left on the old primary.
    /// `unarchived` is the WAL that the node must archive in place of the old primary (rule A1).
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    record Promote(
            ClusterId cluster,
            long basedOn,
            Term term,
            NodeId node,
            @Nullable Tail tail,
            @Nullable ArchiveBacklog unarchived)
            implements NodeCommand {

        @JsonCreator
        public Promote {}

        public Promote(ClusterId cluster, long basedOn, Term term, NodeId node, @Nullable Tail tail) {
            this(cluster, basedOn, term, node, tail, null);
        }
    }

    /// The remaining WAL of the old primary or another member, fetched from its agent at `url` (rule F5a). The fetch
    /// fails after `timeoutMillis` without progress. A candidate that cannot fetch a `required` tail completely
    /// gives up the term. `next` is the tail that the candidate fetches after this one.
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Tail(
            NodeId from,
            String url,
            long timeoutMillis,
            boolean required,
            @Nullable Tail next) {

        @JsonCreator
        public Tail {}

        public Tail(NodeId from, String url, long timeoutMillis, boolean required) {
            this(from, url, timeoutMillis, required, null);
        }

        /// Returns `first` and the tails that follow it.
        public static List<Tail> sequence(@Nullable Tail first) {
            return Stream.iterate(first, Objects::nonNull, Tail::next).toList();
        }
    }

    /// Makes the node stream from `upstream` (rule F8). This needs a reload, but no restart.
    record Follow(ClusterId cluster, long basedOn, Term term, NodeId node, NodeId upstream) implements NodeCommand {}

    /// Rejoins the node as a standby of `upstream`, with a rewind if the timelines have diverged. `cloneAllowed`
    /// permits a new base backup if a rewind is impossible (rule R2).
    record Rejoin(ClusterId cluster, long basedOn, Term term, NodeId node, Returning how) implements NodeCommand {}

    /// How a node rejoins. `request` is the operator request, or null for an automatic rejoin.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    record Returning(
            NodeId upstream, boolean cloneAllowed, @Nullable RequestId request) {

        public Returning(NodeId upstream, boolean cloneAllowed) {
            this(upstream, cloneAllowed, null);
        }
    }

    /// Stops the server cleanly and forbids writes in `term` or any earlier term (rule L4). The agent confirms with
    /// a heartbeat whose `fenced` is at least `term`.
    record Fence(ClusterId cluster, long basedOn, Term term, NodeId node) implements NodeCommand {}

    /// Clones `upstream` into an empty data directory and follows it. `request` distinguishes clone commands, so
    /// that a directory that is emptied later is not cloned again without a new request. `boot` is the agent
    /// process that was reporting when the request was accepted.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    record Clone(
            ClusterId cluster,
            long basedOn,
            Term term,
            NodeId node,
            NodeId upstream,
            @Nullable CloneOptions options,
            @Nullable RequestId request,
            @Nullable String boot)
            implements NodeCommand {

        @JsonCreator
        public Clone {}

        public Clone(
                ClusterId cluster,
                long basedOn,
                Term term,
                NodeId node,
                NodeId upstream,
                @Nullable CloneOptions options,
                @Nullable RequestId request) {
            this(cluster, basedOn, term, node, upstream, options, request, null);
        }

        public Clone(ClusterId cluster, long basedOn, Term term, NodeId node, NodeId upstream) {
            this(cluster, basedOn, term, node, upstream, null, null);
        }
    }

    /// Starts the server as a standby.
    record Start(ClusterId cluster, long basedOn, Term term, NodeId node) implements NodeCommand {}

    /// Stops a standby and keeps it stopped until a [Start].
    record Stop(ClusterId cluster, long basedOn, Term term, NodeId node) implements NodeCommand {}

    /// Performs a restart, reload or checkpoint once. Only an agent that is running when the command is written
    /// executes it; an agent started later does not. `request` distinguishes commands.
    record Serve(ClusterId cluster, long basedOn, Term term, NodeId node, Service service) implements NodeCommand {}

    /// `boot` is the agent process that was reporting when the request was accepted.
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Service(
            ServiceAction action,
            RequestId request,
            @Nullable String boot) {

        @JsonCreator
        public Service {}

        public Service(ServiceAction action, RequestId request) {
            this(action, request, null);
        }
    }
}
