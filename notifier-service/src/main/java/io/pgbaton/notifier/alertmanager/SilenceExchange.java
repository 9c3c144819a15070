package io.pgbaton.notifier.alertmanager;

import io.pgbaton.notifier.route.Silence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// What has to change so that pgbaton and an Alertmanager have the same silences: what is made or ended on one
/// side is so on the other.
///
/// @param here also those that ended a while ago
/// @param there what Alertmanager has; read before `here`, so that none is there whose origin is not known yet
/// @param labels those that every alert of ours has there
record SilenceExchange(List<Silence> here, List<SharedSilence> there, Map<String, String> labels) {

    /// Two ends that are no further apart are one.
    private static final Duration SAME = Duration.ofSeconds(1);

    sealed interface Change {}

    record Create(Silence silence) implements Change {}

    /// Ends one there.
    record Expire(String id) implements Change {}

    /// Has one of theirs count here, or changes when it ends.
    record Adopt(Silence silence) implements Change {}

    /// Ends one here.
    record End(String id) implements Change {}

    List<Change> changes(Instant now) {
        Map<String, Silence> known = here.stream().collect(Collectors.toMap(Silence::id, Function.identity()));
        List<Change> changes = new ArrayList<>();
        for (SharedSilence theirs : there) {
            (theirs.madeFrom().isEmpty()
                            ? theirs(
                                    theirs,
                                    Optional.ofNullable(
                                            known.get(theirs.silence().id())),
                                    now)
                            : copy(theirs, Optional.ofNullable(known.get(theirs.madeFrom())), now))
                    .ifPresent(changes::add);
        }
        here.stream()
                .filter(silence -> !silence.isOver(now) && !SharedSilence.isTheirs(silence))
                .flatMap(silence -> ours(silence).stream())
                .forEach(changes::add);
        return changes;
    }

    private Optional<Change> theirs(SharedSilence theirs, Optional<Silence> known, Instant now) {
        if (theirs.isOver()) {
            return known.filter(silence -> !silence.isOver(now)).map(silence -> new End(silence.id()));
        }
        if (known.isEmpty()) {
            return theirs.concerns(labels) ? Optional.of(new Adopt(theirs.counting(labels))) : Optional.empty();
        }
        Instant until = theirs.silence().until();
        if (known.get().isOver(now)) {
            return Optional.of(new Expire(theirs.id()));
        }
        boolean isSame = Duration.between(known.get().until(), until).abs().compareTo(SAME) <= 0;
        return isSame ? Optional.empty() : Optional.of(new Adopt(theirs.counting(labels)));
    }

    /// One of ours that is there: it goes with its original, and one is enough.
    private Optional<Change> copy(SharedSilence copy, Optional<Silence> original, Instant now) {
        if (copy.isOver()) {
            return Optional.empty();
        }
        boolean isFirst = copiesOf(copy.madeFrom()).stream()
                .filter(other -> !other.isOver())
                .min(Comparator.comparing(SharedSilence::id))
                .filter(copy::equals)
                .isPresent();
        return original.filter(silence -> !silence.isOver(now)).isPresent() && isFirst
                ? Optional.empty()
                : Optional.of(new Expire(copy.id()));
    }

    private Optional<Change> ours(Silence silence) {
        List<SharedSilence> copies = copiesOf(silence.id());
        if (copies.isEmpty()) {
            return Optional.of(new Create(silence));
        }
        // somebody ended it there before its time
        return copies.stream().allMatch(SharedSilence::isOver) ? Optional.of(new End(silence.id())) : Optional.empty();
    }

    private List<SharedSilence> copiesOf(String id) {
        return there.stream().filter(theirs -> theirs.madeFrom().equals(id)).toList();
    }
}
