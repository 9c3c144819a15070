package io.pgbaton.failover.decide.explain;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.LastHeartbeat;
import io.pgbaton.failover.evidence.NodeEvidence;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Describes each member's last report and its age, as the evidence shown in an explanation. Only responses for the
/// term `election` are included.
public record MemberReports(Situation situation, Term election) {

    public List<Explanation.Observation> all() {
        return situation.view().members().stream().map(this::of).toList();
    }

    private Explanation.Observation of(ClusterView.Member member) {
        NodeEvidence node = situation.of(member.node());
        Long age = node.heard()
                .map(heard -> situation.moment().since(heard.sentAt()).toMillis())
                .orElse(null);
        return new Explanation.Observation(member.node(), situation.name(member.node()), says(node), age);
    }

    private String says(NodeEvidence node) {
        List<String> said = new ArrayList<>();
        if (node.isDuplicate(situation.moment())) {
            said.add("two agents use its node ID");
        }
        node.heard().ifPresent(heard -> {
            said.add(condition(heard));
            standing(heard.heartbeat().standing(), said);
            sight(heard.heartbeat(), said);
        });
        node.answerTo(election).ifPresent(answer -> said.add(answer(answer)));
        return said.isEmpty() ? "no report" : String.join(", ", said);
    }

    private String condition(LastHeartbeat heard) {
        Heartbeat heartbeat = heard.heartbeat();
        return switch (heard.condition()) {
            case WRITABLE ->
                "primary under term " + heartbeat.standing().term() + position(heard);
            case STREAMING ->
                "standby, streaming from " + heard.upstream().map(situation::name).orElse("an unknown node") + position(heard);
            case DETACHED -> "standby, not streaming" + position(heard);
            case BUSY, DOWN ->
                "server is "
                        + heartbeat
                                .server()
                                .state()
                                .name()
                                .toLowerCase(Locale.ROOT)
                                .replace('_', ' ') + position(heard);
            case EMPTY -> "data directory is empty";
            case WITNESS -> "witness";
        };
    }

    private static String position(LastHeartbeat heard) {
        Heartbeat.Wal wal = heard.wal();
        if (wal == null) {
            return "";
        }
        Lsn end = wal.written() == null ? wal.flushed() : wal.written();
        return end == null ? "" : " at " + end;
    }

    private void standing(Heartbeat.Standing standing, List<String> said) {
        if (standing.fenced().isAbove(Term.NONE)
                && standing.fenced().isAtLeast(situation.view().term())) {
            said.add("fenced up to term " + standing.fenced());
        }
    }

    private void sight(Heartbeat heartbeat, List<String> said) {
        Heartbeat.Sight sight = heartbeat.sight();
        if (sight != null) {
            String seen = sight.answeredMillisAgo() == null ? "never" : sight.answeredMillisAgo() + " ms earlier";
            said.add("last response from the agent of " + situation.name(sight.primary()) + ": " + seen);
        }
    }

    private static String answer(FreezeAnswer answer) {
        FreezeAnswer.Position position = answer.position();
        if (position == null) {
            return "still in contact with the primary (" + answer.aliveMillis() + " ms earlier)";
        }
        String promised = "promised term " + answer.term() + " at " + position.furthest();
        return answer.refused() == null ? promised : promised + ", rejected by its validation command: " + answer.refused();
    }
}
