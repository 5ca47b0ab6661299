package org.hito.browser;

import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.attoparser.ParseException;
import org.attoparser.dom.Element;
import org.attoparser.dom.INestableNode;
import org.springframework.http.MediaType;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.test.web.servlet.request.RequestPostProcessor;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A browser tab with a form that has a draft. It sends what the page and its script would, without a browser. */
final class FormTab {

    /** Tests name a row by its number, as in {@code remove:actors[2]}. The page's button has the row's id. */
    private static final Pattern ROW_BUTTON = Pattern.compile("^(remove|up|down):((.+)\\[\\d+])$");

    private final MockMvc mvc;
    private final RequestPostProcessor visitor;
    private INestableNode page;
    private Element form;
    private MultiValueMap<String, String> fields;

    FormTab(MockMvc mvc, RequestPostProcessor visitor, String path) {
        this.mvc = mvc;
        this.visitor = visitor;
        open(path);
    }

    FormTab open(String path) {
        show(send(get(path)));
        return this;
    }

    FormTab type(String name, String... values) {
        fields.put(name, List.of(values));
        fields.computeIfPresent("_revision", (key, last) -> List.of(String.valueOf(Long.parseLong(last.get(0)) + 1)));
        return this;
    }

    /** Fills in the required fields that are empty, apart from files and the rows of optional lists that are blank. */
    FormTab answer() {
        new PlainForm(form).answer().parameters().forEach((name, values) -> {
            String row = name.substring(0, name.indexOf(']') + 1);
            boolean used = fields.keySet().stream()
                    .anyMatch(it -> it.startsWith(row)
                            && !value(it).isEmpty()
                            && !value(it).equals("COP"));
            if (used && !name.startsWith("_") && value(name).isEmpty()) {
                fields.put(name, values);
            }
        });
        return this;
    }

    String value(String name) {
        return Optional.ofNullable(fields.getFirst(name)).orElse("");
    }

    MultiValueMap<String, String> fields() {
        return new LinkedMultiValueMap<>(fields);
    }

    /** Saves as the script does, and returns the response. */
    JsonNode autosave() {
        JsonNode response = deliver(fields);
        if (response.has("base")) {
            fields.set("_base", response.path("base").asString());
        }
        return response;
    }

    /** An automatic save whose response the page does not get. */
    JsonNode deliver(MultiValueMap<String, String> sent) {
        return JsonMapper.shared()
                .readTree(body(send(post(form.getAttributeValue("data-autosave-url"))
                        .params(sent)
                        .accept(MediaType.APPLICATION_JSON))));
    }

    /** Presses a button and returns the status. After a redirect the tab keeps its page, unless it saved a draft. */
    int press(String action) {
        MultiValueMap<String, String> sent = fields();
        sent.set("_action", ROW_BUTTON.matcher(action).replaceFirst(it -> "$1:$3:" + value("_row." + it.group(2))));
        MockHttpServletResponse response =
                send(post(form.getAttributeValue("action")).params(sent));
        if (response.getRedirectedUrl() == null) {
            show(response);
        } else if (List.of("draft", "adopt", "follow").contains(action)) {
            open(response.getRedirectedUrl());
        }
        return response.getStatus();
    }

    /** The names of the radio buttons with which conflicts are settled. */
    List<String> choices(String value) {
        return PlainVisitor.all(page, "input")
                .filter(it -> String.valueOf(it.getAttributeValue("name")).startsWith("_choice."))
                .filter(it -> value.equals(it.getAttributeValue("value")))
                .map(it -> it.getAttributeValue("name"))
                .toList();
    }

    /** The value of the option or checkbox of a field whose label contains this text. */
    String option(String name, String label) {
        return new PlainForm(form).pick(name, label).parameters().getFirst(name);
    }

    boolean has(String name) {
        return PlainVisitor.all(page, "input").anyMatch(it -> name.equals(it.getAttributeValue("name")));
    }

    /** The text of the element with this id; empty if the page has none. */
    String text(String id) {
        return PlainVisitor.all(page, "section", "div")
                .filter(it -> id.equals(it.getAttributeValue("id")))
                .map(PlainVisitor::text)
                .collect(Collectors.joining())
                .replaceAll("\\s+", " ");
    }

    private void show(MockHttpServletResponse response) {
        try {
            page = PlainVisitor.PARSER.parse(body(response));
        } catch (ParseException e) {
            throw new IllegalStateException(e);
        }
        form = PlainVisitor.all(page, "form")
                .filter(it -> PlainVisitor.all(it, "input")
                        .anyMatch(field -> "_base".equals(field.getAttributeValue("name"))))
                .findFirst()
                .orElse(null);
        fields = form == null ? new LinkedMultiValueMap<>() : new PlainForm(form).parameters();
        fields.remove("_csrf");
    }

    private MockHttpServletResponse send(MockHttpServletRequestBuilder request) {
        try {
            return mvc.perform(request.with(visitor)).andReturn().getResponse();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static String body(MockHttpServletResponse response) {
        return new String(response.getContentAsByteArray(), StandardCharsets.UTF_8);
    }
}
