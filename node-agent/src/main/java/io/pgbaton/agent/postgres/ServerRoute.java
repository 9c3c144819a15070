package io.pgbaton.agent.postgres;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.tls.SystemRoots;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.Optional;

/// One route to the local server. `local` means an address of this host taken from `postmaster.pid`, which needs no
/// lookup.
record ServerRoute(Conninfo server, boolean local) {

    /// Skips certificate verification, because the backend's pid identifies the server and its certificate may be
    /// expired or issued for another host name.
    private static ServerRoute to(String address, int port, Conninfo conninfo) {
        boolean mustEncrypt = conninfo.get("sslmode")
                        .filter(mode -> mode.equals("require") || mode.startsWith("verify"))
                        .isPresent()
                || conninfo.get("sslrootcert")
                        .filter(SystemRoots.KEYWORD::equals)
                        .isPresent();
        Conninfo localConninfo = conninfo.without("hostaddr")
                .without("sslrootcert")
                .without("sslcrl")
                .with("port", Integer.toString(port));
        return new ServerRoute(
                (mustEncrypt ? localConninfo.with("sslmode", "require") : localConninfo).with("hostaddr", address),
                true);
    }

    static ServerRoute of(Conninfo conninfo) {
        return new ServerRoute(conninfo, false);
    }

    /// Returns the route in `postmaster.pid`, or empty if it names no address of this host.
    static Optional<ServerRoute> to(DataDirectory.Postmaster postmaster, Conninfo conninfo) {
        return postmaster.port() == 0
                ? Optional.empty()
                : address(postmaster.address()).map(address -> to(address, postmaster.port(), conninfo));
    }

    private static Optional<String> address(String listenAddress) {
        return switch (listenAddress) {
            case "*", "0.0.0.0", "localhost" -> Optional.of("127.0.0.1");
            case "::" -> Optional.of("::1");
            default -> Optional.of(listenAddress).filter(ServerRoute::isLocalAddress);
        };
    }

    /// Accepts only numeric addresses, to avoid DNS, and only those assigned to this host, because an address may
    /// have moved.
    private static boolean isLocalAddress(String address) {
        boolean numeric = !address.isEmpty() && address.chars().allMatch(c -> c == '.' || c == ':' || isHex(c));
        try {
            return numeric && NetworkInterface.getByInetAddress(InetAddress.ofLiteral(address)) != null;
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }

    private static boolean isHex(int c) {
        return Character.digit(c, 16) >= 0;
    }

    String describe() {
        return server.get("hostaddr").or(() -> server.get("host")).orElse("localhost") + " port " + server.port();
    }

    List<String> startup() {
        return List.of("user", server.user(), "database", server.database(), "application_name", "pgbaton-agent");
    }
}
