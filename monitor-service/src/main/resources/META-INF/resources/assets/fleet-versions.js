// @ts-check
// Lists each cluster's running PostgreSQL versions, and the servers that need a restart after an update.
import { el, sign } from "./dom.js";
import { clusterPanel } from "./fleet-panel.js";

/** @typedef {{ name: string, versions?: string[], outdated?: string[] }} Cluster */

/** @param {Cluster} cluster */
function row({ name, versions = [], outdated = [] }) {
  return el(outdated.length ? "li.i-acknowledged" : "li.i-silence", { "data-testid": "version-" + name },
    el("span.pill", {}, outdated.length ? sign("triangle") : null, versions.join(", ") || "unknown"),
    el("div", {}, el("a", { href: "/clusters/" + name }, el("b", {}, name))),
    el("span", {}, outdated.length ? "Outdated: " + outdated.join(", ") : ""));
}

export const showVersions = clusterPanel("versions", {
  needsAttention: (/** @type {Cluster} */ { outdated = [] }) => outdated.length > 0,
  summary: (count, total) => `Versions: ${count} of ${total} clusters have outdated servers`,
  state: ({ versions, outdated }) => [versions, outdated],
  row,
});
