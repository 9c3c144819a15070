// @ts-check
// Shows the progress of operations, and lets an operator pause, resume or cancel them.
import { get, post } from "./api.js";
import { el, sign, when } from "./dom.js";
import { listen } from "./live.js";

/**
 * @typedef {{ cluster: string, stage: string, message: string }} ClusterProgress
 * @typedef {{ id: string, by: string, created: string, at?: string, size: number }} Operation
 * @typedef {{ operation: Operation, description: string, status: string, finished: number, problem?: string,
 *   clusters: ClusterProgress[] }} OperationStatus
 */

const POLL_MS = 1000;
/** @type {Record<string, { style: string, icon: string, signals: string[] }>} */
const STATUSES = {
  PREPARING: { style: "acknowledged", icon: "swap", signals: ["Cancel"] },
  SCHEDULED: { style: "silence", icon: "pause", signals: ["Pause", "Cancel"] },
  RUNNING: { style: "acknowledged", icon: "swap", signals: ["Pause", "Cancel"] },
  PAUSED: { style: "silence", icon: "pause", signals: ["Resume", "Cancel"] },
  FAILED: { style: "open", icon: "cross", signals: ["Resume", "Skip", "Cancel"] },
  DONE: { style: "resolved", icon: "check", signals: [] },
};
const list = /** @type {HTMLElement} */ (document.getElementById("operations"));
const problem = /** @type {HTMLElement} */ (document.getElementById("problem"));
let shown = "";
let refusal = "";

/** @param {string} text */
function showProblem(text) {
  if (problem.textContent !== text) problem.textContent = text;
  problem.hidden = !text;
}

/**
 * @param {string} id
 * @param {string} signal
 */
async function send(id, signal) {
  refusal = await post(`/api/v1/operations/${id}/signals`, { by: "web UI", signal }).then(() => "", (error) => error.message);
  showProblem(refusal);
}

/** @param {OperationStatus} status */
function row({ operation, description, status, finished, problem: cause, clusters }) {
  const { style, icon, signals } = STATUSES[status] ?? { style: "silence", icon: "cross", signals: [] };
  const buttons = (list.dataset.operates === "true" ? signals : []).flatMap((signal) =>
    [el("button", { type: "button", id: `${signal}-${operation.id}`, click: () => send(operation.id, signal) }, signal), " "]);
  const active = clusters.filter(({ stage }) => stage !== "FAILED").map(({ cluster, message }) =>
    el("p.sub", {}, el("a", { href: "/clusters/" + cluster }, cluster), ": ", message));
  return el("li.i-" + style, { "data-testid": "operation-" + operation.id },
    el("span.pill", {}, sign(icon), status.toLowerCase()),
    el("div", {}, el("b", {}, description),
      el("p.sub", {}, el("progress", { value: finished, max: operation.size, "aria-label": "Finished clusters" }),
        ` ${finished} of ${operation.size} clusters · ${operation.by} · `, el("code", {}, operation.id)),
      cause && el("p", {}, cause), ...active),
    when(operation.at ?? operation.created), el("span", {}, ...buttons));
}

/** @param {OperationStatus[]} operations */
function render(operations) {
  if (JSON.stringify(operations) === shown) return;
  shown = JSON.stringify(operations);
  const focused = document.activeElement?.id;
  list.replaceChildren(...(operations.length ? operations.map(row) : [el("li.empty", {}, "No recent operations.")]));
  if (focused) document.getElementById(focused)?.focus();
}

async function poll() {
  if (!document.hidden) {
    showProblem(await get("/api/v1/operations").then(render).then(() => refusal, (error) => error.message));
  }
  setTimeout(poll, POLL_MS);
}

// The stream drives the connection indicator. Not every step emits an event, so the list is polled.
listen("/live/events", [], () => {});
await poll();
