package io.pgbaton.agent.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.vertx.core.impl.transports.JDKTransport;
import java.util.List;

/// Limits connections when they are accepted, before the cost of a TLS handshake. Vert.x has no setting for this.
final class BoundedTransport extends JDKTransport {

    private final ConnectionLimiter connections;

    BoundedTransport(ConnectionLimiter connections) {
        this.connections = connections;
    }

    @Override
    public ChannelFactory<? extends ServerChannel> serverChannelFactory(boolean domainSocket) {
        return () -> new LimitingServerChannel(connections);
    }

    private static final class LimitingServerChannel extends NioServerSocketChannel {

        private final ConnectionLimiter connections;

        LimitingServerChannel(ConnectionLimiter connections) {
            this.connections = connections;
        }

        @Override
        protected int doReadMessages(List<Object> accepted) throws Exception {
            int before = accepted.size();
            int read = super.doReadMessages(accepted);
            if (accepted.size() > before
                    && accepted.getLast() instanceof Channel channel
                    && !connections.admit(channel)) {
                accepted.removeLast();
                channel.unsafe().closeForcibly();
            }
            return read;
        }
    }
}
