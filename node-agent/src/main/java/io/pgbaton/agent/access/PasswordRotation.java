package io.pgbaton.agent.access;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.peer.PeerHttp;
import io.pgbaton.agent.peer.PeerQuery;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.MemberAddress;
import io.pgbaton.agent.postgres.PasswordHistory;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.agent.tls.ClusterSecret;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.RequestId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.postgresql.PGConnection;
import org.postgresql.util.PasswordUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replaces the passwords of the agents' roles. The primary's agent generates them, and the other agents
/// fetch them over TLS, so that they never pass through the control plane.
public record PasswordRotation(ServerContext server, PeerHttp peers, ClusterView view) {

    private static final Logger LOG = LoggerFactory.getLogger(PasswordRotation.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration STORE_TIMEOUT = Duration.ofSeconds(30);
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int PASSWORD_BYTES = 24;
    private static final int EARLIER_PASSWORDS = 3;

    public Optional<String> validate() {
        AgentConfig config = server.config();
        Path passfile = sessions().passfileFor(config.node().conninfo());
        ServerStatus status = server.observer().last().status();
        if (!config.server().patroniMembers().isEmpty()) {
            return Optional.of(
                    "other clients may share the roles taken over from Patroni; set conninfo and replication_user to roles for the agents only, and remove patroni_members from agent.conf");
        }
        if (config.local().credentials().isEmpty()) {
            return Optional.of("a password is sent only over TLS; create credentials with `pgbaton node enrol`");
        }
        if (config.node().conninfo().get("password").isPresent()
                || System.getenv("PGPASSWORD") != null
                || (status != null
                        && Conninfo.parse(status.receiver().primaryConninfo())
                                .get("password")
                                .isPresent())) {
            return Optional.of("move the password from conninfo, primary_conninfo or PGPASSWORD to " + passfile);
        }
        if (!Files.isWritable(passfile)) {
            return Optional.of("the agent cannot write to " + passfile);
        }
        if (!config.roles().containsAll(ManagedAccess.rolesOf(config, view))) {
            return Optional.of("the nodes have different users in conninfo");
        }
        for (String role : config.roles()) {
            if (known(role).findAny().isEmpty()) {
                return Optional.of(passfile + " has no password for the role " + role);
            }
            if (isPrimary()) {
                try {
                    change(role, randomPassword(), false);
                } catch (SQLException e) {
                    return Optional.of(
                            "cannot change the password of " + role + " (" + ServerContext.oneLine(e)
                                    + "); run `pgbaton primary register --create-roles` there, and let the role log in to the database in conninfo");
                }
            }
        }
        return Optional.empty();
    }

    /// Stores the passwords of `rotation`. A standby may reach this step before the primary.
    public void store(RequestId rotation) throws IOException {
        if (isPrimary() && !history().rotation().equals(rotation.value())) {
            generate(rotation).write(server.state().path());
        }
        if (!Pause.until(
                () -> {
                    catchUp();
                    return history().rotation().equals(rotation.value());
                },
                STORE_TIMEOUT,
                300)) {
            throw new IOException(
                    "the primary's agent did not provide the new password; check `pgbaton cluster matrix`");
        }
    }

    private PasswordHistory generate(RequestId rotation) {
        Map<String, List<String>> passwords = new HashMap<>();
        for (String role : server.config().roles()) {

            SequencedSet<String> kept =
                    new LinkedHashSet<>(known(role).limit(EARLIER_PASSWORDS).toList());
            kept.addFirst(randomPassword());
            history().of(role).reversed().stream().findFirst().ifPresent(kept::addLast);
            passwords.put(role, List.copyOf(kept));
        }
        return new PasswordHistory(rotation.value(), passwords);
    }

    /// Changes the roles on the primary. The driver sends only a SCRAM verifier.
    public void change() throws SQLException {
        if (!isPrimary()) {
            return;
        }
        for (String role : server.config().roles()) {
            change(role, history().of(role).getFirst(), true);
        }
    }

    /// PostgreSQL 15 does not let a replication role change its own password, so `--create-roles` adds a function.
    private void change(String role, String password, boolean commit) throws SQLException {
        try (Connection connection = connectToChange(role)) {
            connection.setAutoCommit(false);
            if (server.directory().version().major() == 15 && !isSuperuser(connection)) {
                var _ = Jdbc.column(
                        connection,
                        "SELECT pgbaton_agent.set_password(?)::text",
                        PasswordUtil.encodeScramSha256(password.toCharArray()));
            } else {
                connection.unwrap(PGConnection.class).alterUserPassword(role, password.toCharArray(), "scram-sha-256");
            }
            if (commit) {
                connection.commit();
            } else {
                connection.rollback();
            }
        }
    }

    private static boolean isSuperuser(Connection connection) throws SQLException {
        return Jdbc.setting(connection, "is_superuser").equals("on");
    }

    private static String randomPassword() {
        byte[] random = new byte[PASSWORD_BYTES];
        RANDOM.nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    /// Without superuser rights, a role can change only its own password.
    private Connection connectToChange(String role) throws SQLException {
        boolean superuser;
        try (Connection connection = server.postgres().connect(TIMEOUT)) {
            superuser = isSuperuser(connection);
        }
        Conninfo own = server.config().node().conninfo();
        return superuser || role.equals(own.user())
                ? server.postgres().connect(TIMEOUT)
                : sessions().open(own.with("user", role), TIMEOUT);
    }

    /// Writes the newest passwords to the password file, for every server of the cluster.
    public void use() throws IOException {
        for (String role : server.config().roles()) {
            for (String password : history().of(role).stream().limit(1).toList()) {
                for (Conninfo address : servers().toList()) {
                    sessions().storePassword(address.with("user", role), password);
                }
            }
        }
    }

    /// Fetches the passwords of a rotation that this node has missed, if there was one. A login then selects the right
    /// one.
    public void catchUp() {
        if (isPrimary() || server.config().local().credentials().isEmpty()) {
            return;
        }
        try {
            PasswordHistory current = fetch();
            if (!current.equals(history()) && !current.equals(PasswordHistory.NONE)) {
                current.write(server.state().path());
            }
        } catch (IOException e) {
            LOG.debug("Failed to check for rotated passwords: {}", PeerHttp.describe(e));
        }
    }

    private PasswordHistory fetch() throws IOException {
        ClusterView.Member primary = view.primary()
                .flatMap(view::member)
                .filter(member -> member.profile().address().forPeers().startsWith("https:"))
                .orElseThrow(() -> new IOException("the cluster has no primary with TLS"));
        String nonce = UUID.randomUUID().toString();
        List<String> proofs = known(server.config().node().conninfo().user())
                .map(password -> new ClusterSecret(password).sign(nonce))
                .toList();
        return peers.exchange(
                primary, PeerQuery.PASSWORDS, new PeerQuery(nonce, proofs), PasswordHistory.class, TIMEOUT);
    }

    /// A certificate is not enough, because the control plane can issue one. The sender must also know a password.
    public Optional<PasswordHistory> respond(PeerQuery query) {
        PasswordHistory history = history();
        boolean proven = history.of(server.config().node().conninfo().user()).stream()
                .map(ClusterSecret::new)
                .anyMatch(secret -> query.proofs().stream().anyMatch(proof -> secret.verifies(proof, query.nonce())));
        return Optional.of(history)
                .filter(_ -> history.equals(PasswordHistory.NONE)
                        || (proven && server.config().local().credentials().isPresent()));
    }

    private Stream<String> known(String role) {
        return Stream.concat(
                        servers()
                                .flatMap(address -> sessions()
                                        .passwordsFor(address.with("user", role))
                                        .limit(1)),
                        history().of(role).stream())
                .filter(password -> !password.isEmpty())
                .distinct();
    }

    private Stream<Conninfo> servers() {
        AgentConfig.Node self = server.config().node();
        return Stream.concat(
                Stream.of(self.conninfo()),
                view.members().stream()
                        .filter(member -> !member.node().equals(self.id()))
                        .flatMap(member -> MemberAddress.of(member).stream())
                        .map(self::at));
    }

    private boolean isPrimary() {
        return view.isPrimary(server.config().node().id());
    }

    private PasswordHistory history() {
        return PasswordHistory.read(server.state().path());
    }

    private Sessions sessions() {
        return Sessions.of(server.config());
    }
}
