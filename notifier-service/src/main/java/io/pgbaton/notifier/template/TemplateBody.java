package io.pgbaton.notifier.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.pgbaton.notifier.endpoint.HttpEndpoint.Telling;
import io.pgbaton.notifier.post.HttpAddress;
import io.pgbaton.notifier.post.Post;

/// The body of a templated request.
sealed interface TemplateBody {

    Post post(HttpAddress to, Telling telling);

    record Text(Template text) implements TemplateBody {

        @Override
        public Post post(HttpAddress to, Telling telling) {
            return Post.of(to, "text/plain; charset=utf-8", text.filledIn(telling));
        }
    }

    /// A JSON body. Placeholders are expanded only inside strings, so event data cannot change the structure.
    record Json(JsonNode tree) implements TemplateBody {

        @Override
        public Post post(HttpAddress to, Telling telling) {
            return Post.json(to, filledIn(tree, telling));
        }

        private static JsonNode filledIn(JsonNode node, Telling telling) {
            return switch (node) {
                case TextNode text -> filledIn(new Template(text.textValue()), telling);
                case ObjectNode names -> {
                    ObjectNode filled = JsonNodeFactory.instance.objectNode();
                    names.properties().forEach(each -> filled.set(each.getKey(), filledIn(each.getValue(), telling)));
                    yield filled;
                }
                case ArrayNode elements -> {
                    ArrayNode filled = JsonNodeFactory.instance.arrayNode();
                    elements.forEach(each -> filled.add(filledIn(each, telling)));
                    yield filled;
                }
                default -> node;
            };
        }

        private static JsonNode filledIn(Template template, Telling telling) {
            String text = template.filledIn(telling);
            return template.isNumber() ? IntNode.valueOf(Integer.parseInt(text)) : TextNode.valueOf(text);
        }

        /// Hides the tree, which may contain secrets.
        @Override
        public String toString() {
            return "template";
        }
    }
}
