// What a person may ask of a cluster. Each is first asked as a dry run, which the dialog shows.
import { get, post } from "./api.js";
import { openDialog } from "./dialog.js";

const ASK_AGAIN_MS = 400;
const LONGEST_MS = 10 * 60_000;
const BY = "web UI";

const freshId = () => [...crypto.getRandomValues(new Uint8Array(16))].map((byte) => byte.toString(16).padStart(2, "0")).join("");
const pause = (ms) => new Promise((done) => setTimeout(done, ms));

/** Sends a wish and waits until it is done; any instance of the failover service takes it and tells how far it is. */
async function ask(cluster, wish, dryRun, tell = () => {}) {
  const end = Date.now() + LONGEST_MS;
  let status = await post(`/api/v1/clusters/${cluster}/requests`, { by: BY, dryRun, id: freshId(), wish });
  while (status.state === "RUNNING" && Date.now() < end) {
    tell(linesOf(status));
    await pause(ASK_AGAIN_MS);
    // an instance that has just started does not know it yet
    status = await get("/api/v1/requests/" + status.id).catch(() => status);
  }
  const lines = linesOf(status);
  return status.state === "RUNNING" ? { good: null, lines: [...lines, "The request is still running. Check the events for the result."] }
    : { good: status.state === "DONE", lines: lines.length ? lines : [status.state === "DONE" ? "Request completed." : "Request rejected."] };
}

const linesOf = (status) => (status.steps ?? []).map((step) => step.text);

/** Deletes for some seconds at a time. */
async function cleanUp(cluster, { days }, dryRun, tell = () => {}) {
  let deleted = 0;
  for (;;) {
    const done = await post("/api/v1/history/cleanup", { cluster, keepDays: Number(days), asked: { by: BY, dryRun },
      deletedBefore: deleted });
    deleted += done.samples;
    const line = `${deleted.toLocaleString()} samples older than ${days} days ${dryRun ? "would be deleted" : "were deleted"}.`;
    if (dryRun || done.complete) return { good: true, lines: [line] };
    tell([line]);
  }
}

const standbys = () => [...document.querySelectorAll("#topology [data-role=standby]")]
  .map((node) => [node.dataset.node, node.dataset.name]);
const isAdmin = () => document.querySelector("[data-action=cleanup]") !== null;
const inHours = (hours) => new Date(Date.now() + hours * 3600_000).toISOString();

const WISHES = {
  switchover: {
    title: "Switch over",
    text: "Shuts down the primary cleanly and promotes a standby. Writes are briefly unavailable.",
    fields: () => [
      { name: "to", label: "New primary", options: [["", "Best available standby"], ...standbys()] },
      ...(isAdmin() ? [{ name: "force", type: "checkbox", label: "Force the switchover even if it may cause a longer outage" }] : [])],
    wish: ({ to, force }) => ({ type: "switchover", ...(to && { to: Number(to) }), ...(force && { force }) }),
  },
  pause: {
    title: "Pause",
    text: "Disables automatic failover until the pause ends. Operator requests are still executed.",
    fields: () => [
      { name: "reason", label: "Reason", required: true, maxlength: 200 },
      { name: "hours", label: "Duration", options: [["1", "1 hour"], ["4", "4 hours"], ["24", "1 day"], ["", "Until resumed"]] }],
    wish: ({ reason, hours }) => ({ type: "pause", reason, ...(hours && { until: inHours(hours) }) }),
  },
  resume: {
    title: "Resume",
    text: "Ends the pause and enables automatic failover.",
    wish: () => ({ type: "resume" }),
  },
  acknowledge: {
    title: "Acknowledge",
    text: "Acknowledges the last failover, so that the next automatic failover is not delayed.",
    wish: () => ({ type: "acknowledge" }),
  },
};

function open(cluster, action) {
  if (action === "cleanup") {
    openDialog({ title: `Clean up the history of ${cluster}`, text: "Deletes old replication lag samples before their retention period ends. Events are kept.",
      button: "Delete", fields: [{ name: "days", type: "number", label: "Days to keep", value: 30, min: 0, max: 36500, required: true }],
      check: (values) => cleanUp(cluster, values, true), act: (values, tell) => cleanUp(cluster, values, false, tell) });
    return;
  }
  const { title, text, fields = () => [], wish } = WISHES[action];
  openDialog({ title: `${title}: ${cluster}`, text, fields: fields(), button: title,
    check: (values) => ask(cluster, wish(values), true),
    act: (values, tell) => ask(cluster, wish(values), false, tell) });
}

export function offerActions(cluster) {
  document.addEventListener("click", (event) => {
    const button = event.target.closest("[data-action]");
    if (button) open(cluster, button.dataset.action);
  });
}
