package io.pgbaton.notifier.receiver.alertmanager;

import io.pgbaton.notifier.route.Silence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Computes the changes that synchronize silences between pgbaton and one Alertmanager. A silence that is created
/// or expired on one side is created or expired on the other.
///
/// @param local the local silences, including recently expired ones
/// @param endedEarly the IDs of the local silences that did not simply time out
/// @param remote Alertmanager's silences; read before `local`, so that the origin of every exported copy is known
/// @param labels the labels that every pgbaton alert has in this Alertmanager
record SilenceDiff(
        List<Silence> local, Set<String> endedEarly, List<AlertmanagerSilence> remote, Map<String, String> labels) {

    /// End times that differ by no more than this are considered equal.
    private static final Duration END_TIME_TOLERANCE = Duration.ofSeconds(1);

    /// Allows for clock skew, and for an export that was in progress when the silence was ended.
    private static final Duration EDIT_TOLERANCE = Duration.ofMinutes(1);

    sealed interface Change {}

    record Create(Silence silence) implements Change {}

    /// Expires a silence in Alertmanager.
    record Expire(String id) implements Change {}

    /// Imports a silence from Alertmanager or updates its end time.
    record Import(Silence silence) implements Change {}

    /// Expires a local silence.
    record End(String id) implements Change {}

    List<Change> changes(Instant now) {
        Map<String, Silence> known = local.stream().collect(Collectors.toMap(Silence::id, Function.identity()));
        List<Change> changes = new ArrayList<>();
        for (AlertmanagerSilence theirs : remote) {
            (theirs.originId().isEmpty()
                            ? theirs(
                                    theirs,
                                    Optional.ofNullable(
                                            known.get(theirs.silence().id())),
                                    now)
                            : Optional.ofNullable(known.get(theirs.originId()))
                                    .flatMap(original -> copy(theirs, original)))
                    .ifPresent(changes::add);
        }
        local.stream()
                .filter(silence -> !silence.isExpired(now) && !AlertmanagerSilence.isImported(silence))
                .flatMap(silence -> ours(silence).stream())
                .forEach(changes::add);
        return changes;
    }

    private Optional<Change> theirs(AlertmanagerSilence theirs, Optional<Silence> known, Instant now) {
        if (theirs.isExpired()) {
            return known.filter(silence -> !silence.isExpired(now)).map(silence -> new End(silence.id()));
        }
        if (known.isEmpty()) {
            return theirs.appliesToOurAlerts(labels)
                    ? Optional.of(new Import(theirs.toLocalSilence(labels)))
                    : Optional.empty();
        }
        return reconcile(theirs, known.get());
    }

    /// Ends a silence that was ended locally, unless it was edited in Alertmanager afterwards. Otherwise adopts
    /// Alertmanager's end time.
    private Optional<Change> reconcile(AlertmanagerSilence active, Silence known) {
        if (endedEarly.contains(known.id())) {
            return active.updated().isAfter(known.until().plus(EDIT_TOLERANCE))
                    ? Optional.empty()
                    : Optional.of(new Expire(active.id()));
        }
        Instant until = active.silence().until();
        boolean isSame = Duration.between(known.until(), until).abs().compareTo(END_TIME_TOLERANCE) <= 0;
        return isSame
                ? Optional.empty()
                : Optional.of(new Import(new Silence(known.id(), known.scope(), known.from(), until, known.origin())));
    }

    /// Keeps the longest copy of a local silence and expires duplicates. A copy without a local original belongs to
    /// another fleet, and is never changed.
    private Optional<Change> copy(AlertmanagerSilence copy, Silence original) {
        if (copy.isExpired()) {
            return Optional.empty();
        }
        boolean isKept = copiesOf(copy.originId()).stream()
                .filter(other -> !other.isExpired())
                .min(Comparator.comparing(
                                (AlertmanagerSilence other) -> other.silence().until())
                        .reversed()
                        .thenComparing(AlertmanagerSilence::id))
                .filter(copy::equals)
                .isPresent();
        return isKept ? reconcile(copy, original) : Optional.of(new Expire(copy.id()));
    }

    private Optional<Change> ours(Silence silence) {
        List<AlertmanagerSilence> copies = copiesOf(silence.id());
        if (copies.isEmpty()) {
            return Optional.of(new Create(silence));
        }
        // All copies were expired early in Alertmanager.
        return copies.stream().allMatch(AlertmanagerSilence::isExpired)
                ? Optional.of(new End(silence.id()))
                : Optional.empty();
    }

    private List<AlertmanagerSilence> copiesOf(String id) {
        return remote.stream().filter(theirs -> theirs.originId().equals(id)).toList();
    }
}
