// The map of the fleet: a cell for each cluster, as large as lets all of them fit. Only cells near the window are in
// the document, however many clusters there are.
import { bytes, el, sign } from "./dom.js";

const COARSE = matchMedia("(pointer: coarse)").matches;
const CARD = { name: "card", width: 280, height: 150, gap: 12 };
const TILE = { name: "tile", width: 168, height: 36, gap: 6 };
const DOT = { name: "dot", width: COARSE ? 34 : 24, height: COARSE ? 34 : 24, gap: 3 };
const HEAD = 44;
/** How many windows high the map may be before cells get smaller. */
const SCREENS = 1.6;
const BEYOND = 250;
/**
 * For no longer is anything drawn in one frame: the page has to go on scrolling, and to lay out and paint it takes the browser
 * three times as long again. The rest follows in the next ones.
 */
const FRAME_MS = 2;
/** Only a pointer that rests asks for a hint: to place one, all that is new has to be laid out. */
const REST_MS = 80;

const columnsOf = (size, width) => Math.max(1, Math.floor((width + size.gap) / (size.width + size.gap)));

/** Lines from top to bottom: a title, or as many clusters as stand side by side. */
export function arrange(groups, size, width) {
  const columns = columnsOf(size, width);
  const lines = [];
  let top = 0;
  const add = (height, line) => { lines.push({ ...line, top, height }); top += height; };
  for (const group of groups) {
    if (group.title) add(HEAD, { group });
    for (let from = 0; from < group.clusters.length; from += columns) {
      add(size.height + size.gap, { clusters: group.clusters.slice(from, from + columns) });
    }
  }
  return { columns, lines, height: top };
}

const wordsOf = (one) => `${one.name}: ${one.health.word}${one.issue ? ", " + one.issue : ""}`;
const lagOf = (one) => (one.lagUnknown ? "unknown" : one.lagBytes ? bytes(one.lagBytes) : "0");

const DRAW = {
  card: (one) => [
    el("span.top", {}, el("b.name", {}, one.name), el("span.pill", {}, sign(one.health.sign), one.health.word)),
    el("span.who", {}, el("span.crown"), el("b", {}, one.primary || "no primary"),
      el("span", {}, one.nodes === 1 ? "1 node" : `${one.nodes} nodes`)),
    el("span.facts", {}, el("span", {}, "lag ", el("b", {}, lagOf(one))),
      el("span" + (one.score < 50 ? ".low" : ""), {}, "readiness ", el("b", {}, String(one.score)))),
    one.issue ? el("span.issue", {}, one.issue) : el("span.tags", {}, one.tags.join("  "))],
  tile: (one) => [sign(one.health.sign), el("b.name", {}, one.name)],
  dot: (one) => (one.health.slug === "ok" ? [] : [sign(one.health.sign)]),
};

export class ClusterMap {
  #root; #hint; #groups = []; #size = CARD; #arranged = { lines: [] }; #rows = new Map(); #here; #goesOn = false;
  #frame; #resting;

  constructor(root, hint) {
    this.#root = root;
    this.#hint = hint;
    addEventListener("scroll", () => {
      this.#explain(document.activeElement.closest("#map a"));
      this.#paint();
    }, { passive: true });
    root.addEventListener("keydown", (event) => this.#move(event));
    root.addEventListener("focusin", (event) => this.#stand(event.target.closest("a")));
    root.addEventListener("pointerover", (event) => {
      clearTimeout(this.#resting);
      this.#resting = setTimeout(() => this.#explain(event.target.closest("a")), REST_MS);
    });
    root.addEventListener("focusout", () => this.#explain());
    root.addEventListener("pointerleave", () => this.#explain());
  }

  /** Chooses the largest cells that fit; whether they are large enough to say what is wrong. */
  choose(groups) {
    this.#groups = groups;
    const width = this.#root.parentElement.clientWidth;
    const fits = (size) => arrange(groups, size, width).height <= SCREENS * (innerHeight - 160);
    this.#size = [CARD, TILE].find(fits) ?? DOT;
    return this.#size === CARD;
  }

  /** Shows them in the width that there is. */
  show() {
    const before = this.#arranged;
    const next = { size: this.#size, ...arrange(this.#groups, this.#size, this.#root.clientWidth) };
    this.#arranged = next;
    const hadFocus = this.#root.contains(document.activeElement);
    if (before.size !== next.size || before.columns !== next.columns) this.#clear();
    this.#root.className = "map of-" + next.size.name + "s";
    this.#root.style.height = next.height + "px";
    this.#root.style.setProperty("--columns", next.columns);
    this.#root.setAttribute("aria-rowcount", next.lines.length);
    this.#paint();
    if (hadFocus && !this.#root.contains(document.activeElement)) {
      this.#root.querySelector('a[tabindex="0"]')?.focus({ preventScroll: true });
    }
  }

  #clear() {
    this.#rows.clear();
    this.#root.replaceChildren();
  }

  #paint() {
    const above = -this.#root.getBoundingClientRect().top;
    const { lines } = this.#arranged;
    const isNear = (line, beyond) => line.top + line.height > above - beyond && line.top < above + innerHeight + beyond;
    for (const [index, row] of this.#rows) {
      const isKept = lines[index] && (isNear(lines[index], BEYOND) || row.contains(document.activeElement));
      if (!isKept) { row.remove(); this.#rows.delete(index); }
    }
    const isDue = (index) => isNear(lines[index], BEYOND) && this.#rows.get(index)?.line !== lines[index];
    // what is seen comes first, and before it what is missing there: news never keep the map from being whole
    const rank = (index) => (isNear(lines[index], 0) ? 2 : 0) + (this.#rows.has(index) ? 0 : 1);
    const due = [...lines.keys()].filter(isDue).sort((a, b) => rank(b) - rank(a));
    const begun = performance.now();
    while (due.length && performance.now() - begun < FRAME_MS) this.#draw(due.shift());
    this.#frame = document.timeline.currentTime;
    if (due.length) this.#goOn();
    const first = this.#root.querySelector("a");
    if (first && !this.#root.querySelector('a[tabindex="0"]')) first.tabIndex = 0;
  }

  /** In the next frame in which scrolling does not draw already. */
  #goOn() {
    if (!this.#goesOn) requestAnimationFrame(() => {
      this.#goesOn = false;
      if (this.#frame === document.timeline.currentTime) this.#goOn();
      else this.#paint();
    });
    this.#goesOn = true;
  }

  /** The row before which a new one stands. */
  #behind(index) {
    const next = [...this.#rows.keys()].filter((other) => other > index);
    return next.length ? this.#rows.get(Math.min(...next)) : null;
  }

  #draw(index) {
    const line = this.#arranged.lines[index];
    let row = this.#rows.get(index);
    if (!row) {
      row = el("div.line", { role: "row", "aria-rowindex": index + 1 });
      this.#root.insertBefore(row, this.#behind(index));
      this.#rows.set(index, row);
    }
    row.line = line;
    row.style.top = line.top + "px";
    row.classList.toggle("head", Boolean(line.group));
    if (line.group) {
      row.replaceChildren(this.#title(line.group));
      return;
    }
    line.clusters.forEach((one, place) => this.#fill(row, row.children[place], one));
    while (row.children.length > line.clusters.length) row.lastChild.remove();
  }

  #title({ title, clusters }) {
    const sick = clusters.filter((one) => one.health.slug !== "ok").length;
    return el("div", { role: "gridcell" }, el("b", {}, title),
      el("span", {}, `${clusters.length}${sick ? `, ${sick} unhealthy` : ""}`));
  }

  /** A cluster of which nothing new was said is the same object. */
  #fill(row, cell, one) {
    if (cell?.cluster === one) return;
    const link = el("a.h-" + one.health.slug, { href: "/clusters/" + one.name, tabindex: one.name === this.#here ? 0 : -1,
      "data-testid": "cluster-" + one.name, "data-health": one.health.slug, "aria-label": wordsOf(one) },
    ...DRAW[this.#arranged.size.name](one));
    const fresh = el("div", { role: "gridcell" }, link);
    fresh.cluster = one;
    if (cell?.cluster?.name === one.name && cell.cluster.health !== one.health) link.classList.add("changed");
    const hadFocus = cell?.contains(document.activeElement);
    if (cell) cell.replaceWith(fresh);
    else row.append(fresh);
    if (hadFocus) link.focus({ preventScroll: true });
  }

  /** Tab reaches one cell; the arrows go on from there. */
  #stand(link) {
    if (!link) return;
    for (const other of this.#root.querySelectorAll('a[tabindex="0"]')) other.tabIndex = -1;
    link.tabIndex = 0;
    this.#here = link.parentElement.cluster.name;
    this.#explain(link);
  }

  #move(event) {
    const cell = event.target.closest("[role=gridcell]");
    if (!cell?.cluster || event.ctrlKey || event.metaKey || event.altKey) return;
    const rows = this.#arranged.lines.map((line, index) => ({ ...line, index })).filter((line) => line.clusters);
    const at = rows.findIndex((line) => line.clusters.includes(cell.cluster));
    const column = rows[at].clusters.indexOf(cell.cluster);
    const page = Math.max(1, Math.floor(innerHeight / rows[at].height) - 2);
    const steps = { ArrowUp: -1, ArrowDown: 1, PageUp: -page, PageDown: page };
    if (event.key in steps) this.#go(rows, at + steps[event.key], column);
    else if (event.key === "ArrowLeft") this.#go(rows, column ? at : at - 1, column ? column - 1 : Infinity);
    else if (event.key === "ArrowRight") column + 1 < rows[at].clusters.length ? this.#go(rows, at, column + 1) : this.#go(rows, at + 1, 0);
    else if (event.key === "Home") this.#go(rows, 0, 0);
    else if (event.key === "End") this.#go(rows, rows.length - 1, Infinity);
    else return;
    event.preventDefault();
  }

  #go(rows, wanted, column) {
    const line = rows[Math.min(Math.max(wanted, 0), rows.length - 1)];
    const top = line.top + this.#root.getBoundingClientRect().top;
    const bar = 70;
    if (top < bar) scrollBy(0, top - bar);
    else if (top + line.height > innerHeight) scrollBy(0, top + line.height - innerHeight);
    this.#paint();
    this.#draw(line.index);
    const cells = this.#rows.get(line.index).children;
    cells[Math.min(column, cells.length - 1)].firstChild.focus({ preventScroll: true });
  }

  /** Small cells say in a hint what large ones show. */
  #explain(link) {
    clearTimeout(this.#resting);
    const one = link?.parentElement.cluster;
    this.#hint.hidden = !one || this.#arranged.size === CARD;
    if (this.#hint.hidden) return;
    this.#hint.className = "hint cell h-" + one.health.slug;
    this.#hint.replaceChildren(...DRAW.card(one));
    const box = link.getBoundingClientRect();
    const left = Math.min(box.left, innerWidth - this.#hint.offsetWidth - 12);
    const fits = box.bottom + this.#hint.offsetHeight + 12 < innerHeight;
    this.#hint.style.left = Math.max(8, left) + "px";
    this.#hint.style.top = (fits ? box.bottom + 8 : box.top - this.#hint.offsetHeight - 8) + "px";
  }
}
