package io.pgbaton.agent.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.pgbaton.agent.tls.SystemRoots;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ConninfoTest {

    @Test
    void parsesSpacesQuotesAndEscapes() {
        Conninfo conninfo = Conninfo.parse("host = db1 port=5433 dbname='my \\'own\\' db' user=repmgr");
        assertThat(conninfo.host()).isEqualTo("db1");
        assertThat(conninfo.port()).isEqualTo(5433);
        assertThat(conninfo.database()).isEqualTo("my 'own' db");
        assertThat(Conninfo.parse(conninfo.format())).isEqualTo(conninfo);
    }

    @Test
    void parsesUriLikeLibpq() {
        Conninfo conninfo = Conninfo.parse("postgresql://re%40pmgr:se+cret@[::1]:5433/db?sslmode=require");
        assertThat(conninfo.user()).isEqualTo("re@pmgr");
        assertThat(conninfo.host()).isEqualTo("::1");
        assertThat(conninfo.get("sslmode")).contains("require");
        assertThat(conninfo.get("password")).contains("se+cret");
    }

    @Test
    void toStringHidesPassword() {
        assertThat(Conninfo.parse("host=a password=secret").toString()).doesNotContain("secret");
    }

    /// An older libpq rejects the whole string if it contains an unknown keyword.
    @Test
    void addsRequireAuthFromLibpq16() {
        Conninfo unspecified = Conninfo.parse("host=a");
        Conninfo explicit = Conninfo.parse("host=a require_auth=md5");

        assertThat(unspecified.formatForLibpq(15)).isEqualTo("host=a");
        assertThat(explicit.formatForLibpq(15)).isEqualTo("host=a");
        assertThat(unspecified.formatForLibpq(16)).isEqualTo("host=a require_auth=!password,!md5");
        assertThat(explicit.formatForLibpq(16)).isEqualTo("host=a require_auth=md5");
    }

    @Test
    void omitsKeywordsThatOlderLibpqRejects() {
        Conninfo conninfo = Conninfo.parse("host=a sslsni=0 load_balance_hosts=disable sslnegotiation=direct");

        assertThat(conninfo.formatForLibpq(13)).isEqualTo("host=a");
        assertThat(conninfo.formatForLibpq(15)).isEqualTo("host=a sslsni=0");
        assertThat(conninfo.formatForLibpq(16)).contains("load_balance_hosts").doesNotContain("sslnegotiation");
        assertThat(conninfo.formatForLibpq(17)).contains("sslnegotiation=direct");
    }

    @Test
    void olderLibpqStillVerifiesAgainstSystemRoots() {
        Conninfo conninfo = Conninfo.parse("host=a sslrootcert=system");

        assertThat(Conninfo.parse(conninfo.formatForLibpq(15)).keywords())
                .containsEntry("sslmode", "verify-full")
                .containsEntry(
                        "sslrootcert", SystemRoots.file().map(Path::toString).orElse("system"));
        assertThat(conninfo.formatForLibpq(16)).contains("sslrootcert=system");
    }

    @Test
    void explainsWhyKeywordsOfLibpq18AreRejected() {
        assertThat(ConninfoRules.problem(Conninfo.parse("host=a oauth_client_secret=hidden")))
                .get(STRING)
                .contains("cannot use OAuth")
                .doesNotContain("hidden");
        assertThat(ConninfoRules.problem(Conninfo.parse("host=a scram_client_key=hidden")))
                .get(STRING)
                .contains("use a password file")
                .doesNotContain("hidden");
    }

    @Test
    void rejectsInvalidSyntax() {
        assertThatThrownBy(() -> Conninfo.parse("just words")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> Conninfo.parse("host='open")).isInstanceOf(IllegalArgumentException.class);
    }
}
