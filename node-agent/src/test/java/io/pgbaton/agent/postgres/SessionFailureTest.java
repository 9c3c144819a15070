package io.pgbaton.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.sql.SQLException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

class SessionFailureTest {

    @Test
    void classifiesEveryServerErrorAsAnswered() {
        for (String state : new String[] {"57014", "55P03", "25006", "22003", "42883", "XX000", "53300", "28P01"}) {
            SQLException serverError = new PSQLException(new ServerErrorMessage("SFATAL\0C" + state + "\0Mno\0"));
            assertThat(SessionFailure.of(serverError)).as(state).isEqualTo(SessionFailure.ANSWERED);
            assertThat(SessionFailure.sqlState(new SQLException("outer", serverError)))
                    .isEqualTo(state);
        }
    }

    @Test
    void classifiesFailedHandshakeOrLoginAsAnswered() {
        SSLHandshakeException untrusted = new SSLHandshakeException("(certificate_unknown) PKIX path building failed");
        untrusted.initCause(new CertificateException("unable to find valid certification path"));
        assertThat(SessionFailure.of(connecting(untrusted))).isEqualTo(SessionFailure.ANSWERED);
        assertThat(SessionFailure.of(connecting(new FileNotFoundException("root.crt"))))
                .isEqualTo(SessionFailure.ANSWERED);
        assertThat(SessionFailure.of(new SQLException("no password was provided", "08004")))
                .isEqualTo(SessionFailure.ANSWERED);
        assertThat(SessionFailure.of(new WrongServerException("another"))).isEqualTo(SessionFailure.ANSWERED);
        assertThat(SessionFailure.describe(connecting(untrusted)))
                .isEqualTo("The connection attempt failed.: unable to find valid certification path");
    }

    @Test
    void classifiesNetworkErrorsAsUnreached() {
        assertThat(SessionFailure.of(connecting(new UnknownHostException("db1"))))
                .isEqualTo(SessionFailure.UNREACHED);
        assertThat(SessionFailure.of(connecting(new ConnectException("refused"))))
                .isEqualTo(SessionFailure.UNREACHED);
        assertThat(SessionFailure.of(connecting(new NoRouteToHostException("no"))))
                .isEqualTo(SessionFailure.UNREACHED);
        assertThat(SessionFailure.of(connecting(new EOFException()))).isEqualTo(SessionFailure.UNREACHED);
        assertThat(SessionFailure.describe(connecting(new UnknownHostException("db1"))))
                .endsWith("the host name db1 does not resolve");
    }

    @Test
    void classifiesReadTimeoutsAsTimedOut() {
        assertThat(SessionFailure.of(connecting(new SocketTimeoutException("Read timed out"))))
                .isEqualTo(SessionFailure.TIMED_OUT);
        SSLHandshakeException during = new SSLHandshakeException("Read timed out");
        during.initCause(new SocketTimeoutException("Read timed out"));
        assertThat(SessionFailure.of(connecting(during))).isEqualTo(SessionFailure.TIMED_OUT);
    }

    private static SQLException connecting(IOException why) {
        return new SQLException("The connection attempt failed.", "08001", why);
    }
}
