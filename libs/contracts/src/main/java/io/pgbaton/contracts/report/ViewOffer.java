package io.pgbaton.contracts.report;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;

/// The view that an agent has stored, sent while the decision log has none (rule O6). `view` is its JSON
/// document. `boot` identifies the run of the agent (see [Heartbeat.Beat]). `leaseHeld` is true when the agent held
/// the primary's lease after it found the log lost, which proves that no other node was promoted under a later view.
public record ViewOffer(ClusterId cluster, NodeId node, String boot, String view, boolean leaseHeld)
        implements Report {}
