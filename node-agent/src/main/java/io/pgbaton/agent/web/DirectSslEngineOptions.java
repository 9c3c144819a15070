package io.pgbaton.agent.web;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.spi.tls.SslContextFactory;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/// A server's TLS by an [SSLContext] that is there already. To build one itself, Netty first reads a sample key by
/// Bouncy Castle's whole provider: a thousand classes that stay in memory, and most of a second in which the listener
/// answers nobody.
final class DirectSslEngineOptions extends JdkSSLEngineOptions {

    private final SSLContext context;
    private final ClientAuth clientAuth;

    DirectSslEngineOptions(SSLContext context, ClientAuth clientAuth) {
        this.context = context;
        this.clientAuth = clientAuth;
    }

    @Override
    public SslContextFactory sslContextFactory() {
        SSLParameters usual = context.getDefaultSSLParameters();
        return () -> new JdkSslContext(
                context,
                false,
                List.of(usual.getCipherSuites()),
                IdentityCipherSuiteFilter.INSTANCE,
                null,
                clientAuth,
                usual.getProtocols(),
                false);
    }

    @Override
    public DirectSslEngineOptions copy() {
        return new DirectSslEngineOptions(context, clientAuth);
    }
}
