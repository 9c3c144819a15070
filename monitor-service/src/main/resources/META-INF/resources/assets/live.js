// Every page: shows whether it is live, keeps its times right, logs out; and lets a page listen to a stream.
import { get, logIn } from "./api.js";
import { absolute, ago, el } from "./dom.js";

const SILENCE_MS = 6000;
/** A service that has just begun hears the fleet some seconds later. */
const DEAF_BEATS = 5;
let heard = 0;
let deafFor = 0;

function say(state, word) {
  const live = document.getElementById("live");
  if (live.dataset.state === state) return;
  live.dataset.state = state;
  live.querySelector(".live-word").textContent = word;
}

function tellTimes() {
  for (const time of document.querySelectorAll("time[datetime]")) {
    const at = Date.parse(time.dateTime);
    const text = ago(at);
    if (time.textContent !== text) time.textContent = text;
    if (!time.title) time.title = absolute(at);
  }
}

/** Calls `heard(name, data)` for the messages of a stream. */
export function listen(path, names, hear) {
  const ear = el("div", { hidden: true, "sse-swap": ["run", "alive", ...names].join(","), "hx-swap": "none" });
  hearAt(ear, names, hear);
  const stream = el("div", { hidden: true, "hx-ext": "sse", "sse-connect": path }, ear);
  document.body.append(stream);
  window.htmx.process(stream);
}

/** The same for an element that stands in the page. */
export function hearAt(ear, names, hear) {
  ear.addEventListener("htmx:sseBeforeMessage", (event) => {
    event.preventDefault();
    if (names.includes(event.detail.type)) hear(event.detail.type, event.detail.data);
  });
}

/** The service is there, and tells whether it hears the fleet. */
function hearIt(type, data) {
  heard = performance.now();
  if (type === "alive") deafFor = data === "0" ? deafFor + 1 : 0;
  const isDeaf = deafFor > DEAF_BEATS;
  document.getElementById("deaf").hidden = !isDeaf;
  if (isDeaf) say("reconnecting", "stale");
  else say("live", "live");
}

document.addEventListener("htmx:sseBeforeMessage", (event) => {
  hearIt(event.detail.type, event.detail.data);
  // another run of the service numbers its news anew
  if (event.detail.type === "run" && event.detail.data !== document.body.dataset.run) location.reload();
});
document.addEventListener("htmx:sseOpen", () => hearIt());
document.addEventListener("htmx:sseError", () => {
  say("reconnecting", "reconnecting");
  get("/api/v1/session").catch(() => {});
});
document.addEventListener("htmx:sseMessage", tellTimes);

document.getElementById("log-out")?.addEventListener("click", () => {
  fetch("/api/v1/session", { method: "DELETE", headers: { "Content-Type": "application/json" } }).then(logIn);
});
document.getElementById("zone").textContent = "Time zone: "
  + Intl.DateTimeFormat().resolvedOptions().timeZone;

tellTimes();
setInterval(() => {
  // a server that hangs closes nothing: silence says it
  if (heard && performance.now() - heard > SILENCE_MS) say("reconnecting", "reconnecting");
  tellTimes();
}, 1000);
