// The page of findings: those that are open, under what they mean and what to do about them.
import { getRows, keepInAddress, query } from "./api.js";
import { absolute, capital, el, sign, when, withCode } from "./dom.js";
import { atMostOnceASecond } from "./eventlist.js";
import { listen } from "./live.js";

const MOST = 2000;
const SHOWN = 50;
const TIME = /\d{4}-[\d:T-]+Z/;
const WORST_FIRST = ["CRITICAL", "ERROR", "WARNING", "NOTICE", "INFO"];
const SIGNS = { CRITICAL: "octagon", ERROR: "cross", WARNING: "triangle", NOTICE: "dot", INFO: "dot" };
const controls = document.getElementById("controls");
const problem = document.getElementById("problem");
const empty = document.getElementById("empty");
const sections = new Map([...document.querySelectorAll(".finding")].map((section) => [section.id, section]));

async function open() {
  const found = [];
  let warning;
  let next = "/api/v1/findings" + query({ ...Object.fromEntries(new FormData(controls)) });
  while (next && found.length < MOST) {
    const page = await getRows(next);
    found.push(...page.rows);
    next = page.next;
    warning = page.warning;
  }
  if (next) warning ??= `only the first ${found.length} findings are shown. Filter by label or cluster to see the others`;
  return { found, warning };
}

function row(one) {
  return el("li", { "data-testid": "finding" }, el("a", { href: "/clusters/" + one.cluster }, one.cluster),
    el("span", {}, one.details), when(one.opened));
}

function show(found) {
  const kinds = Map.groupBy(found, (one) => one.finding);
  const shown = [...sections].filter(([name]) => kinds.has(name)).map(([name, section]) => {
    const all = kinds.get(name);
    const severity = WORST_FIRST.find((known) => all.some((one) => one.severity === known)) ?? "INFO";
    section.className = "panel finding s-" + severity.toLowerCase();
    section.querySelector("h2").replaceChildren(el("span.dot", {}, sign(SIGNS[severity])), section.dataset.meaning,
      el("span.sev", {}, severity.toLowerCase()), el("span.sub", {}, all.length === 1 ? "" : `${all.length} findings`));
    section.querySelector("ul").replaceChildren(...all.slice(0, SHOWN).map(row),
      ...(all.length > SHOWN ? [el("li.sub", {}, `and ${all.length - SHOWN} more. Filter by label or cluster to see them.`)] : []));
    return { section, rank: WORST_FIRST.indexOf(severity) };
  });
  // a link may lead to one that is not open, or not any more
  for (const [name, section] of sections) section.hidden = !kinds.has(name) && location.hash !== "#" + name;
  shown.sort((a, b) => a.rank - b.rank).forEach(({ section }) => section.parentElement.append(section));
  empty.hidden = found.length > 0;
  empty.textContent = location.search ? "No open findings match the filter." : "No open findings.";
}

async function refresh() {
  try {
    const { found, warning } = await open();
    show(found);
    problem.hidden = !warning;
    problem.textContent = warning ? capital(warning).replace(TIME, (iso) => absolute(Date.parse(iso))) + "." : "";
    // nobody knows
    if (warning) empty.hidden = true;
  } catch (error) {
    problem.hidden = false;
    problem.textContent = error.message;
  }
}

for (const section of sections.values()) {
  section.dataset.meaning = capital(section.querySelector("h2").textContent);
  const advice = section.querySelector(".advice");
  advice.replaceChildren(...withCode(advice.textContent));
}
for (const [name, value] of new URLSearchParams(location.search)) if (name in controls.elements) controls[name].value = value;
controls.addEventListener("submit", (event) => event.preventDefault());
controls.addEventListener("change", () => {
  keepInAddress(Object.fromEntries(new FormData(controls)));
  refresh();
});
await refresh();
if (location.hash) document.getElementById(location.hash.slice(1))?.scrollIntoView();
listen("/live/events", ["happened"], atMostOnceASecond(refresh));
