package org.hito.form;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.commonmark.node.Heading;
import org.commonmark.node.ListBlock;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.CoreHtmlNodeRenderer;
import org.commonmark.renderer.html.HtmlNodeRendererContext;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.text.TextContentRenderer;

/** The Markdown of a form's text blocks: paragraphs, headings, lists, bold, italics, code and links. */
public final class Markdown {

    private static final Pattern OUTSIDE =
            Pattern.compile("(?m)]\\((?!https?://|mailto:)|!\\[[^\\]]*]\\(|<[A-Za-z/!]|^```|^> |^\\|");

    private static final Parser PARSER = Parser.builder()
            .enabledBlockTypes(Set.of(Heading.class, ListBlock.class))
            .build();
    private static final HtmlRenderer HTML = HtmlRenderer.builder()
            .escapeHtml(true)
            .sanitizeUrls(true)
            .nodeRendererFactory(BoldHeadings::new)
            .build();

    private Markdown() {}

    static Optional<SchemaErrorMessage> problem(String text) {
        if (text.isBlank()) {
            return Optional.of(SchemaErrorMessage.of("text-empty"));
        }
        return OUTSIDE.matcher(text).find() ? Optional.of(SchemaErrorMessage.of("markdown")) : Optional.empty();
    }

    /** Safe to insert into a page without escaping. */
    static String html(String markdown) {
        return HTML.render(PARSER.parse(markdown));
    }

    public static String plain(String markdown) {
        return TextContentRenderer.builder().build().render(PARSER.parse(markdown));
    }

    /** A heading of any level would break the outline of the page around the form. */
    private static final class BoldHeadings extends CoreHtmlNodeRenderer {

        BoldHeadings(HtmlNodeRendererContext context) {
            super(context);
        }

        @Override
        public void visit(Heading heading) {
            context.getWriter().raw("<p><strong>");
            visitChildren(heading);
            context.getWriter().raw("</strong></p>");
        }
    }
}
