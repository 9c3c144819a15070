// @ts-check
// The dialogs that preview and start a rolling restart, an evacuation or a drill.
import { post } from "./api.js";
import { openDialog } from "./dialog.js";

/**
 * @typedef {Record<string, string | boolean>} Values
 * @typedef {{ cluster: string, stage: string, message: string, warnings?: string[] }} ClusterPlan
 * @typedef {{ title: string, text: string, fields: object[], action: (values: Values) => object }} OperationKind
 */

const MAX_PLANS_SHOWN = 20;
const CLUSTERS = { name: "clusters", label: "Clusters, such as orders, eu-* or *", required: true };
const PARALLEL = { name: "parallel", label: "Clusters at a time", type: "number", value: 1, min: 1, max: 500, required: true };
const STAGES = [
  { name: "first", label: "Clusters in a first stage (optional)", type: "number", min: 1, max: 12000 },
  { name: "wait", label: "Minutes to watch the first stage", type: "number", value: 15, min: 1, max: 43200, required: true },
];
const IGNORE_WINDOW = { name: "ignoreWindow", label: "Ignore maintenance windows", type: "checkbox" };
/** @type {Record<string, OperationKind>} */
const KINDS = {
  restart: {
    title: "Rolling restart",
    text: "Restarts the standbys one at a time, and then the primary. Clients are disconnected.",
    fields: [
      { name: "pending", label: "Only servers with a pending restart", type: "checkbox" },
      { name: "outdated", label: "Only servers whose programs or libraries were replaced", type: "checkbox" },
    ],
    action: ({ pending, outdated }) => ({ type: "restart", pending, outdated }),
  },
  evacuate: {
    title: "Evacuation",
    text: "Moves the primaries away, and excludes the nodes there from elections until you run pgbaton fleet restore.",
    fields: [
      { name: "kind", label: "Evacuate a", options: [["location", "Location"], ["host", "Host"]] },
      { name: "place", label: "Its name", required: true },
    ],
    action: ({ kind, place }) => ({ type: "evacuate", place: { [String(kind)]: place } }),
  },
  drill: {
    title: "Drill",
    text: "Switches over, runs the node's drill check and switches back. Clients are disconnected twice.",
    fields: [],
    action: () => ({ type: "drill" }),
  },
};

/**
 * @param {OperationKind} kind
 * @param {Values} values
 * @param {boolean} dryRun
 * @returns {Promise<{ operation: { id: string }, clusters: ClusterPlan[] }>}
 */
function submit(kind, values, dryRun) {
  return post("/api/v1/operations", {
    by: "web UI",
    dryRun,
    selector: { name: values.clusters },
    action: kind.action(values),
    parallel: Number(values.parallel),
    ignoreWindow: values.ignoreWindow,
    stages: values.first ? { first: Number(values.first), waitSeconds: 60 * Number(values.wait) } : undefined,
  });
}

/**
 * Lists the clusters that are not ready first, and then those with a warning.
 * @param {ClusterPlan[]} plans
 */
function preview(plans) {
  const urgency = (/** @type {ClusterPlan} */ plan) => (plan.stage === "FAILED" ? 2 : Math.min(plan.warnings?.length ?? 0, 1));
  const lines = [...plans].sort((a, b) => urgency(b) - urgency(a)).slice(0, MAX_PLANS_SHOWN)
    .map(({ cluster, message }) => `${cluster}: ${message}`);
  if (plans.length > lines.length) lines.push(`and ${plans.length - lines.length} more clusters`);
  return { good: plans.every(({ stage }) => stage !== "FAILED"), lines };
}

for (const [name, kind] of Object.entries(KINDS)) {
  document.getElementById("start-" + name)?.addEventListener("click", () => openDialog({
    title: kind.title,
    text: kind.text,
    // The untyped dialog module infers this type from its default value.
    fields: /** @type {never[]} */ ([CLUSTERS, ...kind.fields, PARALLEL, ...STAGES, IGNORE_WINDOW]),
    button: "Start",
    check: async (/** @type {Values} */ values) => preview((await submit(kind, values, true)).clusters),
    act: async (/** @type {Values} */ values) =>
      ({ good: true, lines: [`Operation ${(await submit(kind, values, false)).operation.id} has started.`] }),
  }));
}
