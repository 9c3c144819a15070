package io.pgbaton.authority;

import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.renewal.CertificateHosts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;

/// Builds the subject alternative names of a certificate.
final class SubjectNames {

    private SubjectNames() {}

    /// A node's certificate, which PostgreSQL also presents, lists each address a second time as a DNS name. Before
    /// version 15, libpq ignores `iPAddress` names and compares the host with the DNS names as text.
    static GeneralNames of(Identity identity, List<String> hosts) {
        List<GeneralName> names = new ArrayList<>();
        names.add(new GeneralName(GeneralName.uniformResourceIdentifier, identity.uri()));
        for (String given : hosts) {
            String host = CertificateHosts.canonical(given);
            if (!CertificateHosts.isHost(host)) {
                throw new CredentialsException(
                        "\"" + host + "\" is not a valid host name or IP address; wildcards are not allowed");
            }
            boolean address = CertificateHosts.isAddress(host);
            names.add(new GeneralName(address ? GeneralName.iPAddress : GeneralName.dNSName, host));
            if (address && identity instanceof Identity.Node) {
                names.add(new GeneralName(GeneralName.dNSName, shortest(host)));
            }
        }
        return new GeneralNames(names.toArray(GeneralName[]::new));
    }

    /// Returns the usual spelling of an IPv6 address (RFC 5952), in which `::` replaces the first longest run of
    /// two or more zeros. An IPv4 address is unchanged.
    private static String shortest(String canonical) {
        List<String> groups = List.of(canonical.split(":", -1));
        for (int length = groups.size(); length >= 2; length--) {
            int start = Collections.indexOfSubList(groups, Collections.nCopies(length, "0"));
            if (start >= 0) {
                return String.join(":", groups.subList(0, start)) + "::"
                        + String.join(":", groups.subList(start + length, groups.size()));
            }
        }
        return canonical;
    }
}
