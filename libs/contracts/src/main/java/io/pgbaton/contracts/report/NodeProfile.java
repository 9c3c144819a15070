package io.pgbaton.contracts.report;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.conf.ConninfoSyntax;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.text.Labels;
import io.pgbaton.contracts.text.NodeTags;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A node's configuration, without secrets. `upstream` is repmgr's `upstream_node_id`: the standby to stream from,
/// or null to stream from the primary. `labels` are used to group and filter clusters ([Labels]).
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record NodeProfile(
        String name,
        Kind kind,
        Election election,
        Address address,
        Software software,
        @Nullable NodeId upstream,
        Map<String, String> labels,
        Map<String, String> tags) {

    @JsonCreator
    public NodeProfile {
        labels = labels == null ? Map.of() : Labels.of(labels);
        tags = NodeTags.of(tags);
    }

    public NodeProfile(
            String name,
            Kind kind,
            Election election,
            Address address,
            Software software,
            @Nullable NodeId upstream,
            Map<String, String> labels) {
        this(name, kind, election, address, software, upstream, labels, Map.of());
    }

    public NodeProfile(
            String name, Kind kind, Election election, Address address, Software software, @Nullable NodeId upstream) {
        this(name, kind, election, address, software, upstream, Map.of());
    }

    /// Creates the profile of a node that streams from the primary.
    public NodeProfile(String name, Kind kind, Election election, Address address, Software software) {
        this(name, kind, election, address, software, null);
    }

    public enum Kind {
        SERVER,
        WITNESS
    }

    /// repmgr's `priority` (0 is never elected), `location`, and `failover` (false: manual).
    public record Election(int priority, String location, boolean automatic) {}

    /// A node's addresses. `conninfo` is reduced to the libpq keywords `host`, `hostaddr`, `port`, `user` and
    /// `dbname`, so secrets and paths are removed even if an older agent sent them. `url` is the agent's HTTP
    /// address. `peerUrl` is a separate address for other agents of the cluster, or null if there is none.
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Address(
            String conninfo, String url, @Nullable String peerUrl) {

        private static final Pattern SETTING =
                Pattern.compile("([a-z_]++)\\s*+=\\s*+('(?:[^'\\\\]|\\\\.)*+'|(?!')\\S*+)", Pattern.DOTALL);
        /// The usual result of the filter, which runs for every description and view that a service reads.
        private static final Pattern ALREADY_FILTERED =
                Pattern.compile("host=[--z]++( port=[0-9]++)?+ user=[--z]++ dbname=[--z]++");

        private static final Set<String> PUBLISHED_KEYWORDS = Set.of("host", "hostaddr", "port", "user", "dbname");

        @JsonCreator
        public Address {
            conninfo = ALREADY_FILTERED.matcher(conninfo).matches()
                    ? conninfo
                    : SETTING.matcher(conninfo)
                            .results()
                            .filter(setting -> PUBLISHED_KEYWORDS.contains(setting.group(1)))
                            .map(setting -> setting.group(1) + "=" + setting.group(2))
                            .collect(Collectors.joining(" "));
        }

        /// Creates an address at which other agents also use `url`.
        public Address(String conninfo, String url) {
            this(conninfo, url, null);
        }

        /// Returns the keywords of `conninfo`, or none if it is malformed.
        public Map<String, String> keywords() {
            try {
                return ConninfoSyntax.parse(conninfo);
            } catch (IllegalArgumentException _) {
                return Map.of();
            }
        }

        /// Returns the URL that other agents use.
        public String forPeers() {
            return peerUrl == null ? url : peerUrl;
        }
    }

    /// The agent's version, PostgreSQL's `server_version_num` once known, and the agent's installation ID (see
    /// [Boot]). In a view, `installation` is the one registered for the node (rule D2). It is null for older
    /// agents, and for an unregistered installation that cannot take over because it is unreachable at its `url`.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Software(
            String agent,
            @Nullable Integer postgres,
            @Nullable String installation) {

        @JsonCreator
        public Software {}

        public Software(String agent, @Nullable Integer postgres) {
            this(agent, postgres, null);
        }
    }

    /// Returns the agent's installation ID, or null if there is none.
    public @Nullable String installation() {
        return software.installation();
    }

    /// Returns the profile with `overrides` added to its tags.
    public NodeProfile withTags(Map<String, String> overrides) {
        return overrides.isEmpty()
                ? this
                : new NodeProfile(
                        name,
                        kind,
                        election,
                        address,
                        software,
                        upstream,
                        labels,
                        new NodeTags(tags).overriddenBy(overrides).values());
    }
}
