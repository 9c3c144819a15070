package io.pgbaton.agent.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.json.JsonCodec;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class GrantMessageTest {

    /// With a compact constructor, javac drops the annotation of a component that is written `Outer.@Nullable Inner`.
    @Test
    void readsMessagesWithoutOptionalFields() {
        assertThat(read("{'cluster':'orders','term':1,'view':2,'from':3,'number':4}", GrantMessage.Request.class))
                .isInstanceOf(JsonCodec.Known.class);
        assertThat(read("{'granted':true,'promised':1}", GrantMessage.Response.class))
                .isInstanceOf(JsonCodec.Known.class);
    }

    private static Object read(String json, Class<?> type) {
        return JsonCodec.read(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), type);
    }
}
