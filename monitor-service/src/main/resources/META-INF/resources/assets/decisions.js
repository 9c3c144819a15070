// A decision step by step: what was noticed, ordered, promised and chosen, when, and what it cost clients.
import { getRows } from "./api.js";
import { absolute, bytes, el, millis, sign, when } from "./dom.js";

/** In their order; each lasts from the one before it. */
const PHASES = [
  ["detected", "Failure detected"],
  ["frozen", "Replication stopped on standbys"],
  ["answered", "First standby responded"],
  ["decided", "New primary elected"],
  ["promoted", "Primary accepting writes"],
];
const KINDS = { FAILOVER: "Failover", SWITCHOVER: "Switchover", REAFFIRMED: "Primary retained",
  REFUSED: "No action taken", HALTED: "Halted" };

function stepsOf({ phases = {}, answers = [] }) {
  const steps = [];
  let from = 0;
  for (const [name, words] of PHASES) {
    if (phases[name] == null) continue;
    steps.push({ words, from, to: phases[name] });
    if (name === "answered") {
      for (const one of answers) steps.push({ words: one.name + " responded", from: phases.frozen ?? from, to: one.readMillis, why: one.steps });
    }
    from = phases[name];
  }
  return steps;
}

/** Bars on one axis, each with its words and its time. */
function timeline(explained) {
  const steps = stepsOf(explained);
  const whole = Math.max(1, ...steps.map((step) => step.to));
  return el("ol.steps", {}, ...steps.map((step) => {
    const bar = el("span.lasted");
    bar.style.left = (100 * step.from) / whole + "%";
    bar.style.width = Math.max(0.6, (100 * (step.to - step.from)) / whole) + "%";
    const parts = Object.entries(step.why ?? {}).filter(([, ms]) => ms > 0).map(([name, ms]) => `${name} ${ms} ms`);
    return el("li" + (step.why ? ".part" : ""), { title: parts.join(", ") },
      el("span.step", {}, step.words), el("span.track", { "aria-hidden": "true" }, bar),
      el("span.took", {}, el("b", {}, millis(step.to - step.from)), ` at ${millis(step.to)}`));
  }));
}

function costs({ decided, phases = {} }) {
  const gap = decided.change.gapBytes;
  const nobody = decided.change.chosen == null;
  const away = nobody ? "No node was promoted, so writes are unavailable."
    : decided.reason === "PRIMARY_CAME_BACK" ? "The primary kept its role."
      : phases.promoted == null ? "The duration of the outage is unknown."
        : decided.kind === "SWITCHOVER" ? `Writes were paused for ${millis(phases.promoted)}.`
          : `Writes were unavailable for ${millis(phases.promoted)}.`;
  const lost = gap == null ? "The amount of data loss is unknown."
    : gap === 0 ? "No data loss was detected."
      : `${bytes(gap)} of the old primary's WAL ${nobody ? "would be" : "was"} lost.`;
  return el("p.costs", {}, sign(nobody || gap > 0 ? "triangle" : "check"), el("span", {}, away + " " + lost));
}

function candidates(explained) {
  return el("ul.candidates", {}, ...(explained.candidates ?? []).map((one) => el("li", {},
    sign(one.chosen ? "check" : "dot"), el("b", {}, one.name ?? "node " + one.node),
    el("span", {}, one.why ?? "", one.end ? el("span.mono", {}, " " + one.end) : ""))));
}

function evidence(explained) {
  return el("details", {}, el("summary", {}, "Evidence"), el("ul.evidence", {}, ...(explained.evidence ?? []).map((one) =>
    el("li", {}, el("b", {}, one.name ?? "node " + one.observer), " " + (one.says ?? ""),
      el("span.sub", {}, one.ageMillis == null ? "no heartbeat received" : millis(one.ageMillis) + " old")))));
}

function account(explained) {
  return el("article", { "data-testid": "decision", "data-kind": explained.decided.kind },
    el("p.summary", {}, explained.decided.summary), costs(explained), timeline(explained),
    explained.waitedFor ? el("p.sub", {}, explained.waitedFor) : null,
    candidates(explained), evidence(explained));
}

/** The newest one in full, and a button for each of the others. */
export async function showDecisions(place, cluster) {
  const { rows, next } = await getRows(`/api/v1/events?cluster=${cluster}&event=decision_explained&limit=8`);
  // whoever reads an older one goes on reading, whatever else happens
  const ids = rows.map((event) => event.id).join(" ");
  if (place.dataset.shown === ids) return;
  place.dataset.shown = ids;
  const all = rows.map((event) => event.outcome.data?.explanation).filter(Boolean).map((text) => JSON.parse(text));
  if (!all.length) return;
  const buttons = all.map((one) => el("button", { type: "button", title: absolute(Date.parse(one.at)), click: () => choose(one) },
    KINDS[one.decided.kind] ?? one.decided.kind, " ", when(one.at)));
  const shown = el("div");
  const choose = (one) => {
    buttons.forEach((button, i) => button.setAttribute("aria-pressed", String(all[i] === one)));
    shown.replaceChildren(account(one));
  };
  place.replaceChildren(el("div.ranges", { role: "group", "aria-label": "Select a decision" }, ...buttons), shown,
    ...(next ? [el("a", { href: `/events?cluster=${cluster}&event=decision_explained` }, "View older decisions")] : []));
  choose(all[0]);
}
