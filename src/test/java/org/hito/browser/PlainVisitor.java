package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.CookieManager;
import java.net.HttpCookie;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Redirect;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.attoparser.ParseException;
import org.attoparser.config.ParseConfiguration;
import org.attoparser.dom.DOMMarkupParser;
import org.attoparser.dom.Element;
import org.attoparser.dom.INestableNode;
import org.attoparser.dom.INode;
import org.attoparser.dom.Text;
import org.springframework.web.util.HtmlUtils;

/**
 * A minimal HTML client that handles only pages and forms, in a few milliseconds each. It is for long journeys that do not
 * need a real browser throughout.
 */
final class PlainVisitor {

    static final DOMMarkupParser PARSER = new DOMMarkupParser(ParseConfiguration.htmlConfiguration());

    private final CookieManager cookies = new CookieManager();
    private final HttpClient http;
    private final URI base;
    private URI at;
    private INestableNode page;

    /** A visitor who has not signed in. */
    PlainVisitor(int port) {
        base = URI.create("http://127.0.0.1:" + port);
        http = HttpClient.newBuilder()
                .followRedirects(Redirect.NORMAL)
                .cookieHandler(cookies)
                .build();
    }

    PlainVisitor(int port, String session) {
        this(port);
        HttpCookie cookie = new HttpCookie("SESSION", session);
        cookie.setPath("/");
        cookie.setVersion(0);
        cookies.getCookieStore().add(base, cookie);
    }

    PlainVisitor open(String path) {
        return open(path, 200);
    }

    PlainVisitor open(String path, int status) {
        assertThat(take(request(base.resolve(path)).GET())).as(path).isEqualTo(status);
        return this;
    }

    String session() {
        return cookies.getCookieStore().get(base).stream()
                .filter(it -> it.getName().equals("SESSION"))
                .findFirst()
                .orElseThrow()
                .getValue();
    }

    String path() {
        return at.getPath();
    }

    /** The text of the whole page, with notices and the footer. */
    String text() {
        return text(page).replaceAll("\\s+", " ");
    }

    /** Opens the first link that has this text and whose target starts with the prefix. */
    PlainVisitor follow(String prefix, String label) {
        return open(link(prefix, label).orElseThrow(() -> new AssertionError("No link to " + label + " on " + at)));
    }

    Optional<String> link(String prefix, String label) {
        return all(page, "a")
                .filter(it -> text(it).contains(label))
                .map(PlainVisitor::target)
                .filter(it -> it.startsWith(prefix))
                .findFirst();
    }

    /** The text of the first list item that starts with these words. */
    String listItem(String start) {
        return all(page, "li")
                .map(it -> text(it).replaceAll("\\s+", " ").strip())
                .filter(it -> it.startsWith(start))
                .findFirst()
                .orElseThrow(() -> new AssertionError("No item " + start + " on " + at));
    }

    byte[] download(String path) throws IOException, InterruptedException {
        HttpResponse<byte[]> response =
                http.send(HttpRequest.newBuilder(base.resolve(path)).build(), BodyHandlers.ofByteArray());
        assertThat(response.statusCode()).as(path).isEqualTo(200);
        return response.body();
    }

    /** The targets of the links inside elements of this CSS class. */
    List<String> links(String cssClass) {
        return anchors(cssClass).map(PlainVisitor::target).toList();
    }

    /** The target of the link with exactly this text inside an element of this CSS class. */
    Optional<String> linkIn(String cssClass, String label) {
        return anchors(cssClass)
                .filter(it -> text(it).strip().equals(label))
                .map(PlainVisitor::target)
                .findFirst();
    }

    private Stream<Element> anchors(String cssClass) {
        return all(page, "nav", "div", "ul", "li")
                .filter(it -> (" " + it.getAttributeValue("class") + " ").contains(" " + cssClass + " "))
                .flatMap(it -> all(it, "a"));
    }

    private static String target(Element link) {
        return HtmlUtils.htmlUnescape(link.getAttributeValue("href"));
    }

    /** The text of the page without its header and navigation. */
    String content() {
        return all(page, "div", "article")
                .filter(it -> "page".equals(it.getAttributeValue("id")))
                .flatMap(it -> it.getChildrenOfType(Element.class).stream())
                .filter(it -> !List.of("header", "nav").contains(it.getElementName()))
                .map(PlainVisitor::text)
                .collect(Collectors.joining());
    }

    /** Returns the page's main form. */
    PlainForm form() {
        return form(it -> all(it, "div").anyMatch(field -> "form-fields".equals(field.getAttributeValue("id"))));
    }

    PlainForm formTo(String path) {
        return form(it ->
                Objects.requireNonNullElse(it.getAttributeValue("action"), "").endsWith(path));
    }

    /** The first form with this target that also contains the text. */
    PlainForm formTo(String path, String label) {
        return form(it ->
                Objects.requireNonNullElse(it.getAttributeValue("action"), "").endsWith(path)
                        && text(it).contains(label));
    }

    PlainVisitor send(PlainForm form) {
        return send(form, "");
    }

    private PlainForm form(Predicate<Element> wanted) {
        return all(page, "form")
                .filter(wanted)
                .map(PlainForm::new)
                .findFirst()
                .orElseThrow(() -> new AssertionError("No such form on " + at));
    }

    /** Goes where the answer leads, as after pressing the button that has this value, if it has one. Confirms if asked. */
    PlainVisitor send(PlainForm form, String action) {
        assertThat(take(form.filled(request(at.resolve(form.target())), action)))
                .as(form.target())
                .isIn(200, 422);
        return all(page, "form")
                .filter(it -> "confirmation".equals(it.getAttributeValue("id")))
                .findFirst()
                .map(it -> send(new PlainForm(it), ""))
                .orElse(this);
    }

    /** Returns the text of the form's errors, or an empty string. */
    String errors() {
        return all(page, "div")
                .filter(it -> "form-errors".equals(it.getAttributeValue("id")))
                .map(PlainVisitor::text)
                .collect(Collectors.joining());
    }

    private HttpRequest.Builder request(URI uri) {
        return HttpRequest.newBuilder(uri).header("Accept", "text/html").header("Accept-Language", "es");
    }

    private int take(HttpRequest.Builder request) {
        try {
            HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
            at = response.uri();
            page = PARSER.parse(at.toString(), response.body());
            return response.statusCode();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ParseException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns all elements with these names below the node, in document order. */
    static Stream<Element> all(INestableNode node, String... names) {
        return node.getChildren().stream()
                .filter(Element.class::isInstance)
                .map(Element.class::cast)
                .flatMap(it -> Stream.concat(
                        List.of(names).contains(it.getElementName()) ? Stream.of(it) : Stream.empty(), all(it, names)));
    }

    static String text(INode node) {
        return node instanceof Text text
                ? HtmlUtils.htmlUnescape(text.getContent())
                : node instanceof INestableNode nest
                        ? nest.getChildren().stream().map(PlainVisitor::text).collect(Collectors.joining())
                        : "";
    }
}
