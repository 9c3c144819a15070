// The page of notifications: what is wrong and who has taken it on, what nobody is told of, and who was told what.
import { get, getRows, post, query } from "./api.js";
import { openDialog } from "./dialog.js";
import { el, millis, sign, when } from "./dom.js";
import { atMostOnceASecond } from "./eventlist.js";
import { eventTitle } from "./eventtext.js";
import { listen } from "./live.js";

const BY = "web UI";
const EVERY_MS = 15_000;
const INCIDENT_SIGNS = { open: "cross", acknowledged: "swap", resolved: "check" };
const DELIVERY_SIGNS = { delivered: "check", pending: "swap", dead: "cross", withheld: "pause" };
const at = (id) => document.getElementById(id);
const mayAct = at("notifications").dataset.operates === "true";
const problem = at("problem");
const MOST_PAGES = 100;
/** How many pages of each list are shown. */
const shown = { incidents: 1, deliveries: 1 };

/** The first pages of a list, and whether it goes on. */
async function pages(path, count) {
  const all = [];
  let next = path;
  for (let page = 0; next && page < count; page++) {
    const found = await getRows(next);
    all.push(...found.rows);
    next = found.next;
  }
  return { rows: all, more: Boolean(next) };
}

function row(kind, mark, words, ...rest) {
  return el("li." + kind, {}, el("span.pill", {}, sign(mark), words), ...rest);
}

const nothing = (text) => [el("li.empty", {}, text)];

function incident(one) {
  const take = one.status === "open" && mayAct
    ? el("button", { type: "button", click: () => act(`/api/v1/incidents/${one.id}/acknowledge`) }, "Acknowledge") : null;
  return row("i-" + one.status, INCIDENT_SIGNS[one.status] ?? "dot", one.status,
    el("div", {}, el("a", { href: "/clusters/" + one.cluster }, one.cluster), " ", el("b", {}, eventTitle(one.what)),
      el("p.sub", {}, one.details)), when(one.since), take);
}

function silence(one) {
  const end = mayAct ? el("button", { type: "button", click: () => act(`/api/v1/silences/${one.id}/end`) }, "Expire") : null;
  return row("i-silence", "pause", one.clusters, el("div", {}, one.what === "*" ? "all notifications" : one.what.replaceAll("_", " "),
    el("p.sub", {}, `${one.by}: ${one.reason}`)), el("span", {}, "expires ", when(one.until)), end);
}

function delivery(one) {
  const { about, addressed, state, attempts = [] } = one;
  const last = attempts.at(-1);
  return el("tr", {}, el("td", {}, when(about.at)),
    el("td", {}, el("span.pill.d-" + state.state, {}, sign(DELIVERY_SIGNS[state.state] ?? "dot"), state.state)),
    el("td", {}, el("a", { href: "/clusters/" + about.cluster }, about.cluster)),
    el("td", {}, eventTitle(about.kind)), el("td", {}, addressed.target), el("td", {}, String(attempts.length)),
    el("td", {}, state.why ?? (last ? `${last.reply || last.result}, ${millis(last.millis)}` : "")));
}

function list(id, rows, draw, none) {
  at(id).replaceChildren(...(rows.length ? rows.map(draw) : nothing(none)));
}

async function refresh() {
  try {
    const [incidents, silences, deliveries] = await Promise.all([
      pages("/api/v1/incidents" + query({ limit: 100, all: at("all-incidents").checked || "" }), shown.incidents),
      get("/api/v1/silences"),
      pages("/api/v1/deliveries" + query({ limit: 100, event: at("about").value.trim() }), shown.deliveries)]);
    list("incidents", incidents.rows, incident, "No incidents.");
    list("silences", silences, silence, "No active silences.");
    at("older-incidents").hidden = !incidents.more;
    at("older-deliveries").hidden = !deliveries.more;
    at("deliveries").replaceChildren(...(deliveries.rows.length ? deliveries.rows.map(delivery)
      : [el("tr", {}, el("td", { colspan: 7 }, at("about").value ? "No deliveries match the filter." : "No deliveries yet."))]));
    problem.hidden = true;
  } catch (error) {
    problem.hidden = false;
    problem.textContent = error.message;
  }
}

async function act(path) {
  await post(path, { by: BY }).catch((error) => { problem.hidden = false; problem.textContent = error.message; });
  await refresh();
}

const inHours = (hours) => new Date(Date.now() + hours * 3600_000).toISOString();
const covers = (pattern, name) => new RegExp("^" + pattern.replace(/[.+^${}()|[\]\\]/g, "").replaceAll("*", ".*").replaceAll("?", ".") + "$").test(name);

function openSilence() {
  openDialog({ title: "Create silence", text: "Suppresses notifications for the matching clusters. Events are still recorded.", button: "Create",
    fields: [{ name: "clusters", label: "Clusters", required: true, pattern: "[a-z0-9_*?\\-]+", placeholder: "orders-*" },
      { name: "what", label: "Event or finding", value: "*", required: true, pattern: "[a-z0-9_*?\\-]+" },
      { name: "hours", label: "Duration", options: [["1", "1 hour"], ["4", "4 hours"], ["24", "1 day"], ["168", "1 week"]] },
      { name: "reason", label: "Reason", required: true, maxlength: 200 }],
    check: async ({ clusters, hours }) => {
      const { rows, more } = await pages("/api/v1/incidents", MOST_PAGES);
      const open = rows.filter((one) => covers(clusters, one.cluster));
      return { good: true, lines: [`Notifications for ${clusters} will be silenced for ${hours} h.`,
        `These clusters have ${more ? "at least " : ""}${open.length} open incident${open.length === 1 ? "" : "s"}.`] };
    },
    act: async ({ clusters, what, hours, reason }) => {
      await post("/api/v1/silences", { clusters, what, until: inHours(hours), by: BY, reason });
      await refresh();
      return { good: true, lines: ["Silence created."] };
    } });
}

at("silence")?.addEventListener("click", openSilence);
for (const id of ["all-incidents", "about"]) at(id).addEventListener("change", refresh);
for (const name of Object.keys(shown)) at("older-" + name).addEventListener("click", () => { shown[name]++; refresh(); });
await refresh();
listen("/live/events", ["happened"], atMostOnceASecond(refresh));
setInterval(refresh, EVERY_MS);
