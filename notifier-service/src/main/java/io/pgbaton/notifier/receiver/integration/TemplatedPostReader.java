package io.pgbaton.notifier.receiver.integration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.pgbaton.notifier.config.section.ConfigNode;
import io.pgbaton.notifier.config.section.HttpAddressReader;
import io.pgbaton.notifier.config.section.HttpHeadersReader;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.config.section.KeyDefinition;
import io.pgbaton.notifier.config.section.ReceiverReader;
import io.pgbaton.notifier.config.section.SecretReader;
import io.pgbaton.notifier.httpclient.HttpAddress;
import io.pgbaton.notifier.receiver.NotificationReceiver;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Parses a `post` entry under `to`.
public final class TemplatedPostReader implements ReceiverReader {

    private final TemplateReader templates;
    private final HttpAddressReader addresses;

    public TemplatedPostReader(SecretReader secrets) {
        this.templates = new TemplateReader(secrets);
        this.addresses = new HttpAddressReader(secrets);
    }

    @Override
    public List<KeyDefinition> keys() {
        return HttpAddressReader.keysWith(
                KeyDefinition.text("post", "URL to post the rendered template to"),
                new KeyDefinition(
                        "json",
                        KeyDefinition.ValueType.TREE,
                        "JSON body; its strings can use these placeholders: " + TemplateReader.PLACEHOLDER_HELP),
                KeyDefinition.text("text", "plain-text body; an alternative to json"),
                KeyDefinition.map(
                        "headers",
                        "HTTP headers, with the same placeholders; specify secrets as ${env:NAME} or ${file:PATH}"));
    }

    @Override
    public List<NotificationReceiver> read(ConfigNode to) throws InvalidSubscriptionsException {
        ConfigNode key = to.at("post");
        HttpAddress address = addresses.read(to, key);
        Map<String, Template> headers = new LinkedHashMap<>();
        for (Map.Entry<String, String> header : HttpHeadersReader.unresolved(to).entrySet()) {
            ConfigNode value = to.at("headers").at(header.getKey());

            headers.put(header.getKey(), templates.read(value, header.getValue()));
        }
        return List.of(new TemplatedPost(HttpAddressReader.name(to, key, address), address, headers, body(to)));
    }

    private TemplateBody body(ConfigNode to) throws InvalidSubscriptionsException {
        ConfigNode json = to.at("json");
        ConfigNode text = to.at("text");
        if (json.isPresent() == text.isPresent()) {
            throw to.invalid("a post receiver requires exactly one of json and text");
        }
        return json.isPresent()
                ? new TemplateBody.Json(tree(json, json.node()))
                : new TemplateBody.Text(templates.read(text, text.text()));
    }

    private JsonNode tree(ConfigNode section, JsonNode node) throws InvalidSubscriptionsException {
        return switch (node) {
            case TextNode text ->
                TextNode.valueOf(templates.read(section, text.textValue()).text());
            case ObjectNode object -> {
                ObjectNode read = JsonNodeFactory.instance.objectNode();
                for (Map.Entry<String, JsonNode> each : object.properties()) {
                    read.set(each.getKey(), tree(section.at(each.getKey()), each.getValue()));
                }
                yield read;
            }
            case ArrayNode elements -> {
                ArrayNode read = JsonNodeFactory.instance.arrayNode();
                for (JsonNode each : elements) {
                    read.add(tree(section, each));
                }
                yield read;
            }
            default -> node;
        };
    }
}
