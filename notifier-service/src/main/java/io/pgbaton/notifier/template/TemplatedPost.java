package io.pgbaton.notifier.template;

import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.endpoint.HttpEndpoint;
import io.pgbaton.notifier.post.HttpAddress;
import io.pgbaton.notifier.post.Post;
import java.util.LinkedHashMap;
import java.util.Map;

/// A generic HTTP receiver whose headers and body are templates.
record TemplatedPost(String name, HttpAddress address, Map<String, Template> headers, TemplateBody body)
        implements HttpEndpoint {

    TemplatedPost {
        headers = Map.copyOf(headers);
    }

    @Override
    public Target target() {
        return new Target("post", name);
    }

    @Override
    public Post post(Telling telling) {
        Map<String, String> filled = new LinkedHashMap<>();
        headers.forEach((header, value) -> filled.put(header, PrintableText.of(value.filledIn(telling))));
        return body.post(address, telling).with(filled);
    }
}
