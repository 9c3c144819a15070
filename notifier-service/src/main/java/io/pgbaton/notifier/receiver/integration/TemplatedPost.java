package io.pgbaton.notifier.receiver.integration;

import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.httpclient.HttpAddress;
import io.pgbaton.notifier.httpclient.PostRequest;
import io.pgbaton.notifier.receiver.HttpReceiver;
import java.util.LinkedHashMap;
import java.util.Map;

/// A generic HTTP receiver whose headers and body are templates.
record TemplatedPost(String name, HttpAddress address, Map<String, Template> headers, TemplateBody body)
        implements HttpReceiver {

    TemplatedPost {
        headers = Map.copyOf(headers);
    }

    @Override
    public ReceiverId target() {
        return new ReceiverId("post", name);
    }

    @Override
    public PostRequest post(MessageContext context) {
        Map<String, String> filled = new LinkedHashMap<>();
        headers.forEach((header, value) -> filled.put(header, PrintableText.of(value.render(context))));
        return body.post(address, context).with(filled);
    }
}
