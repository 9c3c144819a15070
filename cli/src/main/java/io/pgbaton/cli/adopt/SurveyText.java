package io.pgbaton.cli.adopt;

import io.pgbaton.cli.output.Color;
import io.pgbaton.cli.output.Terminal;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.adopt.Finding;
import io.pgbaton.contracts.adopt.Survey;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Prints the migration check results in human-readable form.
final class SurveyText {

    private final PrintWriter out;
    private final Terminal terminal;
    private final boolean terse;

    SurveyText(Session session) {
        this.out = session.screen().out();
        this.terminal = session.screen().terminal();
        this.terse = session.isTerse();
    }

    void findings(Survey survey) {
        survey.self()
                .ifPresent(self -> out.println("node " + self.id() + " (" + self.name() + "), a "
                        + self.type().name().toLowerCase(Locale.ROOT) + " in a "
                        + (survey.patroni() == null ? "repmgr" : "Patroni") + " cluster of "
                        + survey.nodes().size() + " nodes"));
        survey.findings().stream()
                .filter(finding -> !terse || finding.level() != Finding.Level.FINE)
                .forEach(this::finding);
    }

    private void finding(Finding finding) {
        String level = finding.level().name().toLowerCase(Locale.ROOT);
        String line = "  %-6s  %s: %s (%s)".formatted(level, finding.what(), finding.value(), finding.why());
        out.println(terminal.line(color(finding.level()), line));
        if (finding.change() != null) {
            out.println("          " + finding.change() + (finding.restart() ? "  -- requires a restart" : ""));
        }
    }

    private static Color color(Finding.Level level) {
        return switch (level) {
            case MUST -> Color.BAD;
            case SHOULD -> Color.WARNING;
            case FINE -> Color.NONE;
        };
    }

    private void patroni(Survey.Patroni patroni) {
        out.println("Cluster policy, which --finish sets:");
        patroni.policy().forEach((name, value) -> out.println("  " + name + "=" + value));
        out.println("Patroni's settings:");
        patroni.settings().stream()
                .filter(setting -> !terse || setting.verdict() == Survey.Verdict.UNSUPPORTED)
                .sorted(Comparator.comparing(Survey.Judged::verdict))
                .forEach(setting -> out.println(terminal.line(
                        setting.verdict() == Survey.Verdict.UNSUPPORTED ? Color.WARNING : Color.NONE,
                        "  %-11s  %s: %s"
                                .formatted(
                                        setting.verdict().name().toLowerCase(Locale.ROOT),
                                        setting.name(),
                                        setting.note()))));
    }

    void dropped(Survey survey) {
        Optional.ofNullable(survey.patroni()).ifPresent(this::patroni);
        if (terse || survey.settings().dropped().isEmpty()) {
            return;
        }
        out.println("Settings that are not migrated:");
        Map<String, List<String>> byReason = survey.settings().dropped().stream()
                .collect(Collectors.groupingBy(
                        Survey.Setting::note,
                        LinkedHashMap::new,
                        Collectors.mapping(Survey.Setting::name, Collectors.toList())));
        byReason.forEach((reason, names) -> out.println("  " + String.join(", ", names) + ": " + reason));
    }

    void conf(AgentConfText conf) {
        conf.redacted().lines().forEach(line -> out.println(("  " + line).stripTrailing()));
    }

    void steps(List<String> steps) {
        if (terse) {
            return;
        }
        out.println("Next steps:");
        for (int i = 0; i < steps.size(); i++) {
            out.println("  " + (i + 1) + ". " + steps.get(i));
        }
    }

    void line(String line) {
        out.println(line);
    }
}
