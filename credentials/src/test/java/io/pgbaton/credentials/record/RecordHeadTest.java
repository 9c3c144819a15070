package io.pgbaton.credentials.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Topic;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The fields that are authorized must be the fields that consumers act on.
class RecordHeadTest {

    private static Optional<RecordHead> head(Topic topic, String json) {
        return RecordHead.read(topic, json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void readsFieldsFromTopicSpecificLocation() {
        assertThat(head(
                        Topic.HEARTBEATS,
                        "{'type':'heartbeat','cluster':'orders','node':1,'beat':{'type':'x','node':2}}"))
                .contains(new RecordHead("heartbeat", "orders", "1", false));
        assertThat(head(Topic.REQUESTS, "{'id':'a','cluster':'orders','wish':{'type':'repeat-view','node':1}}"))
                .contains(new RecordHead("repeat-view", "orders", "1", false));
        assertThat(
                        head(
                                Topic.EVENTS,
                                "{'cluster':'orders','subject':{'kind':'server_up','node':1,'request':'r'},'outcome':{'data':{}}}"))
                .contains(new RecordHead("server_up", "orders", "1", true));
    }

    @Test
    void ignoresFieldsInOtherLocations() {
        String switchover = "'cluster':'orders','wish':{'type':'switchover','to':2}";
        assertThat(head(Topic.REQUESTS, "{'type':'repeat-view','node':1," + switchover + "}"))
                .contains(new RecordHead("switchover", "orders", "", false));
        assertThat(head(Topic.REQUESTS, "{" + switchover + ",'wish.type':'repeat-view','wish.node':1}"))
                .contains(new RecordHead("switchover", "orders", "", false));
        assertThat(head(Topic.EVENTS, "{'cluster':'orders','node':1,'subject':{'kind':'server_up','node':3}}"))
                .contains(new RecordHead("server_up", "orders", "3", false));
    }

    @Test
    void rejectsDuplicateFields() {
        assertThat(head(Topic.DECISIONS, "{'type':'claim','cluster':'orders','node':1,'node':2}"))
                .isEmpty();
        assertThat(head(Topic.DECISIONS, "{'type':'claim','cluster':'orders','node':1,'\\u006eode':2}"))
                .isEmpty();
        assertThat(head(
                        Topic.REQUESTS,
                        "{'cluster':'orders','wish':{'type':'repeat-view','node':1},'wish':{'type':'pause'}}"))
                .isEmpty();
        assertThat(head(Topic.DECISIONS, "{'type':'claim','cluster':'orders','node':1}{}"))
                .isEmpty();
        assertThat(head(Topic.DECISIONS, "{'type':'claim','cluster':['orders'],'node':1}"))
                .isEmpty();
        assertThat(head(Topic.DECISIONS, "['claim',{'cluster':'orders'}]")).isEmpty();
    }
}
