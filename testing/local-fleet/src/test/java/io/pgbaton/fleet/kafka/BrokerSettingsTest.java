package io.pgbaton.fleet.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BrokerSettingsTest {

    @Test
    void securedThreeBrokerClusterKeepsKafkaDefaults() {
        List<BrokerSettings.Address> all = IntStream.rangeClosed(1, 3)
                .mapToObj(id -> new BrokerSettings.Address(id, "127.0.0.1", 9000 + id, 9100 + id))
                .toList();
        BrokerSettings settings = new BrokerSettings(
                Path.of("kafka"),
                all.getFirst(),
                all,
                KafkaTls.in(Path.of("credentials")).broker());

        assertThat(settings.serverProperties().stringPropertyNames())
                .contains("authorizer.class.name")
                .noneMatch(name -> name.matches(".*([.]ms|replica.*|isr|partitions|auto[.]create.*)"));
    }
}
