package io.pgbaton.authority;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.credentials.ControlHosts;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.JsonFile;
import io.pgbaton.credentials.renewal.CaCopy;
import io.pgbaton.credentials.renewal.ControlHostRequest;
import io.pgbaton.credentials.renewal.JoinToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Admits control hosts. Each gets a copy of the CA, so a token is valid only for the hosts that the fleet lacks.
public record ControlAdmissions(CaDirectory directory, InstantSource clock) {

    private static final int USUAL_HOSTS = 3;

    /// `secret` and the keys of `admitted`, which are the hosts' nonces, are hashes.
    record Invitation(String secret, Instant until, int places, Map<String, ControlHosts.Host> admitted) {}

    public JoinToken invite(Instant until) {
        JoinToken token = JoinSecrets.newToken(directory);
        int places = Math.max(
                1, USUAL_HOSTS - directory.controlHosts().orElseThrow().hosts().size());
        file(token.id()).write(new Invitation(JoinSecrets.hash(token.secret()), until, places, Map.of()));
        return token;
    }

    /// Throws a [CredentialsException] with the reason for a refusal. A dry run returns only the layout.
    public CaCopy admit(ControlHostRequest request) {
        // A caller without a token must not occupy the lock.
        var _ = require(request);
        ControlHosts hosts = CertificateAuthority.withRevocationLock(directory, () -> admitLocked(request));
        if (!request.dryRun()) {
            return new CaCopy(hosts, new CaExport(directory, clock).partsSince(Map.of()), null);
        }
        try {
            Path layout = directory.controlLayout();
            return new CaCopy(
                    hosts,
                    List.of(new CaCopy.Part(
                            "", 0, "", Map.of(layout.getFileName().toString(), Files.readAllBytes(layout)))),
                    null);
        } catch (IOException e) {
            throw new CredentialsException("failed to read the layout of the control hosts: " + e);
        }
    }

    private ControlHosts admitLocked(ControlHostRequest request) {
        Invitation invitation = require(request);
        ControlHosts hosts = directory.controlHosts().orElseThrow();
        String nonce = JoinSecrets.hash(request.nonce());
        Optional<ControlHosts.Host> listed = hosts.find(request.host());
        if (listed.isPresent()) {
            if (listed.get().equals(invitation.admitted().get(nonce))) {
                return hosts;
            }
            throw new CredentialsException(
                    request.host() + " is already a control host: to replace it, run `pgbaton control remove "
                            + request.host() + "` first");
        }
        if (invitation.admitted().size() >= invitation.places()) {
            throw new CredentialsException("the token is used up: run `pgbaton control invite` to create another");
        }
        ControlHosts grown = hosts.with(request.host());
        if (!request.dryRun()) {
            Map<String, ControlHosts.Host> admitted = new HashMap<>(invitation.admitted());
            if (admitted.put(nonce, grown.hosts().getLast()) != null) {
                throw new CredentialsException(
                        "this host has used the token: run `pgbaton control invite` to create another");
            }
            file(request.id())
                    .write(new Invitation(invitation.secret(), invitation.until(), invitation.places(), admitted));
            grown.storeIn(directory.path());
            new CaJournal(directory, clock)
                    .add(
                            EventKind.ACCESS_GRANTED,
                            ClusterId.FLEET,
                            request.host() + " was admitted as a control host",
                            Map.of("action", "join"));
        }
        return grown;
    }

    private Invitation require(ControlHostRequest request) {
        Invitation invitation = Optional.of(request.id())
                .filter(JoinSecrets::isId)
                .flatMap(id -> file(id).read())
                .filter(stored -> JoinSecrets.matches(stored.secret(), request.secret()))
                .orElseThrow(() -> new CredentialsException(
                        "the token is not valid for a control host: run `pgbaton control invite` to create one"));
        if (clock.instant().isAfter(invitation.until())) {
            throw new CredentialsException(
                    "the token expired at " + invitation.until() + ": run `pgbaton control invite` to create another");
        }
        return invitation;
    }

    /// Stored with the nodes' tokens, so that they are withdrawn together.
    private JsonFile<Invitation> file(String id) {
        return new JsonFile<>(
                new SharedJoinTokens(directory, clock).folder().resolve("control-" + id), Invitation.class);
    }
}
