package io.pgbaton.authority;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.CredentialsFolder;
import io.pgbaton.credentials.Identity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/// A CA with real files and a clock that tests can advance.
public final class NewFleet implements InstantSource {

    public static final ClusterId ORDERS = new ClusterId("orders");
    public static final Identity FAILOVER = new Identity.Service("prod", Identity.Kind.FAILOVER, "s1");

    public final SecurityFolder folder;
    private Duration ahead = Duration.ZERO;

    public NewFleet(Path path) throws Exception {
        folder = new SecurityFolder(path);
        Authority.create(folder.authority(), "prod", this);
        Files.writeString(folder.authority().issuer(), "https://localhost:8741\n");
    }

    public static Identity.Node node(int number) {
        return new Identity.Node("prod", ORDERS, new NodeId(number));
    }

    public Authority authority() {
        return Authority.open(folder.authority(), this);
    }

    public CredentialsFolder part(Identity identity) {
        return new NewCredentials(authority(), NewCredentials.lifeOf(identity))
                .write(
                        identity,
                        List.of("localhost", "127.0.0.1"),
                        folder.part(identity).path());
    }

    public void later(Duration more) {
        ahead = ahead.plus(more);
    }

    @Override
    public Instant instant() {
        return Instant.now().plus(ahead);
    }
}
