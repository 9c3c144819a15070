// What was measured, over time: charts with one time axis, and the events on it.
import { get, getRows, keepInAddress, query } from "./api.js";
import { absolute, bytes, el, sign } from "./dom.js";
import { signOf } from "./eventlist.js";
import { eventTitle } from "./eventtext.js";

const RANGES = { "15min": 900, "1h": 3600, "6h": 21600, "24h": 86400, "7d": 604800, "30d": 2592000, "90d": 7776000 };
const WORDS = { "15min": "15 min", "1h": "1 h", "6h": "6 h", "24h": "24 h", "7d": "7 days", "30d": "30 days", "90d": "90 days" };
const COLOURS = ["--c1", "--c2", "--c3", "--c4", "--c5", "--c6"];
// lines differ in more than their colour
const DASHES = [[], [8, 4], [2, 3], [10, 3, 2, 3], [4, 4], [1, 4]];
const WORST_FIRST = ["CRITICAL", "ERROR", "WARNING", "NOTICE", "INFO"];
const POINTS = 500;
const NEAR_PX = 16;

const DAY = 86400;
/** Bytes are counted in powers of two. */
const STEPS = Array.from({ length: 56 }, (_, power) => 2 ** power);

const share = (value) => (value == null ? "–" : value.toFixed(0) + " %");
/** `least`: a scale that ends there at least, so that noise stays flat. */
const MEASURES = [
  { title: "Replication lag", height: 190, least: 65536, says: bytes, of: (node) => node.lagBytes },
  { title: "WAL rate (per second)", height: 110, least: 1024, says: bytes, of: (node) => node.walBytesPerSecond },
  { title: "Disk usage", height: 110, least: 100, says: share, steps: [50], of: (node) => node.diskFreeBytes?.map((free, i) =>
    (free == null || !node.diskSizeBytes[i] ? null : 100 - (100 * free) / node.diskSizeBytes[i])) },
  { title: "WAL retained by slots", height: 110, least: 1 << 20, says: bytes, of: (node) => node.retainedWalBytes },
];

const clock = new Intl.DateTimeFormat(undefined, { hour: "2-digit", minute: "2-digit", hourCycle: "h23" });
const calendar = new Intl.DateTimeFormat(undefined, { day: "numeric", month: "short" });
const tick = (second, step) => (step >= DAY || new Date(second * 1000).getHours() + new Date(second * 1000).getMinutes() === 0
  ? calendar : clock).format(second * 1000);

const css = (name) => getComputedStyle(document.documentElement).getPropertyValue(name).trim();

export class Charts {
  #cluster; #host; #marks; #note; #range = "15min"; #zoom = null; #nodes = []; #events = []; #charts = [];

  constructor(cluster) {
    this.#cluster = cluster;
    this.#host = document.getElementById("chart");
    this.#marks = document.getElementById("marks");
    this.#note = document.getElementById("time-note");
    const given = new URLSearchParams(location.search);
    if (given.get("range") in RANGES) this.#range = given.get("range");
    const [from, to] = [given.get("from"), given.get("to")].map((iso) => Date.parse(iso) / 1000);
    if (from < to) this.#zoom = [from, to];
    document.getElementById("ranges").append(...Object.keys(RANGES).map((range) =>
      el("button", { type: "button", "data-range": range, click: () => this.#choose(range, null) }, WORDS[range])));
    addEventListener("resize", () => this.#draw());
    matchMedia("(prefers-color-scheme: light)").addEventListener("change", () => this.#draw());
    setInterval(() => { if (!this.#zoom) this.load(); }, 30_000);
  }

  /** From and to, in seconds. */
  #window() {
    const now = Date.now() / 1000;
    return this.#zoom ?? [now - RANGES[this.#range], now];
  }

  #choose(range, zoom) {
    this.#range = range;
    this.#zoom = zoom;
    const [from, to] = (zoom ?? []).map((second) => new Date(second * 1000).toISOString());
    keepInAddress({ range: range === "15min" ? "" : range, from, to });
    return this.load();
  }

  async load() {
    const [from, to] = this.#window().map((second) => new Date(second * 1000).toISOString());
    const period = { from, to };
    const series = get(`/api/v1/clusters/${this.#cluster}/series` + query({ ...period, points: POINTS }));
    const events = getRows("/api/v1/events" + query({ ...period, cluster: this.#cluster, severity: "notice", audit: false, limit: 300 }));
    this.#note.textContent = this.#zoom ? `${absolute(Date.parse(from))} to ${absolute(Date.parse(to))}` : "";
    const { rows, next } = await events.catch(() => ({ rows: [] }));
    this.#events = rows;
    if (next) this.#note.textContent = `${this.#note.textContent} Only the newest ${rows.length} events are marked.`.trim();
    await series.then((known) => { this.#nodes = known.nodes.map((node) => ({ ...node, live: [node.at, node.lagBytes] })); },
      (problem) => { this.#note.textContent = "Showing live lag only: " + problem.message; });
    this.#draw();
  }

  /** Lag as it is said now, in bytes by the node's id. */
  add({ at, lag }, nameOf) {
    if (this.#zoom) return;
    for (const [id, value] of Object.entries(lag)) {
      let node = this.#nodes.find((known) => String(known.node) === id);
      if (!node) this.#nodes.push(node = { node: Number(id), name: nameOf(id), at: [], lagBytes: [], live: [[], []] });
      if (at <= (node.live[0].at(-1) ?? 0)) continue;
      node.live = [[...node.live[0], at], [...node.live[1], value]];
    }
    // a node that speaks for the first time is a line more
    if (this.#charts.every((chart) => chart.series.length === this.#having(chart.measure).length + 1)) {
      this.#charts.forEach((chart) => chart.setData(this.#data(chart.measure)));
    } else {
      this.#draw();
    }
    this.#mark();
  }

  /** Nodes are measured at times of their own; uPlot wants one column of times. */
  #data(measure) {
    const tables = this.#having(measure).map((node) =>
      (measure === MEASURES[0] ? node.live : [node.at, measure.of(node) ?? node.at.map(() => null)]));
    return tables.length ? window.uPlot.join(tables) : [[]];
  }

  /** The nodes of which something was measured: a primary has no lag. */
  #having(measure) {
    return this.#nodes.filter((node) => (measure === MEASURES[0] ? node.live[1] : measure.of(node) ?? []).some((value) => value != null));
  }

  #draw() {
    this.#charts.forEach((chart) => chart.destroy());
    const known = MEASURES.filter((measure, i) =>
      i === 0 || this.#having(measure).length > 0);
    const places = known.map((measure) => el("figure", { "aria-label": this.#summary(measure) },
      el("figcaption", {}, measure.title)));
    this.#host.replaceChildren(...places);
    this.#charts = known.map((measure, i) => this.#chart(measure, places[i], i === known.length - 1));
    for (const button of document.querySelectorAll("#ranges button")) {
      button.setAttribute("aria-pressed", String(!this.#zoom && button.dataset.range === this.#range));
    }
    this.#mark();
  }

  /** For who does not see the chart. */
  #summary(measure) {
    const most = this.#nodes.map((node) => {
      const values = (measure.of(node) ?? []).filter((value) => value != null);
      return values.length ? `${node.name} peaked at ${measure.says(Math.max(...values))}` : "";
    });
    return measure.title + ": " + (most.filter(Boolean).join(", ") || "no data");
  }

  #chart(measure, place, isLast) {
    const axis = { stroke: css("--muted"), grid: { stroke: css("--line"), width: 1 }, ticks: { show: false },
      font: "12px " + css("--sans") };
    const chart = new window.uPlot({
      width: Math.max(240, place.clientWidth),
      height: measure.height + (isLast ? 30 : 0),
      cursor: { y: false, sync: { key: "time" }, drag: { setScale: false } },
      scales: { x: { time: true, range: () => this.#window() },
        y: { range: (_, __, most) => [0, Math.max((most ?? 0) * 1.1, measure.least)] } },
      padding: [8, 14, isLast ? 0 : 8, 0],
      axes: [{ ...axis, space: 90, show: isLast, values: (_, ticks, __, ___, step) => ticks.map((second) => tick(second, step)) },
        { ...axis, size: 62, space: 34, incrs: measure.steps ?? STEPS, values: (_, ticks) => ticks.map(measure.says) }],
      series: [{ value: (_, at) => (at == null ? "" : absolute(at * 1000)) },
        ...this.#having(measure).map((node) => this.#line(node, measure))],
      hooks: { setSelect: [(u) => this.#select(u)], draw: [(u) => this.#lines(u)] },
    }, this.#data(measure), place);
    chart.measure = measure;
    return chart;
  }

  /** A node looks the same in all charts. */
  #line(node, measure) {
    const place = this.#nodes.indexOf(node);
    return { label: node.name, stroke: css(COLOURS[place % COLOURS.length]), width: 2, dash: DASHES[place % DASHES.length],
      points: { show: false }, value: (_, value) => measure.says(value) };
  }

  /** What was marked with the pointer is looked at closer. */
  #select(chart) {
    const { left, width } = chart.select;
    if (width < 5) return;
    this.#choose(this.#range, [chart.posToVal(left, "x"), chart.posToVal(left + width, "x")]);
  }

  #lines(chart) {
    const { ctx, bbox } = chart;
    ctx.save();
    ctx.strokeStyle = css("--muted");
    ctx.globalAlpha = 0.45;
    ctx.setLineDash([3, 4]);
    for (const event of this.#events) {
      const x = Math.round(chart.valToPos(Date.parse(event.at) / 1000, "x", true));
      if (x < bbox.left || x > bbox.left + bbox.width) continue;
      ctx.beginPath();
      ctx.moveTo(x, bbox.top);
      ctx.lineTo(x, bbox.top + bbox.height);
      ctx.stroke();
    }
    ctx.restore();
  }

  /** Signs above the charts; what happened close together has one. */
  #mark() {
    const chart = this.#charts[0];
    if (!chart) return;
    const heaps = [];
    for (const event of this.#events) {
      const x = chart.valToPos(Date.parse(event.at) / 1000, "x");
      if (x < 0 || x > chart.over.clientWidth) continue;
      const near = heaps.find((heap) => Math.abs(heap.x - x) < NEAR_PX);
      if (near) near.events.push(event);
      else heaps.push({ x, events: [event] });
    }
    this.#marks.replaceChildren(...heaps.map((heap) => this.#heap(heap, chart.over.offsetLeft)));
  }

  #heap({ x, events }, left) {
    const worst = WORST_FIRST.map((severity) => events.find((event) => event.outcome.severity === severity)).find(Boolean);
    const times = events.map((event) => Date.parse(event.at));
    const around = { cluster: this.#cluster, from: new Date(Math.min(...times) - 60_000).toISOString(),
      to: new Date(Math.max(...times) + 60_000).toISOString() };
    const words = eventTitle(worst.subject.kind) + (events.length > 1 ? `, and ${events.length - 1} more` : "")
      + ", " + absolute(Date.parse(worst.at));
    const mark = el("li.s-" + worst.outcome.severity.toLowerCase(), {},
      el("a", { href: "/events" + query(around), title: words, "aria-label": words }, sign(signOf(worst))));
    mark.style.left = left + x + "px";
    return mark;
  }
}
