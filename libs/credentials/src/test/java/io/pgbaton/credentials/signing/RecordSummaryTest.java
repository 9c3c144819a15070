package io.pgbaton.credentials.signing;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Topic;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The fields that are authorized must be the fields that consumers act on.
class RecordSummaryTest {

    private static Optional<RecordSummary> summary(Topic topic, String json) {
        return RecordSummary.read(topic, json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void readsFieldsFromTopicSpecificLocation() {
        assertThat(summary(
                        Topic.HEARTBEATS,
                        "{'type':'heartbeat','cluster':'orders','node':1,'beat':{'type':'x','node':2}}"))
                .contains(new RecordSummary("heartbeat", "orders", "1", false));
        assertThat(summary(Topic.REQUESTS, "{'id':'a','cluster':'orders','wish':{'type':'repeat-view','node':1}}"))
                .contains(new RecordSummary("repeat-view", "orders", "1", false));
        assertThat(
                        summary(
                                Topic.EVENTS,
                                "{'cluster':'orders','subject':{'kind':'server_up','node':1,'request':'r'},'outcome':{'data':{}}}"))
                .contains(new RecordSummary("server_up", "orders", "1", true));
    }

    @Test
    void ignoresFieldsInOtherLocations() {
        String switchover = "'cluster':'orders','wish':{'type':'switchover','to':2}";
        assertThat(summary(Topic.REQUESTS, "{'type':'repeat-view','node':1," + switchover + "}"))
                .contains(new RecordSummary("switchover", "orders", "", false));
        assertThat(summary(Topic.REQUESTS, "{" + switchover + ",'wish.type':'repeat-view','wish.node':1}"))
                .contains(new RecordSummary("switchover", "orders", "", false));
        assertThat(summary(Topic.EVENTS, "{'cluster':'orders','node':1,'subject':{'kind':'server_up','node':3}}"))
                .contains(new RecordSummary("server_up", "orders", "3", false));
    }

    @Test
    void rejectsDuplicateFields() {
        assertThat(summary(Topic.DECISIONS, "{'type':'claim','cluster':'orders','node':1,'node':2}"))
                .isEmpty();
        assertThat(summary(Topic.DECISIONS, "{'type':'claim','cluster':'orders','node':1,'\\u006eode':2}"))
                .isEmpty();
        assertThat(summary(
                        Topic.REQUESTS,
                        "{'cluster':'orders','wish':{'type':'repeat-view','node':1},'wish':{'type':'pause'}}"))
                .isEmpty();
        assertThat(summary(Topic.DECISIONS, "{'type':'claim','cluster':'orders','node':1}{}"))
                .isEmpty();
        assertThat(summary(Topic.DECISIONS, "{'type':'claim','cluster':['orders'],'node':1}"))
                .isEmpty();
        assertThat(summary(Topic.DECISIONS, "['claim',{'cluster':'orders'}]")).isEmpty();
    }
}
