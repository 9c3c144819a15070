package io.pgbaton.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.peer.GrantMessage;
import java.net.http.HttpClient;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LegacyGrantRoutesTest {

    @Test
    void publicPortGrantsOnlySignedRequests(@TempDir Path directory) throws Exception {
        try (ServedNode node =
                        new ServedNode(directory, "insecure = yes", "cluster_secret = 'of this cluster and no other'");
                HttpClient client = HttpClient.newHttpClient()) {
            String body = ServedNode.grantRequest(1, 1);
            String signature = node.config.local().secret().sign(GrantMessage.PATH, body);

            assertThat(ServedNode.post(client, node.front(GrantMessage.PATH), body)
                            .statusCode())
                    .isEqualTo(403);
            assertThat(ServedNode.post(client, node.front(GrantMessage.PATH), body, GrantMessage.SIGNATURE, signature)
                            .body())
                    .contains("\"granted\":true");
        }
    }
}
