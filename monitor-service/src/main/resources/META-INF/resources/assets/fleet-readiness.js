// @ts-check
// Lists the clusters that would not survive a failover, and each cluster's last successful drill.
import { el, millis, say, sign, when, withCode } from "./dom.js";

/**
 * @typedef {{ ready: boolean, obstacles?: string[], lastDrill?: { at: string, gapMillis?: number } }} Outlook
 * @typedef {{ name: string, failover: Outlook }} Cluster
 */

const MAX_ROWS = 50;
const panel = /** @type {HTMLDetailsElement} */ (document.getElementById("failover-readiness"));
const list = /** @type {HTMLElement} */ (panel.querySelector("ul"));
/** @type {Cluster[]} */
let selected = [];
let shown = "";

/** @param {Cluster} cluster */
function row({ name, failover: { ready, obstacles = [], lastDrill } }) {
  const gap = lastDrill?.gapMillis == null ? "" : `, writes paused for ${millis(lastDrill.gapMillis)}`;
  return el(ready ? "li.i-resolved" : "li.i-open", { "data-testid": "readiness-" + name },
    el("span.pill", {}, sign(ready ? "check" : "cross"), ready ? "ready" : "not ready"),
    el("div", {}, el("a", { href: "/clusters/" + name }, el("b", {}, name)), ...obstacles.map((text) => el("p.sub", {}, ...withCode(text)))),
    lastDrill ? el("span", {}, "Last drill ", when(lastDrill.at), gap) : el("span", {}, "No drill yet"));
}

function render() {
  const unready = selected.filter(({ failover }) => !failover.ready);
  panel.hidden = selected.length === 0;
  say(panel.querySelector("summary"), `${unready.length} of ${selected.length} clusters would not survive a failover now`);
  if (!panel.open) return;
  const rows = [...unready, ...selected.filter(({ failover }) => failover.ready)].slice(0, MAX_ROWS);
  const content = JSON.stringify([selected.length, rows.map(({ name, failover }) => [name, failover])]);
  if (content === shown) return;
  shown = content;
  list.replaceChildren(...rows.map(row));
  if (selected.length > MAX_ROWS) list.append(el("li.empty", {}, `Search to find the other ${selected.length - MAX_ROWS} clusters.`));
}

/** @param {Cluster[]} clusters the clusters that match the page's filters */
export function showReadiness(clusters) {
  selected = clusters;
  render();
}

panel.addEventListener("toggle", render);
