package io.pgbaton.monitor.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.monitor.fixture.ApiLinter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the web UI's scripts in Node.js, where the order of responses can be controlled.
@Tag("monitor")
class PageScriptsTest {

    private static final Path ASSETS = Path.of("src", "main", "resources", "META-INF", "resources", "assets");

    /// A minimal DOM. `answer` responds to the oldest pending request for a path.
    private static final String DOM_STUB = """
            const make = () => ({ children: [], dataset: {}, style: {}, attributes: {}, heard: {},
              setAttribute(name, value) {
                this.attributes[name] = value;
                if (name.startsWith("data-")) this.dataset[name.slice(5)] = value;
              },
              addEventListener(name, hear) { this.heard[name] = hear; },
              append(...more) { this.children.push(...more); },
              prepend(...more) { this.children.unshift(...more); },
              replaceChildren(...others) { this.children = others; } });
            globalThis.document = { createElement: make, createElementNS: make, querySelector: () => null };
            globalThis.CSS = { escape: (text) => text };
            const asked = [];
            globalThis.fetch = (path) => new Promise((done) => asked.push({ path, done }));
            const answer = (path, rows) => {
              const [question] = asked.splice(asked.findIndex((one) => one.path.startsWith(path)), 1);
              question.done(new Response(JSON.stringify(rows)));
            };
            const event = (id, data = {}) => ({ id, at: "2026-01-01T00:00:00Z", cluster: "orders",
              subject: { kind: "server_up" }, outcome: { severity: "NOTICE", details: "", data } });
            """;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    /// Runs the script and returns its output.
    private String run(String script) throws IOException, InterruptedException {
        for (String name :
                new String[] {"api.js", "decisions.js", "dom.js", "eventlist.js", "eventtext.js", "login.js"}) {
            Files.copy(ASSETS.resolve(name), directory.resolve(name));
        }
        Files.writeString(directory.resolve("package.json"), "{\"type\": \"module\"}");
        Path test = Files.writeString(directory.resolve("test.js"), script);
        Path output = directory.resolve("output.txt");
        new ProcessBuilder(ApiLinter.node(), test.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start()
                .waitFor();
        return Files.readString(output, StandardCharsets.UTF_8).strip();
    }

    @Test
    void everyEventTypeHasTitle() throws Exception {
        String titled = run("""
                import { EVENT_TITLES } from './eventtext.js';
                console.log(Object.keys(EVENT_TITLES).join("\\n"));
                """);

        assertThat(titled.lines())
                .containsExactlyInAnyOrderElementsOf(Arrays.stream(EventKind.values())
                        .map(EventKind::wireName)
                        .toList());
    }

    @Test
    void describesAuditedRequestsWithoutJson() throws Exception {
        String described = run("""
                import { eventDetails } from './eventtext.js';
                const describe = (kind, action, why) => console.log(eventDetails(
                  { subject: { kind }, outcome: { details: action, data: { principal: "admin", action, why } } },
                  (id) => "n" + id));
                describe("access_granted", '{"type":"clone-standby","node":3}');
                describe("access_denied", '{"type":"switchover"}', "requires the operator role");
                describe("access_granted", '{"type":"remove-cluster"}');
                describe("access_granted", '{"type":"from-a-newer-version"}');
                describe("access_granted", '{"type":"trunca');
                describe("access_granted", "POST /api/v1/silences");
                """);

        assertThat(described.lines())
                .containsExactly(
                        "admin requested a clone of n3.",
                        "admin was not authorized to request a switchover: requires the operator role",
                        "admin requested removal of the cluster.",
                        "admin requested an operation.",
                        "admin requested an operation.",
                        "POST /api/v1/silences");
    }

    @Test
    void discardsResponseForPreviousFilter() throws Exception {
        assertThat(run("import { EventList } from './eventlist.js';\n" + DOM_STUB + """
                const shown = make();
                const list = new EventList(shown, () => "");
                const before = list.show("/before");
                answer("/before", [event("a")]);
                await before;
                const late = list.refresh();
                const now = list.show("/now");
                answer("/now", [event("b")]);
                await now;
                answer("/before", [event("c"), event("b")]);
                await late;
                console.log(shown.children.map((line) => line.dataset.id).join(" "));
                """))
                .isEqualTo("b");
    }

    @Test
    void loginReturnsOnlyToLocalPages() throws Exception {
        assertThat(run("import { logIn } from './api.js';\n" + DOM_STUB + """
                document.getElementById = make;
                globalThis.history = { replaceState() {} };
                const comeBack = async (to) => {
                  globalThis.location = { pathname: "/login", search: "?to=" + to, hash: "" };
                  const back = new Promise((done) => { location.replace = done; });
                  await import("./login.js?" + to);
                  answer("/api/v1/session", { name: "alice", rights: "viewer" });
                  return back;
                };
                let login;
                globalThis.location = { pathname: "/events", search: "?cluster=orders&label=tier%3D1",
                  assign(address) { login = address; } };
                logIn();
                console.log(await comeBack(login.split("?to=")[1]), await comeBack("%2F%2Felsewhere%2F%3Fa"),
                  await comeBack("%2F%3Fq%3Dsick"));
                """))
                .isEqualTo("/events?cluster=orders&label=tier%3D1 / /?q=sick");
    }

    @Test
    void keepsSelectedDecisionUntilNewOneArrives() throws Exception {
        assertThat(run("import { showDecisions } from './decisions.js';\n" + DOM_STUB + """
                const explained = (summary) => ({ explanation: JSON.stringify({ at: "2026-01-01T00:00:00Z",
                  decided: { kind: "FAILOVER", summary, change: {} } }) });
                const rows = [event("2", explained("newer")), event("1", explained("older"))];
                const place = make();
                const look = async (found) => {
                  const done = showDecisions(place, "orders");
                  answer("/api/v1/events", found);
                  await done;
                };
                const summary = () => place.children[1].children[0].children[0].children[0];
                await look(rows);
                const first = summary();
                place.children[0].children[1].heard.click();
                await look(rows);
                const second = summary();
                await look([event("3", explained("newest")), ...rows]);
                console.log(first, second, summary());
                """))
                .isEqualTo("newer older newest");
    }
}
