package org.hito.browser;

import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.attoparser.ParseException;
import org.attoparser.dom.Element;
import org.attoparser.dom.INestableNode;
import org.springframework.web.util.HtmlUtils;

/** The form of a task's page after a user has rewritten its first long text. It builds the requests that a browser then sends. */
public final class EditedTaskForm {

    private static final String AUTOSAVE = "data-autosave-url";

    private final PlainForm form;
    private final String draftPath;
    private final Element csrf;

    public EditedTaskForm(String html, String text) throws ParseException {
        INestableNode page = PlainVisitor.PARSER.parse("task", html);
        Element element = first(page, "form", it -> it.hasAttribute(AUTOSAVE));
        Element field = first(
                element,
                "textarea",
                it -> it.hasAttribute("name") && !it.getAttributeValue("name").startsWith("_"));
        form = new PlainForm(element).fill(field.getAttributeValue("name"), text);
        draftPath = HtmlUtils.htmlUnescape(element.getAttributeValue(AUTOSAVE));
        csrf = first(page, "meta", it -> "csrf".equals(it.getAttributeValue("name")));
    }

    public String draftPath() {
        return draftPath;
    }

    public String completionPath() {
        return form.target();
    }

    /** As {@code autosave.js} sends it. */
    public HttpRequest.Builder autosave(HttpRequest.Builder request) {
        String body = form.parameters().entrySet().stream()
                .flatMap(field -> field.getValue().stream().map(it -> encoded(field.getKey()) + "=" + encoded(it)))
                .collect(Collectors.joining("&"));
        return request.setHeader("Accept", "*/*")
                .header("Content-Type", "application/x-www-form-urlencoded")
                .header("X-Requested-With", "fetch")
                .header(csrf.getAttributeValue("data-header"), csrf.getAttributeValue("content"))
                .POST(BodyPublishers.ofString(body));
    }

    public HttpRequest.Builder completion(HttpRequest.Builder request) {
        return form.filled(request, "complete");
    }

    private static Element first(INestableNode node, String name, Predicate<Element> wanted) {
        return PlainVisitor.all(node, name)
                .filter(wanted)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("The task's page has no suitable " + name));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
