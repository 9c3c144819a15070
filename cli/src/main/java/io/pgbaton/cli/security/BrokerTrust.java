package io.pgbaton.cli.security;

import io.pgbaton.authority.SecurityDirectory;
import io.pgbaton.authority.rotation.RotationStep;
import io.pgbaton.credentials.JsonFile;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.TrustedAuthorities;
import io.pgbaton.credentials.renewal.NodeAdmission;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/// Keeps a new CA from issuing certificates that Kafka would reject. It knows the brokers that `pgbaton init` was
/// given, and reads the CAs that each names in its TLS handshake.
record BrokerTrust(SecurityDirectory fleet) {

    private static final int TIMEOUT_MILLIS = 5_000;

    RotationStep guard(RotationStep use) {
        if (!(use instanceof RotationStep.Due due)) {
            return use;
        }
        return brokers()
                .flatMap(broker -> problem(broker).map(text -> "the Kafka broker " + broker + " " + text).stream())
                .findFirst()
                .<RotationStep>map(problem -> new RotationStep.TooEarly(problem, due.action()))
                .orElse(use);
    }

    private Stream<String> brokers() {
        return new JsonFile<>(fleet.authority().joinSettings(), NodeAdmission.JoinSettings.class)
                .read().stream()
                        .map(settings -> fleet.authority()
                                .controlHosts()
                                .map(settings::reaching)
                                .orElse(settings)
                                .agent())
                        .filter(agent -> !agent.containsKey("kafka.security.protocol"))
                        .flatMap(agent -> Stream.ofNullable(agent.get("bus")))
                        .flatMap(bus -> Stream.of(bus.split(",")));
    }

    private Optional<String> problem(String broker) {
        List<X509Certificate> authorities =
                PemFile.certificates(fleet.authority().certificates());
        IssuerRecorder accepted = new IssuerRecorder();
        URI address = URI.create("kafka://" + broker.strip());
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    new KeyManager[] {accepted},
                    new TrustManager[] {new TrustedAuthorities(authorities, List.of()).forTls()},
                    null);
            try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket()) {
                socket.connect(new InetSocketAddress(address.getHost(), address.getPort()), TIMEOUT_MILLIS);
                socket.setSoTimeout(TIMEOUT_MILLIS);
                socket.startHandshake();
            }
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            // The broker ends the handshake after its request, because it gets no certificate.
            if (accepted.issuers.isEmpty()) {
                return Optional.of("cannot be checked: " + e.getMessage());
            }
        }
        return authorities.stream()
                        .map(X509Certificate::getSubjectX500Principal)
                        .allMatch(accepted.issuers::contains)
                ? Optional.empty()
                : Optional.of("does not trust the new CA yet: update its fleet.crt and restart it");
    }

    private static final class IssuerRecorder extends X509ExtendedKeyManager {

        private final Set<Principal> issuers = new HashSet<>();

        @Override
        public @Nullable String chooseClientAlias(String[] types, Principal @Nullable [] named, Socket socket) {
            if (named != null) {
                issuers.addAll(List.of(named));
            }
            return null;
        }

        @Override
        public @Nullable String chooseServerAlias(String type, Principal[] named, Socket socket) {
            return null;
        }

        @Override
        public String @Nullable [] getClientAliases(String type, Principal[] named) {
            return null;
        }

        @Override
        public String @Nullable [] getServerAliases(String type, Principal[] named) {
            return null;
        }

        @Override
        public X509Certificate @Nullable [] getCertificateChain(String alias) {
            return null;
        }

        @Override
        public @Nullable PrivateKey getPrivateKey(String alias) {
            return null;
        }
    }
}
