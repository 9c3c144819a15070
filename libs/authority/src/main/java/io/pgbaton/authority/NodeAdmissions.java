package io.pgbaton.authority;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.PostgresVersion;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.credentials.AccessRole;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.Grant;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.JsonFile;
import io.pgbaton.credentials.renewal.AdmissionRequest;
import io.pgbaton.credentials.renewal.CertificateHosts;
import io.pgbaton.credentials.renewal.JoinToken;
import io.pgbaton.credentials.renewal.NodeAdmission;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Assigns a node ID to each host that runs `pgbaton join`, and gives it the secrets for its setup.
public record NodeAdmissions(CaDirectory directory, InstantSource clock) {

    private static final int MAX_LAYOUT_LENGTH = 2_000;

    /// Throws a [CredentialsException] with the reason for a refusal.
    ///
    /// @param view the cluster's current view
    public NodeAdmission admit(AdmissionRequest request, ClusterView view) {
        // A caller without a token must not occupy the lock.
        tokens().require(request.id(), request.secret());
        return CertificateAuthority.withRevocationLock(directory, () -> admitLocked(request, view));
    }

    private NodeAdmission admitLocked(AdmissionRequest request, ClusterView view) {
        SharedJoinTokens.Stored token = tokens().require(request.id(), request.secret());
        AdmissionRequest.Applicant applicant = request.applicant();
        ClusterRoster roster = rosterFor(request, view);
        String nonce = JoinSecrets.hash(applicant.nonce());
        Optional<ClusterRoster.Seat> known = roster.seats().stream()
                .filter(seat -> seat.nonce().equals(nonce) && seat.host().equals(applicant.host()))
                .findFirst();
        ClusterId allowed = token.limits().cluster();
        require(
                allowed == null
                        ? known.isPresent() || roster.creator().equals(request.id())
                        : allowed.equals(applicant.cluster()),
                "this token is not valid for cluster " + applicant.cluster() + ": run `pgbaton token join --cluster "
                        + applicant.cluster() + "` on the control host");
        ClusterRoster.Seat seat = known.orElseGet(() -> new ClusterRoster.Seat(
                nextId(roster, view),
                applicant.host(),
                nonce,
                roster.seats().isEmpty() && view.primary().isEmpty()));
        require(
                applicant.names().size() == 1 || token.limits().hosts().containsAll(applicant.names()),
                "further names need a token that lists each name: run `pgbaton token join --hosts "
                        + PrintableText.of(String.join(",", applicant.names())) + "` on the control host");
        if (known.isEmpty()) {
            checkNewHost(applicant, token, roster, seat);
            if (!request.dryRun()) {
                tokens().countUse(request.id(), token);
                ClusterRoster.file(directory, applicant.cluster()).write(roster.with(seat));
            }
        }
        return new NodeAdmission(
                seat.node(),
                seat.first(),
                request.dryRun()
                        ? null
                        : secrets(
                                roster,
                                seat,
                                view,
                                applicant.names().stream()
                                        .filter(token.limits().hosts()::contains)
                                        .toList()));
    }

    /// Starts a new roster if the cluster has neither hosts nor a primary.
    private ClusterRoster rosterFor(AdmissionRequest request, ClusterView view) {
        require(!view.cluster().equals(ClusterId.FLEET), "the cluster name " + ClusterId.FLEET + " is reserved");
        Optional<ClusterRoster> stored =
                ClusterRoster.file(directory, view.cluster()).read();
        require(
                stored.isPresent()
                        || (view.primary().isEmpty()
                                && enrolledIds(view.cluster()).findAny().isEmpty()),
                "cluster " + view.cluster()
                        + " was set up manually: add nodes as described in docs/operations/nodes.md");
        return stored.filter(
                        roster -> !roster.seats().isEmpty() || view.primary().isPresent())
                .map(roster -> primaryVersion(view).map(roster::upgradedTo).orElse(roster))
                .orElseGet(() -> new ClusterRoster(
                        request.id(),
                        request.applicant().layout(),
                        JoinSecrets.random(24),
                        stored.map(ClusterRoster::lastId).orElse(0),
                        List.of()));
    }

    private static Optional<PostgresVersion> primaryVersion(ClusterView view) {
        return view.primary()
                .flatMap(view::member)
                .map(primary -> primary.profile().software().postgres())
                .map(PostgresVersion::ofNumber);
    }

    /// Skips the IDs of nodes that were added manually.
    private NodeId nextId(ClusterRoster roster, ClusterView view) {
        Stream<NodeId> invited = new JoinTokens(directory, clock)
                .open().stream()
                        .filter(offer -> offer.cluster().equals(view.cluster()))
                        .map(JoinTokens.Offer::node);
        return new NodeId(1
                + Stream.of(
                                invited,
                                enrolledIds(view.cluster()),
                                view.members().stream().map(ClusterView.Member::node))
                        .flatMapToInt(ids -> ids.mapToInt(NodeId::value))
                        .reduce(roster.lastId(), Math::max));
    }

    private Stream<NodeId> enrolledIds(ClusterId cluster) {
        try {
            return new KnownHosts(directory.hosts()).nodesOf(cluster);
        } catch (IOException e) {
            throw unreadableHosts(e);
        }
    }

    private CredentialsException unreadableHosts(IOException e) {
        return new CredentialsException("failed to read " + directory.hosts() + ": " + e);
    }

    private void checkNewHost(
            AdmissionRequest.Applicant applicant,
            SharedJoinTokens.Stored token,
            ClusterRoster roster,
            ClusterRoster.Seat seat) {
        String host = applicant.host();
        require(
                CertificateHosts.isHost(host) && applicant.layout().length() <= MAX_LAYOUT_LENGTH,
                "the host name or the paths are invalid");
        require(
                token.used() < token.limits().nodes(),
                "the token has reached its limit of " + token.limits().nodes() + " nodes");
        boolean witness = applicant.layout().equals(AdmissionRequest.Applicant.WITNESS);
        require(
                !witness || !seat.first(),
                "cluster " + applicant.cluster() + " has no primary: join that host before the witness");
        require(
                witness || roster.layout().equals(applicant.layout()),
                PrintableText.of("cluster " + applicant.cluster() + " uses " + roster.layout() + ", but this host has "
                        + applicant.layout()));
        List<String> patterns = token.limits().hosts();
        require(
                patterns.isEmpty() || patterns.stream().anyMatch(pattern -> CertificateHosts.matches(pattern, host)),
                "the token is valid for " + String.join(", ", patterns) + ", but not for " + host);
        try {
            Identity node = new Identity.Node(
                    CertificateAuthority.open(directory, clock).fleet(), applicant.cluster(), seat.node());
            require(
                    patterns.contains(host)
                            || new KnownHosts(directory.hosts())
                                    .otherOwner(host, node)
                                    .isEmpty(),
                    host + " is already in another certificate: to reuse it, run `pgbaton token join --cluster "
                            + applicant.cluster() + " --hosts " + host + "` on the control host");
        } catch (IOException e) {
            throw unreadableHosts(e);
        }
    }

    /// Only the registration of the primary needs the role of an administrator.
    private NodeAdmission.NodeSecrets secrets(
            ClusterRoster roster, ClusterRoster.Seat seat, ClusterView view, List<String> listedNames) {
        ClusterId cluster = view.cluster();
        NodeAdmission.JoinSettings settings = new JsonFile<>(directory.joinSettings(), NodeAdmission.JoinSettings.class)
                .read()
                .orElseThrow(() -> new CredentialsException(directory.joinSettings() + " is missing"));
        NodeAdmission.JoinSettings current =
                directory.controlHosts().map(settings::reaching).orElse(settings);
        JoinTokens joins = new JoinTokens(directory, clock);
        joins.withdraw(cluster, seat.node());
        JoinToken join = joins.create(cluster, seat.node(), listedNames, JoinTokens.DEFAULT_VALIDITY);
        Grant grant = new Grant(
                seat.first() && view.primary().isEmpty() ? AccessRole.ADMIN : AccessRole.OPERATOR, cluster.name());
        String access = new TokenIssuer(CertificateAuthority.open(directory, clock))
                .issue("pgbaton-join", grant, JoinTokens.DEFAULT_VALIDITY)
                .text();
        new CaJournal(directory, clock)
                .add(
                        EventKind.ACCESS_GRANTED,
                        cluster,
                        seat.host() + " was admitted as node " + seat.node() + " of " + cluster,
                        Map.of("action", "join", "node", seat.node().toString()));
        return new NodeAdmission.NodeSecrets(roster.password(), join.encoded(), access, current);
    }

    public boolean isAdmitted(Identity.Node node) {
        return ClusterRoster.file(directory, node.cluster())
                .read()
                .filter(roster -> !roster.without(node.node()).equals(roster))
                .isPresent();
    }

    /// Keeps a revoked node from repeating its request.
    public void withdraw(Identity.Node node) {
        JsonFile<ClusterRoster> file = ClusterRoster.file(directory, node.cluster());
        CertificateAuthority.withRevocationLock(directory, () -> {
            file.read().ifPresent(roster -> file.write(roster.without(node.node())));
            return true;
        });
    }

    private SharedJoinTokens tokens() {
        return new SharedJoinTokens(directory, clock);
    }

    private static void require(boolean condition, String refusal) {
        if (!condition) {
            throw new CredentialsException(refusal);
        }
    }
}
