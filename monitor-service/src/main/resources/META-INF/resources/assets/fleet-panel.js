// @ts-check
// A collapsible list on the fleet page, which shows the clusters that need attention first.
import { el, say } from "./dom.js";

const MAX_ROWS = 50;

/**
 * Returns a function that shows the clusters which match the page's filters.
 * @template {{ name: string }} C
 * @param {string} id the ID of a details element
 * @param {{ needsAttention: (cluster: C) => boolean, summary: (count: number, total: number) => string,
 *   state: (cluster: C) => unknown, row: (cluster: C) => Node }} content `state` returns the values that a row shows
 * @returns {(clusters: C[]) => void}
 */
export function clusterPanel(id, { needsAttention, summary, state, row }) {
  const panel = /** @type {HTMLDetailsElement} */ (document.getElementById(id));
  const list = /** @type {HTMLElement} */ (panel.querySelector("ul"));
  /** @type {C[]} */
  let selected = [];
  let shown = "";

  function render() {
    const first = selected.filter(needsAttention);
    panel.hidden = selected.length === 0;
    say(panel.querySelector("summary"), summary(first.length, selected.length));
    if (!panel.open) return;
    const rows = [...first, ...selected.filter((cluster) => !needsAttention(cluster))].slice(0, MAX_ROWS);
    const content = JSON.stringify([selected.length, rows.map((cluster) => [cluster.name, state(cluster)])]);
    if (content === shown) return;
    shown = content;
    list.replaceChildren(...rows.map(row));
    if (selected.length > MAX_ROWS) list.append(el("li.empty", {}, `Search to find the other ${selected.length - MAX_ROWS} clusters.`));
  }

  panel.addEventListener("toggle", render);
  return (clusters) => {
    selected = clusters;
    render();
  };
}
