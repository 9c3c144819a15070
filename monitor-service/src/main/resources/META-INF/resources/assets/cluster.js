// The page of one cluster. Its standing, topology and readiness come as HTML; the rest is asked for here.
import { EventList, atMostOnceASecond } from "./eventlist.js";
import { Charts } from "./charts.js";
import { hearAt } from "./live.js";
import { offerActions } from "./actions.js";
import { showDecisions } from "./decisions.js";

const { cluster } = document.getElementById("cluster").dataset;
const decisions = document.getElementById("decisions");
const nameOf = (id) => document.querySelector(`#topology [data-node="${id}"]`)?.dataset.name ?? "node " + id;
const events = new EventList(document.getElementById("events"), (_, node) => (node ? nameOf(node) : ""), nameOf);
const charts = new Charts(cluster);

const refresh = atMostOnceASecond(() => {
  events.refresh().catch(() => {});
  showDecisions(decisions, cluster).catch(() => {});
  charts.load();
});

hearAt(document.getElementById("news"), ["happened", "lag", "removed"], (name, data) => {
  if (name === "removed") location.replace("/");
  else if (name === "happened") refresh();
  else charts.add(JSON.parse(data), nameOf);
});
offerActions(cluster);
charts.load();
events.show(`/api/v1/events?cluster=${cluster}&audit=false&limit=40`).catch(() => {});
showDecisions(decisions, cluster).catch(() => {});
