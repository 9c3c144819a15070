package io.pgbaton.monitor.web;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/// Renders the pages of the manual, which are packaged with the monitor, as HTML.
final class ManualPages {

    private static final List<Extension> EXTENSIONS =
            List.of(TablesExtension.create(), HeadingAnchorExtension.create());

    private ManualPages() {}

    /// `page` is a path such as `troubleshooting/no-failover.md`.
    static Optional<String> html(String page) {
        if (!page.matches("[\\w-]+/[\\w-]+\\.md")) {
            return Optional.empty();
        }
        try (InputStream markdown = ManualPages.class.getResourceAsStream("/docs/" + page)) {
            if (markdown == null) {
                return Optional.empty();
            }
            Node document = Parser.builder()
                    .extensions(EXTENSIONS)
                    .build()
                    .parse(new String(markdown.readAllBytes(), StandardCharsets.UTF_8));
            return Optional.of(
                    HtmlRenderer.builder().extensions(EXTENSIONS).build().render(document));
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read the manual page " + page, e);
        }
    }
}
