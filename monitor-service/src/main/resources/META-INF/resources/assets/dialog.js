// A dialog that says what would happen before it lets it happen.
import { el, sign } from "./dom.js";

const CHECK_AFTER_MS = 350;

/** `{ name, label, type }`, or with `options` as `[value, words]`. */
function field({ name, label, options, ...attributes }) {
  if (options) {
    return el("label", {}, label, el("select", { name }, ...options.map(([value, words]) => el("option", { value }, words))));
  }
  const input = el("input", { name, type: "text", autocomplete: "off", ...attributes });
  return attributes.type === "checkbox" ? el("label.check", {}, input, label) : el("label", {}, label, input);
}

function valuesOf(form) {
  return Object.fromEntries([...form.elements].filter((input) => input.name).map((input) =>
    [input.name, input.type === "checkbox" ? input.checked : input.value.trim()]));
}

/**
 * `check(values)` and `act(values, say)` answer `{ good, lines }`; `say(lines)` tells how far it is. Both throw
 * what the service refused.
 */
export function openDialog({ title, text, fields = [], button, check, act }) {
  const outcome = el("ul.outcome", { "aria-live": "polite", "data-testid": "outcome" });
  const heading = el("h3", {}, "Preview");
  const cancel = el("button", { type: "button", click: () => dialog.close() }, "Cancel");
  const go = el("button.go", { type: "submit", disabled: true, "data-testid": "go" }, button);
  const form = el("form", {}, el("h2", { id: "dialog-title" }, title), el("p.sub", {}, text), ...fields.map(field),
    heading, outcome, el("p.ways", {}, cancel, go));
  const dialog = el("dialog", { "aria-labelledby": "dialog-title", "data-testid": "dialog", close: () => dialog.remove() }, form);

  function say({ good, lines }) {
    outcome.dataset.state = good == null ? "running" : good ? "good" : "refused";
    const mark = good == null ? "swap" : good ? "check" : "cross";
    outcome.replaceChildren(...lines.map((line) => el("li", {}, sign(mark), el("span", {}, line))));
  }

  let asked = 0;
  async function tryOut() {
    const own = ++asked;
    go.disabled = true;
    if (!form.checkValidity()) {
      say({ good: null, lines: ["Complete the required fields."] });
      return;
    }
    say({ good: null, lines: ["Checking…"] });
    const answer = await check(valuesOf(form)).catch((problem) => ({ good: false, lines: [problem.message] }));
    // another answer is on its way for what stands there now
    if (own !== asked) return;
    say(answer);
    go.disabled = !answer.good;
  }

  async function doIt(event) {
    event.preventDefault();
    if (go.disabled) return;
    const values = valuesOf(form);
    asked++;
    for (const input of form.elements) input.disabled = input !== cancel;
    heading.textContent = "Progress";
    cancel.textContent = "Close";
    say({ good: null, lines: ["Request submitted."] });
    say(await act(values, (lines) => say({ good: null, lines })).catch((problem) => ({ good: false, lines: [problem.message] })));
  }

  let typing;
  form.addEventListener("input", () => {
    clearTimeout(typing);
    asked++;
    go.disabled = true;
    typing = setTimeout(tryOut, CHECK_AFTER_MS);
  });
  form.addEventListener("submit", doIt);
  document.body.append(dialog);
  dialog.showModal();
  tryOut();
}
