package io.pgbaton.agent.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Compares the lease clock with a reference model that keeps the full history and applies the rules literally.
class LeaseClockModelTest {

    private static final LeaseRules RULES = LeaseRules.of(Duration.ofSeconds(1), Duration.ofMillis(300));
    private static final List<Set<NodeId>> SETS = List.of(
            Set.of(new NodeId(2), new NodeId(3)),
            Set.of(new NodeId(2)),
            Set.of(new NodeId(2), new NodeId(3), new NodeId(4)));

    /// Implements L1, L1c, L2 and M1 without optimization.
    private static final class ReferenceModel {
        final Map<String, Long> claims = new HashMap<>();
        final List<LeaseClock.SentGrantRequest> grants = new ArrayList<>();
        boolean begun;
        long kafka;
        long peer;
        long view = 1;
        Set<NodeId> voters = SETS.getFirst();

        void lead(Set<NodeId> next) {
            view++;
            voters = next;
            grants.removeIf(one -> !voters.contains(one.from()));
        }

        boolean holds(long now) {
            return begun && (now < kafka || now < peer);
        }

        void claimRead(String nonce, boolean good, long now) {
            Long sent = claims.remove(nonce);
            if (sent != null && good && now < sent + RULES.length() && (!begun || holds(now))) {
                begun = true;
                kafka = Math.max(kafka, sent + RULES.length());
                claims.clear();
            }
        }

        void acknowledged(long sent, long now) {
            if (begun && now < kafka) {
                kafka = Math.max(kafka, sent + RULES.length());
            }
        }

        void granted(LeaseClock.SentGrantRequest grant, long now) {
            if (!holds(now) || !voters.contains(grant.from())) {
                return;
            }
            grants.add(grant);
            long earliest = Long.MAX_VALUE;
            for (NodeId node : voters) {
                long latest = -1;
                for (LeaseClock.SentGrantRequest one : grants) {
                    if (one.from().equals(node)) {
                        latest = Math.max(latest, one.sentAt());
                    }
                }
                if (latest < 0) {
                    return;
                }
                earliest = Math.min(earliest, latest);
            }
            peer = Math.max(peer, earliest + RULES.length());
        }
    }

    @Test
    void matchesReferenceModelForRandomEventOrders() {
        int lapsed = 0;
        int bothRoutes = 0;
        for (long seed = 1; seed <= 2_000; seed++) {
            Random random = new Random(seed);
            ReferenceModel model = new ReferenceModel();
            LeaseClock clock =
                    LeaseClock.none(RULES).lead(new LeaseClock.Leadership(new Term(1), 1, SETS.getFirst()), 1_000);
            long now = 1_000;
            for (int step = 0; step < 60; step++) {
                now += random.nextInt(200);
                clock = step(random, now, step, clock, model);
                assertThat(clock.begun()).as("seed %d step %d", seed, step).isEqualTo(model.begun);
                assertThat(clock.kafkaUntil())
                        .as("kafka, seed %d step %d", seed, step)
                        .isEqualTo(model.kafka);
                assertThat(clock.peerUntil())
                        .as("peer, seed %d step %d", seed, step)
                        .isEqualTo(model.peer);
                assertThat(clock.isValid(now)).as("seed %d step %d", seed, step).isEqualTo(model.holds(now));
                bothRoutes += clock.peerRouteValid(now) && !clock.kafkaRouteValid(now) ? 1 : 0;
            }
            lapsed += clock.begun() && !clock.isValid(now) ? 1 : 0;
        }
        // check that the random runs covered the interesting cases
        assertThat(lapsed).isGreaterThan(100);
        assertThat(bothRoutes).isGreaterThan(100);
    }

    private static LeaseClock step(Random random, long now, int step, LeaseClock clock, ReferenceModel model) {
        long sent = now - random.nextInt(700);
        return switch (random.nextInt(8)) {
            case 0 -> {
                String nonce = "n" + step;
                model.claims.put(nonce, now);
                yield clock.claimSent(nonce, now);
            }
            case 1, 2 -> {
                String nonce = "n" + (step - random.nextInt(6));
                boolean good = random.nextInt(4) > 0;
                model.claimRead(nonce, good, now);
                yield clock.claimRead(nonce, good, now);
            }
            case 3 -> {
                if (random.nextInt(4) == 0) {
                    model.lead(SETS.get(random.nextInt(SETS.size())));
                }
                yield clock.lead(new LeaseClock.Leadership(new Term(1), model.view, model.voters), now);
            }
            case 4, 5 -> {
                LeaseClock.SentGrantRequest grant =
                        new LeaseClock.SentGrantRequest(new NodeId(2 + random.nextInt(3)), new Term(1), sent);
                model.granted(grant, now);
                yield clock.granted(grant, true, now);
            }
            default -> {
                model.acknowledged(sent, now);
                yield clock.acknowledged(new LeaseClock.SentHeartbeat(new Term(1), sent), now);
            }
        };
    }
}
