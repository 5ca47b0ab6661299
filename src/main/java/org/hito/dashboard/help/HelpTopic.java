package org.hito.dashboard.help;

import java.util.regex.Pattern;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.hito.platform.text.SearchPatterns;
import org.springframework.web.util.HtmlUtils;

/**
 * One topic of the help in one language.
 *
 * @param html everything below the title, safe to insert into a page
 * @param text the same without markup, with one paragraph or step on each line
 * @param searchText the title and the text, in lower case and without accents
 */
public record HelpTopic(Guide guide, String id, String title, String html, String text, String searchText) {

    /** The target of a link to another topic's file, with the groups guide (if it is another) and topic. */
    static final Pattern LINK = Pattern.compile("(?<=]\\()(?:\\.\\./(\\w+)/)?([a-z-]+)(?:_en)?\\.md(?=\\))");

    private static final Pattern TAG = Pattern.compile("<[^>]+>");
    private static final Parser PARSER = Parser.builder().build();
    private static final HtmlRenderer HTML =
            HtmlRenderer.builder().escapeHtml(true).softbreak(" ").build();

    /** @param markdown starts with the title as a heading */
    static HelpTopic parse(Guide guide, String id, String markdown) {
        String[] titleAndBody = markdown.split("\\R", 2);
        String title = titleAndBody[0].substring("# ".length());
        String body = LINK.matcher(titleAndBody[1])
                .replaceAll(link -> (link.group(1) == null ? guide : Guide.ofSlug(link.group(1))).path(link.group(2)));
        String html = HTML.render(PARSER.parse(body));
        String text = HtmlUtils.htmlUnescape(TAG.matcher(html).replaceAll(""));
        return new HelpTopic(guide, id, title, html, text, SearchPatterns.plainFullText(title + "\n" + text));
    }

    public String path() {
        return guide.path(id);
    }
}
