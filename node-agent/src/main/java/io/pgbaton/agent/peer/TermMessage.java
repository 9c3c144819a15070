package io.pgbaton.agent.peer;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Heartbeat;
import org.jspecify.annotations.Nullable;

/// The JSON messages with which agents agree on a provisional term (rules T1, T2). They are authenticated like grants.
public final class TermMessage {

    public static final String PATH = "/api/v1/lease/term";

    private TermMessage() {}

    /// A view that its primary proposes. Without `binding`, the recipient only reports whether it would accept.
    public record Request(ClusterView view, boolean binding, String nonce) {}

    /// The position of one node.
    ///
    /// @param objection why the node refuses the view, or null
    /// @param highest the highest term that it has promised or read
    public record Response(@Nullable String objection, Term highest, Heartbeat heartbeat) {}
}
