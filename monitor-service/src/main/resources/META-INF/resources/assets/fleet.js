// The page of the fleet: which clusters are wanted, in which order, and what is wrong with them.
import { get, keepInAddress } from "./api.js";
import { el, say, sign } from "./dom.js";
import { showReadiness } from "./fleet-readiness.js";
import { showVersions } from "./fleet-versions.js";
import { listen } from "./live.js";
import { ClusterMap } from "./map.js";

const MOST_WRONG = 30;
const controls = document.getElementById("controls");
const buttons = [...controls.querySelectorAll(".count")];
const wrong = document.getElementById("wrong");
const empty = document.getElementById("empty");
// how healths are called, the worst first, and their signs: the server says it once, on these buttons
const HEALTHS = buttons.filter((button) => button.dataset.sign).map((button, rank) => ({ rank,
  slug: button.dataset.health, sign: button.dataset.sign, word: button.querySelector("span").textContent }));
const WELL = HEALTHS.at(-1);

const clusters = new Map();
const map = new ClusterMap(document.getElementById("map"), document.getElementById("hint"));
let health = "";
let planned = false;
let isTold = false;
let listed = [];

/** What the server says of a cluster, and what is worked out of it once. */
function entry(said) {
  const slug = said.health.toLowerCase().replaceAll("_", "-");
  const labels = Object.entries(said.labels ?? {}).map(([name, value]) => name + "=" + value);
  const known = HEALTHS.find((one) => one.slug === slug) ?? HEALTHS[0];
  const locations = said.locations ?? [];
  return { ...said, name: said.cluster, health: known, tags: [...labels, ...locations], locations,
    // n2 stands before n10
    order: said.cluster.replace(/\d+/g, (digits) => digits.padStart(9, "0")),
    text: [said.cluster, said.primary, said.issue, known.word, ...labels, ...locations, ...(said.versions ?? [])].join(" ").toLowerCase() };
}

const ORDERS = {
  "": (a, b) => (a.order < b.order ? -1 : 1),
  health: (a, b) => a.health.rank - b.health.rank || a.score - b.score || ORDERS[""](a, b),
  lag: (a, b) => b.lagUnknown - a.lagUnknown || b.lagBytes - a.lagBytes || ORDERS[""](a, b),
  score: (a, b) => a.score - b.score || ORDERS[""](a, b),
};

function isWanted(one) {
  return !health || (health === "wrong" ? one.health !== WELL : one.health.slug === health);
}

function grouped(found, by) {
  if (!by) return [{ title: "", clusters: found }];
  const groups = new Map();
  for (const one of found) {
    const title = (by === "location" ? one.locations.join(" + ") : one.labels?.[by]) || "No " + by;
    if (!groups.has(title)) groups.set(title, []);
    groups.get(title).push(one);
  }
  return [...groups].sort(([a], [b]) => (a < b ? -1 : 1)).map(([title, members]) => ({ title, clusters: members }));
}

function show() {
  planned = false;
  const words = controls.q.value.trim().toLowerCase().split(/\s+/).filter(Boolean);
  const found = [...clusters.values()].filter((one) => words.every((word) => one.text.includes(word)));
  count(found);
  const wanted = found.filter(isWanted).sort(ORDERS[controls.sort.value]);
  showReadiness(wanted);
  showVersions(wanted);
  const isLarge = map.choose(grouped(wanted, controls.group.value));
  // large cells say themselves what is wrong
  showWrong(isLarge ? [] : wanted.filter((one) => one.health !== WELL).sort(ORDERS.health));
  map.show();
  empty.hidden = wanted.length > 0;
  say(empty, clusters.size ? "No clusters match the filter."
    : "No clusters yet. A cluster appears when its first agent connects to Kafka.");
}

/**
 * Before the service has told of any there is nothing to say. Not in a frame: one that scrolls has enough to do, and a page in
 * the background, whose title counts those that are not well, has none.
 */
function plan() {
  if (!planned && isTold) setTimeout(show);
  planned = isTold;
}

function count(found) {
  const numbers = { "": found.length, wrong: 0 };
  for (const one of found) {
    numbers[one.health.slug] = (numbers[one.health.slug] ?? 0) + 1;
    if (one.health !== WELL) numbers.wrong++;
  }
  for (const button of buttons) {
    const number = numbers[button.dataset.health] ?? 0;
    say(button.querySelector("b"), String(number));
    button.classList.toggle("none", number === 0);
    button.setAttribute("aria-pressed", String(button.dataset.health === health));
  }
  const title = (numbers.wrong ? numbers.wrong + " unhealthy · " : "") + "Fleet · pgbaton";
  if (document.title !== title) document.title = title;
}

/** A cluster of which nothing new was said is the same object. */
function showWrong(sick) {
  const isSame = sick.length === listed.length && sick.every((one, place) => one === listed[place]);
  listed = sick;
  if (isSame) return;
  wrong.hidden = sick.length === 0;
  wrong.querySelector("ol").replaceChildren(...sick.slice(0, MOST_WRONG).map((one) =>
    el("li", {}, el("a.h-" + one.health.slug, { href: "/clusters/" + one.name },
      el("span.what", {}, el("b", {}, one.name), el("span.pill", {}, sign(one.health.sign), one.health.word)),
      el("span.issue", { title: one.issue }, one.issue)))));
  const more = wrong.querySelector(".more");
  more.hidden = sick.length <= MOST_WRONG;
  more.textContent = `and ${sick.length - MOST_WRONG} more`;
}

function take(news) {
  isTold = true;
  for (const said of news.clusters) clusters.set(said.cluster, entry(said));
  for (const name of news.removed ?? []) clusters.delete(name);
  offerLabels(news.clusters);
  plan();
}

/** Clusters can be grouped by whatever labels they have. */
function offerLabels(some) {
  const group = controls.group;
  const known = new Set([...group.options].map((option) => option.value));
  const names = new Set(some.flatMap((one) => Object.keys(one.labels ?? {})));
  const wanted = new URLSearchParams(location.search).get("group");
  for (const name of [...names].filter((label) => !known.has(label)).sort()) {
    group.append(el("option", { value: name }, "By " + name));
    if (name === wanted) group.value = name;
  }
}

function choose(slug) {
  health = slug;
  change();
}

function change() {
  keepInAddress({ q: controls.q.value, health, group: controls.group.value, sort: controls.sort.value });
  plan();
}

function begin() {
  const given = new URLSearchParams(location.search);
  for (const name of ["q", "group", "sort"]) if (given.has(name)) controls[name].value = given.get(name);
  health = buttons.some((button) => button.dataset.health === given.get("health")) ? given.get("health") : "";
  for (const button of buttons) {
    button.addEventListener("click", () => choose(button.dataset.health === health ? "" : button.dataset.health));
  }
  wrong.querySelector(".more").addEventListener("click", () => choose("wrong"));
  controls.addEventListener("input", change);
  addEventListener("resize", plan);
  controls.addEventListener("submit", (event) => event.preventDefault());
  document.addEventListener("keydown", (event) => {
    if (event.key === "/" && !event.target.closest("input, select")) { event.preventDefault(); controls.q.focus(); }
    if (event.key === "Escape" && event.target === controls.q) { controls.q.value = ""; change(); }
  });
}

/** The page is seen before thousands of clusters are put on it. A page in the background is never painted. */
const painted = () => new Promise((done) => {
  requestAnimationFrame(() => setTimeout(done));
  setTimeout(done, 300);
});

begin();
const asked = get("/api/v1/fleet").catch((problem) => {
  empty.hidden = false;
  empty.textContent = problem.message;
});
await painted();
const fleet = await asked;
if (fleet) {
  take(fleet);
  listen("/live/fleet?since=" + fleet.edition, ["summaries"], (_, data) => take(JSON.parse(data)));
}
