// Turns a token into the cookie of the pages: one that is typed in, or one that came with the address, behind the #,
// perhaps as a code that stands for it once.
(() => {
  "use strict";
  const SESSION = "/api/v1/session";
  const problem = document.getElementById("problem");
  const to = new URLSearchParams(location.search).get("to") ?? "";
  const target = /^\/(clusters\/[a-z0-9_-]+|events|findings|operations|notifications)?(\?[^#]*)?$/.test(to) ? to : "/";
  const given = new URLSearchParams(location.hash.slice(1));
  const [code, token] = [given.get("code"), given.get("token")];
  // first of all out of the address, which the browser remembers
  history.replaceState(null, "", location.pathname + location.search);

  function say(line) {
    problem.textContent = line;
    problem.hidden = false;
  }

  function enter(session) {
    if (session.rights) location.replace(target);
    else say(session.name + " is authenticated but has no role. An administrator can assign one with pgbaton.security.roles.");
  }

  async function logIn(proof) {
    const answer = await fetch(SESSION, { method: "POST", headers: { "Content-Type": "application/json" },
      body: JSON.stringify(proof) });
    const said = await answer.json();
    if (answer.ok) enter(said);
    else {
      say(said.error);
      // a link that is opened again leads where it led before
      if (proof.code) await look();
    }
  }

  // the cookie does not come along from a link on another site, and does from here
  async function look() {
    const answer = await fetch(SESSION);
    if (answer.ok) enter(await answer.json());
  }

  document.getElementById("login").addEventListener("submit", (event) => {
    event.preventDefault();
    logIn({ token: document.getElementById("token").value }).catch(() => say("Cannot reach the monitor service."));
  });
  (code ? logIn({ code }) : token ? logIn({ token }) : look()).catch(() => say("Cannot reach the monitor service."));
})();
