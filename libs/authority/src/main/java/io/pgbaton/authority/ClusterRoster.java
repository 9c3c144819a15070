package io.pgbaton.authority;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.PostgresVersion;
import io.pgbaton.credentials.JsonFile;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The hosts that were admitted to a cluster, oldest first.
///
/// @param creator the ID of the token that admitted the first host
/// @param lastId the highest node ID that was assigned, because IDs are never reused
record ClusterRoster(String creator, String layout, String password, int lastId, List<Seat> seats) {

    private static final Pattern NUMBER = Pattern.compile("\\d+");

    /// `nonce` is a hash.
    record Seat(NodeId node, String host, String nonce, boolean first) {}

    static JsonFile<ClusterRoster> file(CaDirectory directory, ClusterId cluster) {
        return new JsonFile<>(directory.path().resolve("clusters").resolve(cluster.name()), ClusterRoster.class);
    }

    /// Applies a major upgrade to the layout. Its first number is the major version, which Debian's paths repeat.
    ClusterRoster upgradedTo(PostgresVersion version) {
        return NUMBER.matcher(layout)
                .results()
                .findFirst()
                .map(old -> NUMBER.matcher(layout)
                        .replaceAll(number ->
                                number.group().equals(old.group()) ? String.valueOf(version.major()) : number.group()))
                .map(upgraded -> new ClusterRoster(creator, upgraded, password, lastId, seats))
                .orElse(this);
    }

    ClusterRoster with(Seat seat) {
        return new ClusterRoster(
                creator,
                layout,
                password,
                seat.node().value(),
                Stream.concat(seats.stream(), Stream.of(seat)).toList());
    }

    ClusterRoster without(NodeId node) {
        return new ClusterRoster(
                creator,
                layout,
                password,
                lastId,
                seats.stream().filter(seat -> !seat.node().equals(node)).toList());
    }

    @Override
    public String toString() {
        return "ClusterRoster[" + seats.size() + " hosts]";
    }
}
