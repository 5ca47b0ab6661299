package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.browser.PlainVisitor.all;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.attoparser.ParseException;
import org.attoparser.dom.Element;
import org.attoparser.dom.INestableNode;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.AbstractMockHttpServletRequestBuilder;
import org.springframework.test.web.servlet.request.RequestPostProcessor;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.web.util.HtmlUtils;

/**
 * A form's page without script, on which somebody works in one list. She finds a row by the name that it shows, and uses
 * the page's own inputs and buttons. Everything that she does not change is posted back as the page had it.
 */
public final class ListPage {

    private final MockMvc mvc;
    private final RequestPostProcessor visitor;
    private final String path;
    private final String listKey;
    private final String nameKey;
    private final List<MockMultipartFile> uploads = new ArrayList<>();
    private INestableNode page;
    private Element form;
    private MultiValueMap<String, String> fields;

    /** @param nameKey the column that names a row */
    public ListPage(MockMvc mvc, RequestPostProcessor visitor, String path, String listKey, String nameKey) {
        this.mvc = mvc;
        this.visitor = visitor;
        this.path = path;
        this.listKey = listKey;
        this.nameKey = nameKey;
        show(send(get(path)));
    }

    /** The names of the rows, without blank rows. */
    public List<String> names() {
        return rows().map(it -> value(it, nameKey)).filter(it -> !it.isEmpty()).toList();
    }

    /** Empty if the cell is blank or hidden. */
    public String cell(String name, String key) {
        return value(row(name), key);
    }

    /** Types cells by the name of their row. If a choice reveals one of them, she refreshes the page first. */
    public void type(Map<String, Map<String, String>> cellsByRow) {
        List<String> waiting = new ArrayList<>(cellsByRow.keySet());
        waiting.removeIf(it -> type(it, cellsByRow.get(it)));
        if (!waiting.isEmpty()) {
            press(button(form, "refresh"));
            waiting.removeIf(it -> type(it, cellsByRow.get(it)));
        }
        assertThat(waiting).as("rows that lack a cell of %s", cellsByRow).isEmpty();
    }

    /** Returns false if a cell is hidden. */
    private boolean type(String name, Map<String, String> cells) {
        Element row = row(name);
        boolean typed = true;
        for (Map.Entry<String, String> cell : cells.entrySet()) {
            Optional<Element> input = input(row, cell.getKey());
            if (input.isEmpty()) {
                typed &= cell.getValue().isEmpty();
            } else if (cell.getValue().isEmpty() && isBox(input.get())) {
                fields.remove(attribute(input.get(), "name"));
            } else {
                fields.set(attribute(input.get(), "name"), cell.getValue());
            }
        }
        return typed;
    }

    /** Names a blank row, which she adds if the list has none. */
    public void add(String name) {
        if (rows().noneMatch(it -> value(it, nameKey).isEmpty())) {
            press(button(list(), "add"));
        }
        type("", Map.of(nameKey, name));
    }

    /** Ticks rows of earlier steps, and adds them. */
    public void take(Collection<String> names) {
        for (String name : names) {
            tick(withClass(list(), "div", "hf-offered")
                    .flatMap(it -> all(it, "label"))
                    .filter(it -> all(it, "span").anyMatch(span -> text(span).equals(name)))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("The page does not offer «" + name + "»")));
        }
        press(button(list(), "carry"));
    }

    public void remove(String name) {
        press(button(row(name), "remove"));
    }

    /** Moves rows up until they have this order, and returns whether any was moved. */
    public boolean arrange(List<String> order) {
        List<String> before = names();
        List<String> wanted = order.stream().filter(before::contains).toList();
        for (String name : wanted) {
            for (long left = rows().count(); left > 0 && names().indexOf(name) > wanted.indexOf(name); left--) {
                press(button(row(name), "up"));
            }
        }
        return !names().equals(before);
    }

    /** What the page asks about changes in the list's source. */
    public List<String> questions() {
        return sourceQuestions().map(it -> texts(all(it, "legend"))).toList();
    }

    /**
     * Answers the question about a cell that its source has changed too, or about a row whose source is gone.
     *
     * @param key the cell's column, or the list's key for the whole row
     * @param keep whether the cell or row stays as it is
     * @return false if the page does not ask
     */
    public boolean answer(String name, String key, boolean keep) {
        List<String> id = all(row(name), "input")
                .filter(it -> attribute(it, "type").equals("hidden"))
                .map(it -> attribute(it, "value"))
                .toList();
        List<Element> options = sourceQuestions()
                .filter(it -> id.contains(attribute(it, "data-row")))
                .filter(it -> ("." + attribute(it, "data-field")).endsWith("." + key))
                .flatMap(it -> all(it, "input"))
                .filter(it -> attribute(it, "value").equals(keep ? "CURRENT" : "OTHER"))
                .toList();
        options.forEach(it -> fields.set(attribute(it, "name"), attribute(it, "value")));
        return !options.isEmpty();
    }

    private Stream<Element> sourceQuestions() {
        return all(form, "fieldset").filter(it -> it.hasAttribute("data-source-question"));
    }

    /** Whether this is a correction that offers the changes of its source. */
    public boolean offersChanges() {
        return buttons(form, "follow").findAny().isPresent();
    }

    /** Takes the changes that a correction offers, or saves a draft, with her answers to the questions. Then opens it again. */
    public void applyAnswers() {
        assertThat(press(button(form, offersChanges() ? "follow" : "draft")))
                .as(this::complaints)
                .isEqualTo(302);
        show(send(get(path)));
    }

    public void saveDraft() {
        assertThat(press(button(form, "draft"))).as(this::complaints).isEqualTo(302);
    }

    /** Answers the other required questions, submits the form, and goes on if Hito asks. */
    public void complete() {
        answerRequired();
        int status = press(button(form, "complete"));
        for (int i = 0;
                i < 3 && status != 302 && buttons(form, "anyway").findAny().isPresent();
                i++) {
            status = press(button(form, "anyway"));
        }
        assertThat(status).as(this::complaints).isEqualTo(302);
    }

    /** Leaves out this page's list, and the optional ones. */
    private void answerRequired() {
        MultiValueMap<String, String> answers = new PlainForm(form).answer().parameters();
        List<Element> skipped = all(form, "fieldset")
                .filter(it -> it.hasAttribute("data-list"))
                .filter(it -> it == list() || isOptional(it))
                .flatMap(it -> all(it, "input", "textarea", "select", "fieldset"))
                .toList();
        all(form, "input", "textarea", "select", "fieldset")
                .filter(it -> attribute(it, "aria-required").equals("true") && !skipped.contains(it))
                .map(it -> all(it, "input").filter(ListPage::isBox).findFirst().orElse(it))
                .filter(it -> value(attribute(it, "name")).isEmpty())
                .forEach(it -> {
                    String name = attribute(it, "name");
                    if (attribute(it, "type").equals("file")) {
                        uploads.add(new MockMultipartFile(
                                name, Answers.PDF.name, Answers.PDF.mimeType, Answers.PDF.buffer));
                    } else {
                        fields.put(name, answers.get(name));
                    }
                });
    }

    private static boolean isOptional(Element list) {
        return all(list, "legend")
                .limit(1)
                .anyMatch(it -> withClass(it, "span", "hf-optional").findAny().isPresent());
    }

    private void tick(Element label) {
        all(label, "input").forEach(it -> fields.add(attribute(it, "name"), attribute(it, "value")));
    }

    private Element list() {
        return all(form, "fieldset")
                .filter(it -> attribute(it, "data-list").equals(listKey))
                .findFirst()
                .orElseThrow(() -> new AssertionError("The page has no list " + listKey));
    }

    private Stream<Element> rows() {
        return withClass(list(), "div", "hf-row")
                .filter(it -> input(it, nameKey).isPresent());
    }

    private Element row(String name) {
        return rows().filter(it -> value(it, nameKey).equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("The page has no row «" + name + "», but " + names()));
    }

    private static Optional<Element> input(Element row, String key) {
        return all(row, "input", "textarea", "select")
                .filter(it -> !attribute(it, "name").startsWith("_")
                        && attribute(it, "name").endsWith("." + key))
                .findFirst();
    }

    private String value(Element row, String key) {
        return input(row, key).map(it -> value(attribute(it, "name"))).orElse("");
    }

    private String value(String name) {
        return Objects.requireNonNullElse(fields.getFirst(name), "");
    }

    private Element button(Element within, String verb) {
        return buttons(within, verb)
                .findFirst()
                .orElseThrow(() -> new AssertionError("The page has no button " + verb + ". " + complaints()));
    }

    private static Stream<Element> buttons(Element within, String verb) {
        return all(within, "button")
                .filter(it -> attribute(it, "value").split(":", -1)[0].equals(verb));
    }

    /** Returns the status. A redirect is not followed. */
    private int press(Element button) {
        MultiValueMap<String, String> sent = new LinkedMultiValueMap<>(fields);
        sent.set(attribute(button, "name"), attribute(button, "value"));
        var request = multipart(attribute(form, "action")).params(sent);
        uploads.forEach(request::file);
        uploads.clear();
        MockHttpServletResponse response = send(request);
        if (response.getRedirectedUrl() == null) {
            show(response);
        }
        return response.getStatus();
    }

    private MockHttpServletResponse send(AbstractMockHttpServletRequestBuilder<?> request) {
        try {
            return mvc.perform(request.with(visitor)).andReturn().getResponse();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private void show(MockHttpServletResponse response) {
        try {
            page = PlainVisitor.PARSER.parse(new String(response.getContentAsByteArray(), StandardCharsets.UTF_8));
        } catch (ParseException e) {
            throw new IllegalStateException(e);
        }
        form = all(page, "form")
                .filter(it ->
                        all(it, "div").anyMatch(div -> attribute(div, "id").equals("form-fields")))
                .findFirst()
                .orElseThrow(() -> new AssertionError(
                        "Status %d without a form: %s".formatted(response.getStatus(), texts(all(page, "main")))));
        fields = new PlainForm(form).parameters();
        fields.remove("_csrf");
    }

    private String complaints() {
        return "The page says: "
                + texts(all(page, "div", "section", "p")
                        .filter(it -> attribute(it, "role").equals("alert") || hasClass(it, "notice")));
    }

    private static Stream<Element> withClass(INestableNode within, String tag, String cssClass) {
        return all(within, tag).filter(it -> hasClass(it, cssClass));
    }

    private static boolean hasClass(Element element, String cssClass) {
        return (" " + attribute(element, "class") + " ").contains(" " + cssClass + " ");
    }

    private static boolean isBox(Element input) {
        return List.of("checkbox", "radio").contains(attribute(input, "type"));
    }

    private static String attribute(Element element, String name) {
        return HtmlUtils.htmlUnescape(Objects.requireNonNullElse(element.getAttributeValue(name), ""));
    }

    private static String texts(Stream<Element> elements) {
        return elements.map(ListPage::text).collect(Collectors.joining(" "));
    }

    private static String text(Element element) {
        return PlainVisitor.text(element).replaceAll("\\s+", " ").strip();
    }
}
