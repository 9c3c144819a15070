// @ts-check
// Lists the clusters that would not survive a failover, and each cluster's last successful drill.
import { el, millis, sign, when, withCode } from "./dom.js";
import { clusterPanel } from "./fleet-panel.js";

/**
 * @typedef {{ ready: boolean, obstacles?: string[], lastDrill?: { at: string, gapMillis?: number } }} Outlook
 * @typedef {{ name: string, failover: Outlook }} Cluster
 */

/** @param {Cluster} cluster */
function row({ name, failover: { ready, obstacles = [], lastDrill } }) {
  const gap = lastDrill?.gapMillis == null ? "" : `, writes paused for ${millis(lastDrill.gapMillis)}`;
  return el(ready ? "li.i-resolved" : "li.i-open", { "data-testid": "readiness-" + name },
    el("span.pill", {}, sign(ready ? "check" : "cross"), ready ? "ready" : "not ready"),
    el("div", {}, el("a", { href: "/clusters/" + name }, el("b", {}, name)), ...obstacles.map((text) => el("p.sub", {}, ...withCode(text)))),
    lastDrill ? el("span", {}, "Last drill ", when(lastDrill.at), gap) : el("span", {}, "No drill yet"));
}

export const showReadiness = clusterPanel("failover-readiness", {
  needsAttention: (/** @type {Cluster} */ { failover }) => !failover.ready,
  summary: (count, total) => `${count} of ${total} clusters would not survive a failover now`,
  state: ({ failover }) => failover,
  row,
});
