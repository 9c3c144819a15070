package io.pgbaton.notifier.receiver.integration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.pgbaton.notifier.httpclient.HttpAddress;
import io.pgbaton.notifier.httpclient.PostRequest;
import io.pgbaton.notifier.receiver.HttpReceiver.MessageContext;

/// The body of a templated request.
sealed interface TemplateBody {

    PostRequest post(HttpAddress to, MessageContext context);

    record Text(Template text) implements TemplateBody {

        @Override
        public PostRequest post(HttpAddress to, MessageContext context) {
            return PostRequest.of(to, "text/plain; charset=utf-8", text.render(context));
        }
    }

    /// A JSON body. Placeholders are expanded only inside strings, so event data cannot change the structure.
    record Json(JsonNode tree) implements TemplateBody {

        @Override
        public PostRequest post(HttpAddress to, MessageContext context) {
            return PostRequest.json(to, render(tree, context));
        }

        private static JsonNode render(JsonNode node, MessageContext context) {
            return switch (node) {
                case TextNode text -> render(new Template(text.textValue()), context);
                case ObjectNode object -> {
                    ObjectNode filled = JsonNodeFactory.instance.objectNode();
                    object.properties().forEach(each -> filled.set(each.getKey(), render(each.getValue(), context)));
                    yield filled;
                }
                case ArrayNode elements -> {
                    ArrayNode filled = JsonNodeFactory.instance.arrayNode();
                    elements.forEach(each -> filled.add(render(each, context)));
                    yield filled;
                }
                default -> node;
            };
        }

        private static JsonNode render(Template template, MessageContext context) {
            String text = template.render(context);
            return template.isNumber() ? IntNode.valueOf(Integer.parseInt(text)) : TextNode.valueOf(text);
        }

        /// Hides the tree, which may contain secrets.
        @Override
        public String toString() {
            return "template";
        }
    }
}
