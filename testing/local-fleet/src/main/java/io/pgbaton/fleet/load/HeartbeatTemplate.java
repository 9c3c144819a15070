package io.pgbaton.fleet.load;

import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.Heartbeat;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// A serialized heartbeat whose sequence number and WAL positions can be replaced. Serializing every heartbeat
/// would take much of the CPU that the simulator shares with the services.
final class HeartbeatTemplate {

    /// The text around the sequence number and the positions.
    private final String[] parts;

    /// `position` is the value of every WAL position in `heartbeat`.
    HeartbeatTemplate(Heartbeat heartbeat, Lsn position) {
        parts = new String(JsonCodec.write(heartbeat), StandardCharsets.UTF_8)
                .replace("\"sequence\":" + heartbeat.beat().sequence(), "\"sequence\":#")
                .replace("\"" + position + "\"", "\"#\"")
                .split("#", -1);
        // only the first part differs between clusters
        Arrays.setAll(parts, part -> part == 0 ? parts[0] : parts[part].intern());
    }

    byte[] with(long sequence, Lsn position) {
        String lsn = position.toString();
        StringBuilder json =
                new StringBuilder(512).append(parts[0]).append(sequence).append(parts[1]);
        for (int part = 2; part < parts.length; part++) {
            json.append(lsn).append(parts[part]);
        }
        return json.toString().getBytes(StandardCharsets.UTF_8);
    }
}
