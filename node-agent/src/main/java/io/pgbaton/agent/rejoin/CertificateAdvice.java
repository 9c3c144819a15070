package io.pgbaton.agent.rejoin;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.contracts.id.PostgresVersion;
import io.pgbaton.contracts.id.PostgresVersion.Feature;
import io.pgbaton.credentials.renewal.CertificateHosts;

/// Adds the remedy to a clone or rewind that failed because an old libpq cannot verify an IP address. The failure
/// cannot be predicted, because some distributions link old servers with a newer libpq.
final class CertificateAdvice {

    private CertificateAdvice() {}

    /// `local` is unknown on a node without a data directory.
    static Postgres.Outcome addTo(Postgres.Outcome outcome, Conninfo source, PostgresVersion local) {
        String host = source.hostName();
        boolean applies = !outcome.done()
                && !local.has(Feature.IP_ADDRESS_VERIFICATION)
                && CertificateHosts.isAddress(host)
                && outcome.message().contains("does not match host name");
        return applies
                ? Postgres.Outcome.failed(outcome.message() + ". This version of libpq accepts an IP address only if"
                        + " the certificate also lists it as a DNS name, spelled as in conninfo. On " + host
                        + ", run `pgbaton security renew --now --folder DIR` with the agent's credentials directory."
                        + " With your own CA, add DNS:" + host + " to the certificate")
                : outcome;
    }
}
