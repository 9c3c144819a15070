package io.pgbaton.notifier.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.pgbaton.notifier.config.section.EndpointReader;
import io.pgbaton.notifier.config.section.HttpAddressReader;
import io.pgbaton.notifier.config.section.InvalidSubscriptions;
import io.pgbaton.notifier.config.section.KnownKey;
import io.pgbaton.notifier.config.section.SecretReader;
import io.pgbaton.notifier.config.section.Section;
import io.pgbaton.notifier.endpoint.Endpoint;
import io.pgbaton.notifier.post.HttpAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Parses a `post` entry under `to`.
public final class TemplatedPostReader implements EndpointReader {

    private static final String HEADER = "[A-Za-z0-9-]+";

    /// Matches headers that carry credentials.
    private static final Pattern SECRET =
            Pattern.compile(".*(authorization|token|key|secret|password|cookie).*", Pattern.CASE_INSENSITIVE);

    private final TemplateReader templates;
    private final HttpAddressReader addresses;

    public TemplatedPostReader(SecretReader secrets) {
        this.templates = new TemplateReader(secrets);
        this.addresses = new HttpAddressReader(secrets);
    }

    @Override
    public List<KnownKey> keys() {
        return HttpAddressReader.keysWith(
                KnownKey.text("post", "URL to post the rendered template to"),
                new KnownKey(
                        "json", KnownKey.Form.TREE, "JSON body; its strings can use these placeholders: " + TemplateReader.PLACES),
                KnownKey.text("text", "plain-text body; an alternative to json"),
                KnownKey.map("headers", "HTTP headers, with the same placeholders; specify secrets as ${env:NAME} or ${file:PATH}"));
    }

    @Override
    public List<Endpoint> read(Section to) throws InvalidSubscriptions {
        Section key = to.at("post");
        HttpAddress address = addresses.read(to, key);
        Map<String, Template> headers = new LinkedHashMap<>();
        for (Map.Entry<String, String> header : to.at("headers").texts(HEADER).entrySet()) {
            Section value = to.at("headers").at(header.getKey());
            if (SECRET.matcher(header.getKey()).matches() && !header.getValue().contains("${")) {
                throw value.wrong("inline secrets are not allowed; use ${env:NAME} or ${file:PATH}");
            }
            headers.put(header.getKey(), templates.read(value, header.getValue()));
        }
        return List.of(new TemplatedPost(HttpAddressReader.name(to, key, address), address, headers, body(to)));
    }

    private TemplateBody body(Section to) throws InvalidSubscriptions {
        Section json = to.at("json");
        Section text = to.at("text");
        if (json.isThere() == text.isThere()) {
            throw to.wrong("a post receiver requires exactly one of json and text");
        }
        return json.isThere()
                ? new TemplateBody.Json(tree(json, json.node()))
                : new TemplateBody.Text(templates.read(text, text.text()));
    }

    private JsonNode tree(Section section, JsonNode node) throws InvalidSubscriptions {
        switch (node) {
            case TextNode text -> {
                return TextNode.valueOf(
                        templates.read(section, text.textValue()).text());
            }
            case ObjectNode names -> {
                ObjectNode read = JsonNodeFactory.instance.objectNode();
                for (Map.Entry<String, JsonNode> each : names.properties()) {
                    read.set(each.getKey(), tree(section.at(each.getKey()), each.getValue()));
                }
                return read;
            }
            case ArrayNode elements -> {
                ArrayNode read = JsonNodeFactory.instance.arrayNode();
                for (JsonNode each : elements) {
                    read.add(tree(section, each));
                }
                return read;
            }
            default -> {
                return node;
            }
        }
    }
}
