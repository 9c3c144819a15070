package io.pgbaton.authority;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/// A CA with real files and a clock that tests can advance.
public final class TestCa implements InstantSource {

    public static final ClusterId ORDERS = new ClusterId("orders");
    public static final Identity FAILOVER = new Identity.Service("prod", Identity.Kind.FAILOVER, "s1");

    public final SecurityDirectory directory;
    private Duration offset = Duration.ZERO;

    public TestCa(Path path) throws Exception {
        directory = new SecurityDirectory(path);
        CertificateAuthority.create(directory.authority(), "prod", this);
        Files.writeString(directory.authority().issuer(), "https://localhost:8741\n");
    }

    public static Identity.Node node(int number) {
        return new Identity.Node("prod", ORDERS, new NodeId(number));
    }

    public CertificateAuthority authority() {
        return CertificateAuthority.open(directory.authority(), this);
    }

    public CredentialsDirectory credentialsFor(Identity identity) {
        return new CredentialsWriter(authority(), CredentialsWriter.validityOf(identity))
                .write(
                        identity,
                        List.of("localhost", "127.0.0.1"),
                        directory.component(identity).path());
    }

    public void advance(Duration duration) {
        offset = offset.plus(duration);
    }

    @Override
    public Instant instant() {
        return Instant.now().plus(offset);
    }
}
