package io.pgbaton.agent.kafka;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;

/// Makes a real broker process one connection's produce requests late, as an overloaded one does: after the client
/// has given up that connection, and just before the client starts a new producer epoch.
final class DelayingKafkaProxy implements AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final int brokerPort;
    private final AtomicBoolean armed = new AtomicBoolean();
    private final List<byte[]> delayed = new CopyOnWriteArrayList<>();

    DelayingKafkaProxy(int brokerPort) throws IOException {
        this.brokerPort = brokerPort;
        Thread.ofVirtual().start(this::accept);
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /// Delays the connection that sends the next produce request.
    void delayNextProducer() {
        armed.set(true);
    }

    boolean isArmed() {
        return armed.get();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Thread.ofVirtual().start(() -> relay(client));
            }
        } catch (IOException _) {
            // the proxy was closed
        }
    }

    private void relay(Socket client) {
        try (client;
                Socket broker = new Socket(InetAddress.getLoopbackAddress(), brokerPort)) {
            boolean delaying = false;
            while (true) {
                byte[] request = read(client);
                int epoch = producerEpoch(request);
                delaying |= epoch >= 0 && armed.getAndSet(false);
                if (!delaying) {
                    deliverDelayed(broker, epoch);
                    write(broker, request);
                    write(client, read(broker));
                } else if (epoch >= 0) {
                    delayed.add(request);
                }
            }
        } catch (IOException _) {
            // one side closed the connection
        }
    }

    private void deliverDelayed(Socket broker, int nextEpoch) throws IOException {
        while (!delayed.isEmpty() && producerEpoch(delayed.getFirst()) < nextEpoch) {
            write(broker, delayed.removeFirst());
            read(broker);
        }
    }

    /// Returns -1 for any request other than a produce request.
    private static int producerEpoch(byte[] request) {
        ByteBuffer buffer = ByteBuffer.wrap(request);
        RequestHeader header = RequestHeader.parse(buffer);
        if (header.apiKey() != ApiKeys.PRODUCE) {
            return -1;
        }
        var topic = ProduceRequest.parse(new ByteBufferAccessor(buffer), header.apiVersion())
                .data()
                .topicData()
                .iterator()
                .next();
        return ((MemoryRecords) topic.partitionData().getFirst().records())
                .firstBatch()
                .producerEpoch();
    }

    private static byte[] read(Socket socket) throws IOException {
        DataInputStream input = new DataInputStream(socket.getInputStream());
        byte[] frame = new byte[input.readInt()];
        input.readFully(frame);
        return frame;
    }

    private static void write(Socket socket, byte[] frame) throws IOException {
        DataOutputStream output = new DataOutputStream(socket.getOutputStream());
        output.writeInt(frame.length);
        output.write(frame);
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
