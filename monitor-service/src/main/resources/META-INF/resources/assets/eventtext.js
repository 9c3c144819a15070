// @ts-check
// Titles and descriptions of events, as the web UI displays them. Does not use the DOM.

/**
 * The fields of an event that this module reads.
 *
 * @typedef {object} ClusterEvent
 * @property {{ kind: string }} subject
 * @property {{ details: string, data?: Record<string, string> }} outcome
 */

/**
 * An operator request, which audit events store as JSON in `data.action`.
 *
 * @typedef {object} OperatorRequest
 * @property {string} type
 * @property {number} [node] the node that the request applies to
 * @property {number} [to] the node to promote
 * @property {string} [action] the action of a `serve-node` request
 */

/**
 * The title of every event type.
 *
 * @type {Readonly<Record<string, string>>}
 */
export const EVENT_TITLES = {
  primary_register: "Primary registered",
  standby_register: "Standby registered",
  standby_unregister: "Standby unregistered",
  witness_register: "Witness registered",
  witness_unregister: "Witness unregistered",
  standby_clone: "Standby cloned",
  standby_promote: "Standby promoted",
  standby_follow: "Upstream changed",
  standby_switchover: "Switchover completed",
  switchover_planned: "Switchover schedule changed",
  node_rejoin: "Node rejoined",
  node_service: "Server action performed",
  node_fenced: "Node fenced",
  failover_started: "Failover started",
  failover_promote: "Failover completed",
  failover_follow: "Standby reattached",
  failover_refused: "Failover blocked",
  failover_aborted: "Failover aborted",
  failover_halted: "Cluster halted",
  failover_paused: "Automatic failover paused",
  failover_resumed: "Automatic failover resumed",
  failover_acknowledged: "Failover acknowledged",
  view_restored: "Cluster view restored",
  cluster_labelled: "Labels changed",
  node_tagged: "Tags changed",
  logical_subscriber_ahead: "Logical subscriber is ahead of the primary",
  operation_changed: "Operation status changed",
  operation_planned: "Restart or switchover planned",
  operation_cancelled: "Planned operation canceled",
  operation_applied: "Operation completed",
  operation_failed: "Operation failed",
  role_hook_failed: "Role change command failed",
  cluster_removed: "Cluster removed",
  cluster_detached: "Cluster detached",
  cluster_attached: "Cluster attached",
  term_adopted: "Term adopted after an outage",
  synchronous_changed: "Synchronous standbys changed",
  synchronous_degraded: "Synchronous replication degraded",
  decision_explained: "Decision recorded",
  promote_error: "Promotion failed",
  primary_agent_unreachable: "Primary agent unreachable",
  server_down: "Server down",
  server_up: "Server up",
  server_degraded: "Server degraded",
  agent_turned_away: "Agent connection rejected",
  server_restored: "Server recovered",
  setting_overruled: "Setting overridden",
  archive_gap: "Gap in the WAL archive",
  unlogged_tables_reset: "Unlogged tables emptied",
  kafka_unreachable: "Kafka unreachable",
  kafka_restored: "Kafka restored",
  standby_failure: "Standby down",
  standby_recovery: "Standby recovered",
  child_node_disconnect: "Standby disconnected",
  child_node_reconnect: "Standby reconnected",
  child_node_new_connect: "Standby connected",
  agent_start: "Agent started",
  agent_shutdown: "Agent stopped",
  agent_refused: "Operation refused by agent",
  request_accepted: "Request accepted",
  request_step: "Request step completed",
  request_refused: "Request rejected",
  request_failed: "Request failed",
  cluster_cleanup: "History cleaned up",
  delivery_exhausted: "Notification delivery failed",
  incident_acknowledged: "Incident acknowledged",
  incident_resolved: "Incident resolved",
  finding_opened: "Finding opened",
  finding_resolved: "Finding resolved",
  access_granted: "Access granted",
  access_denied: "Access denied",
  signature_refused: "Signature rejected",
  node_enrolled: "Node enrolled",
  credentials_revoked: "Credentials revoked",
  key_rotated: "Key rotated",
  config_insecure: "Insecure configuration",
};

/**
 * Describes each type of operator request as a noun phrase. `node` is empty if the request names no node.
 *
 * @type {Readonly<Record<string, (node: string, request: OperatorRequest) => string>>}
 */
const REQUEST_PHRASES = {
  "register-primary": (node) => `registration of ${node} as the primary`,
  "register-node": (node) => `registration of ${node}`,
  "unregister-node": (node) => `removal of ${node}`,
  "switchover": (node) => (node ? `a switchover to ${node}` : "a switchover"),
  "cancel-switchover": () => "cancellation of the scheduled switchover",
  "clone-standby": (node) => `a clone of ${node}`,
  "rejoin-node": (node) => `a rejoin of ${node}`,
  "promote-standby": (node) => `promotion of ${node}`,
  "follow-upstream": (node) => `an upstream change for ${node}`,
  "serve-node": (node, { action }) => `a ${(action ?? "service action").toLowerCase()} of ${node}`,
  "pause": () => "a pause of automatic failover",
  "resume": () => "resumption of automatic failover",
  "acknowledge": () => "acknowledgment of the last failover",
  "accept-loss": (node) => `${node ? `promotion of ${node}` : "a promotion"} despite possible data loss`,
  "label-cluster": () => "a label change",
  "reregister-primary": (node) => `forced registration of ${node} as the primary`,
  "remove-cluster": () => "removal of the cluster",
  "detach-cluster": () => "detachment of the cluster",
  "attach-cluster": () => "attachment of the cluster",
};

/**
 * Returns the title of an event type. A type from a newer version is titled with its name.
 *
 * @param {string} kind
 * @returns {string}
 */
export function eventTitle(kind) {
  if (Object.hasOwn(EVENT_TITLES, kind)) return EVENT_TITLES[kind];
  return kind.charAt(0).toUpperCase() + kind.slice(1).replaceAll("_", " ");
}

/**
 * Returns the text below an event's title. An audited operator request is described in words instead of JSON.
 *
 * @param {ClusterEvent} event
 * @param {(id: number) => string} [nodeName] returns the display name of a node
 * @returns {string}
 */
export function eventDetails({ subject, outcome }, nodeName = (id) => `node ${id}`) {
  const { principal = "A user", action = "", why } = outcome.data ?? {};
  if (!action.startsWith("{")) return outcome.details;
  const request = describeRequest(action, nodeName);
  return subject.kind === "access_denied"
    ? `${principal} was not authorized to request ${request}${why ? `: ${why}` : "."}`
    : `${principal} requested ${request}.`;
}

/**
 * @param {string} json an operator request, possibly truncated or of an unknown type
 * @param {(id: number) => string} nodeName
 * @returns {string}
 */
function describeRequest(json, nodeName) {
  /** @type {OperatorRequest} */
  let request;
  try {
    request = JSON.parse(json);
  } catch {
    return "an operation";
  }
  if (!Object.hasOwn(REQUEST_PHRASES, request.type)) return "an operation";
  const id = request.node ?? request.to;
  return REQUEST_PHRASES[request.type](id == null ? "" : nodeName(id), request);
}

/**
 * Returns whether an event list includes audit events. A filter on an event type always does, because that type may be
 * an audit event.
 *
 * @param {{ audit?: string, event?: string }} filter the values of the filter form
 * @returns {boolean}
 */
export function includesAudit({ audit, event }) {
  return audit === "true" || Boolean(event);
}
