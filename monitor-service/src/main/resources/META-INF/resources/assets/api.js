// The JSON routes of the service that the page came from.

/** What the service said when it did not do what was asked: a line for a person. */
export class Refused extends Error {}

/** Leads back to what the page showed: its address holds that. */
export function logIn() {
  location.assign("/login?to=" + encodeURIComponent(location.pathname + location.search));
}

async function answerOf(response) {
  if (response.status === 401) logIn();
  const body = await response.json().catch(() => null);
  if (response.ok) return body;
  throw new Refused(body?.detail ?? body?.error ?? `The request failed with HTTP status ${response.status}.`);
}

async function ask(path, options) {
  const response = await fetch(path, options).catch(() => { throw new Refused("Cannot reach the monitor service."); });
  return { body: await answerOf(response), response };
}

export async function get(path) {
  return (await ask(path)).body;
}

/** One page of a list, the path of the next one, if there is one (RFC 8288), and what may be missing. */
export async function getRows(path) {
  const { body, response } = await ask(path);
  return { rows: body, next: /<([^>]+)>;\s*rel="next"/.exec(response.headers.get("Link") ?? "")?.[1],
    warning: /"(.*)"/.exec(response.headers.get("Warning") ?? "")?.[1] };
}

export async function post(path, body) {
  return (await ask(path, { method: "POST", headers: { "Content-Type": "application/json" },
    body: JSON.stringify(body) })).body;
}

/** `?a=1&b=2` of what is given. */
export function query(values) {
  const given = Object.entries(values).filter(([, value]) => value != null && value !== "");
  return given.length ? "?" + new URLSearchParams(given) : "";
}

/** Keeps what a page shows in its address, so that the address can be given to others. */
export function keepInAddress(values) {
  history.replaceState(null, "", location.pathname + query(values) + location.hash);
}
