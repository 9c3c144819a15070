// The page of events: filtered by what stands in its address, live unless it ends in the past.
import { keepInAddress, query } from "./api.js";
import { el } from "./dom.js";
import { EventList, atMostOnceASecond } from "./eventlist.js";
import { includesAudit } from "./eventtext.js";
import { listen } from "./live.js";

const controls = document.getElementById("controls");
const older = document.getElementById("older");
const problem = document.getElementById("problem");
const empty = document.getElementById("empty");
const list = new EventList(document.getElementById("events"), (event, node) => el("span", {},
  el("a", { href: "/clusters/" + event.cluster }, event.cluster), node ? ", node " + node : ""));
const TIMES = ["from", "to"];

/** A field for a time is in the reader's zone, the address and the service have UTC. */
const local = (iso) => new Date(Date.parse(iso) - new Date(iso).getTimezoneOffset() * 60_000).toISOString().slice(0, 16);

function wanted() {
  const given = Object.fromEntries(new FormData(controls));
  for (const name of TIMES) if (given[name]) given[name] = new Date(given[name]).toISOString();
  return given;
}

function tell(error) {
  const missing = list.warning && `Only recent events are shown: ${list.warning}.`;
  problem.hidden = !error && !missing;
  problem.textContent = error?.message ?? missing ?? "";
  older.hidden = !list.next;
  const hasAny = document.querySelector("#events li") !== null;
  empty.hidden = hasAny;
  empty.textContent = "No events match the filter.";
  empty.parentElement.hidden = Boolean(error) && !hasAny;
}

async function show() {
  keepInAddress(wanted());
  await list.show("/api/v1/events" + query({ ...wanted(), audit: includesAudit(wanted()), limit: 50 })).then(() => tell(), tell);
}

let typing;
controls.addEventListener("input", () => {
  clearTimeout(typing);
  typing = setTimeout(show, 250);
});
controls.addEventListener("submit", (event) => event.preventDefault());
older.addEventListener("click", () => list.older().then(() => tell(), tell));

for (const [name, value] of new URLSearchParams(location.search)) {
  if (name in controls.elements) controls[name].value = TIMES.includes(name) && value ? local(value) : value;
}
await show();
listen("/live/events", ["happened"], atMostOnceASecond(() => {
  if (!controls.to.value) list.refresh().then(() => tell(), tell);
}));
