// Events as a list that grows at both ends: the newest on top as they happen, older ones below when asked for.
import { getRows } from "./api.js";
import { el, sign, when } from "./dom.js";
import { eventDetails, eventTitle } from "./eventtext.js";

const SIGNS = { INFO: "dot", NOTICE: "check", WARNING: "triangle", ERROR: "cross", CRITICAL: "octagon" };

export const signOf = (event) => SIGNS[event.outcome.severity] ?? "dot";

function line(event, nameOf, nodeName) {
  const { kind, node } = event.subject;
  const severity = event.outcome.severity.toLowerCase();
  return el("li.s-" + severity, { "data-testid": "event", "data-id": event.id, "data-kind": kind,
    "data-severity": severity },
  el("span.dot", {}, sign(signOf(event))),
  el("div.what", {},
    el("p.title", {}, el("b", {}, eventTitle(kind)), el("span.who", {}, nameOf(event, node)), el("span.sev", {}, severity)),
    el("p.details", {}, eventDetails(event, nodeName)), el("p.kind", {}, kind)),
  when(event.at));
}

export class EventList {
  #list; #nameOf; #nodeName; #path;

  /** `nameOf(event, node)` appears next to the title: text or an element. `nodeName(id)` is optional. */
  constructor(list, nameOf, nodeName) {
    this.#list = list;
    this.#nameOf = nameOf;
    this.#nodeName = nodeName;
  }

  #lines(rows) {
    return rows.map((event) => line(event, this.#nameOf, this.#nodeName));
  }

  /** Begins anew; `next` is where older ones are, `warning` why some may be missing. */
  async show(path) {
    this.#path = path;
    const { rows, next, warning } = await getRows(path);
    // another filter may have been chosen meanwhile
    if (path !== this.#path) return this.next;
    this.#list.replaceChildren(...this.#lines(rows));
    this.next = next;
    this.warning = warning;
    return next;
  }

  /** Adds what has happened since. */
  async refresh() {
    const path = this.#path;
    const { rows, warning } = await getRows(path);
    if (path !== this.#path) return;
    this.warning = warning;
    const known = new Set([...this.#list.children].map((shown) => shown.dataset.id));
    const fresh = rows.filter((event) => !known.has(event.id));
    // more than one page at once: what lies between would be missing
    if (fresh.length && fresh.length === rows.length) await this.show(this.#path);
    else this.#list.prepend(...this.#lines(fresh));
  }

  async older() {
    const path = this.#path;
    const { rows, next } = await getRows(this.next);
    if (path !== this.#path) return;
    this.#list.append(...this.#lines(rows));
    this.next = next;
  }
}

/** Does `work` when something happened, but not more often than once in a second. */
export function atMostOnceASecond(work) {
  let waiting = false;
  return () => {
    if (waiting) return;
    waiting = true;
    setTimeout(() => { waiting = false; work(); }, 300);
  };
}
