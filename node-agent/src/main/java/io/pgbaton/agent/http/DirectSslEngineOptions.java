package io.pgbaton.agent.http;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.spi.tls.SslContextFactory;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/// Configures server TLS from an existing [SSLContext]. To build its own, Netty would load the whole Bouncy Castle
/// provider, which keeps about 1,000 classes in memory and blocks the listener for almost a second.
final class DirectSslEngineOptions extends JdkSSLEngineOptions {

    private final SSLContext context;
    private final ClientAuth clientAuth;

    DirectSslEngineOptions(SSLContext context, ClientAuth clientAuth) {
        this.context = context;
        this.clientAuth = clientAuth;
    }

    @Override
    public SslContextFactory sslContextFactory() {
        SSLParameters defaults = context.getDefaultSSLParameters();
        return () -> new JdkSslContext(
                context,
                false,
                List.of(defaults.getCipherSuites()),
                IdentityCipherSuiteFilter.INSTANCE,
                null,
                clientAuth,
                defaults.getProtocols(),
                false);
    }

    @Override
    public DirectSslEngineOptions copy() {
        return new DirectSslEngineOptions(context, clientAuth);
    }
}
