package io.pgbaton.failover.decide.election;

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
        Long age = node.lastHeartbeat()
                .map(last -> situation.moment().since(last.sentAt()).toMillis())
                .orElse(null);
        return new Explanation.Observation(member.node(), situation.name(member.node()), describe(node), age);
    }

    private String describe(NodeEvidence node) {
        List<String> parts = new ArrayList<>();
        if (node.isDuplicate(situation.moment())) {
            parts.add("two agents use its node ID");
        }
        node.lastHeartbeat().ifPresent(last -> {
            parts.add(condition(last));
            addFencing(last.heartbeat().standing(), parts);
            addPeerContact(last.heartbeat(), parts);
        });
        node.answerTo(election).ifPresent(answer -> parts.add(answer(answer)));
        return parts.isEmpty() ? "no report" : String.join(", ", parts);
    }

    private String condition(LastHeartbeat last) {
        Heartbeat heartbeat = last.heartbeat();
        return switch (last.condition()) {
            case WRITABLE -> "primary under term " + heartbeat.standing().term() + position(last);
            case STREAMING ->
                "standby, streaming from "
                        + last.upstream().map(situation::name).orElse("an unknown node") + position(last);
            case DETACHED -> "standby, not streaming" + position(last);
            case BUSY, DOWN ->
                "server is "
                        + heartbeat
                                .server()
                                .state()
                                .name()
                                .toLowerCase(Locale.ROOT)
                                .replace('_', ' ') + position(last);
            case EMPTY -> "data directory is empty";
            case WITNESS -> "witness";
        };
    }

    private static String position(LastHeartbeat last) {
        Heartbeat.Wal wal = last.wal();
        if (wal == null) {
            return "";
        }
        Lsn end = wal.written() == null ? wal.flushed() : wal.written();
        return end == null ? "" : " at " + end;
    }

    private void addFencing(Heartbeat.Standing standing, List<String> parts) {
        if (standing.fenced().isAbove(Term.NONE)
                && standing.fenced().isAtLeast(situation.view().term())) {
            parts.add("fenced up to term " + standing.fenced());
        }
    }

    private void addPeerContact(Heartbeat heartbeat, List<String> parts) {
        Heartbeat.Sight peerContact = heartbeat.sight();
        if (peerContact != null) {
            String response = "response from the agent of " + situation.name(peerContact.primary());
            Long age = peerContact.answeredMillisAgo();
            parts.add(age == null ? "no " + response : "last " + response + ": " + age + " ms earlier");
        }
    }

    private static String answer(FreezeAnswer answer) {
        FreezeAnswer.Position position = answer.position();
        if (position == null && answer.aliveMillis() != null) {
            return "still in contact with the primary (" + answer.aliveMillis() + " ms earlier)";
        }
        // a witness has no position, and responds only after it has promised
        String promised = "promised term " + answer.term() + (position == null ? "" : " at " + position.furthest());
        return answer.refused() == null
                ? promised
                : promised + ", rejected by its validation command: " + answer.refused();
    }
}
