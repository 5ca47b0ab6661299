package org.hito.browser;

import java.io.ByteArrayOutputStream;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.attoparser.dom.Element;
import org.hito.testing.TestClock;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.web.util.HtmlUtils;

/** An HTML form, filled in and submitted by the rules of HTML. */
final class PlainForm {

    private static final String BOUNDARY = "----plain";

    /** A form field, which is submitted under its name if it is on. File fields send {@link Answers#PDF}. */
    private static final class Field {
        private final Element element;
        private final String type;
        private String value;
        private boolean on;

        Field(Element element) {
            this.element = element;
            this.type = element.getElementName().equals("input") ? of("type") : element.getElementName();
            this.value = switch (type) {
                case "textarea" -> PlainVisitor.text(element);
                case "select" ->
                    PlainVisitor.all(element, "option")
                            .filter(it -> it.hasAttribute("selected"))
                            .map(it -> it.getAttributeValue("value"))
                            .findFirst()
                            .orElse("");
                default -> of("value");
            };
            this.on = !isBox() || element.hasAttribute("checked");
        }

        String of(String attribute) {
            String value = element.getAttributeValue(attribute);
            return value == null ? "" : HtmlUtils.htmlUnescape(value);
        }

        String name() {
            return of("name");
        }

        boolean isBox() {
            return type.equals("radio") || type.equals("checkbox");
        }

        /** Fills in the first option, today's date, a text, or a number that is valid on the second try. */
        void answer() {
            boolean wrong = of("aria-invalid").equals("true");
            if (type.equals("checkbox")) {
                on = true;
            } else if (value.isEmpty() || wrong) {
                value = switch (type) {
                    case "select" ->
                        PlainVisitor.all(element, "option")
                                .map(it -> it.getAttributeValue("value"))
                                .filter(it -> !it.isEmpty())
                                .findFirst()
                                .orElse("");
                    case "date" -> TestClock.today().toString();
                    case "file" -> Answers.PDF.name;
                    default ->
                        element.hasAttribute("inputmode")
                                ? value.equals("10") ? "2024" : "10"
                                : value.isEmpty() ? "Respuesta de quien conoce la región" : "1082";
                };
            }
        }
    }

    private final Element form;
    private final List<Field> fields;

    PlainForm(Element form) {
        this.form = form;
        this.fields = PlainVisitor.all(form, "input", "textarea", "select")
                .map(Field::new)
                .filter(it -> !it.name().isEmpty())
                .toList();
    }

    String target() {
        return HtmlUtils.htmlUnescape(form.getAttributeValue("action"));
    }

    /** The value of the button with this label; empty if it has none. */
    String actionOf(String label) {
        return PlainVisitor.all(form, "button")
                .filter(it -> PlainVisitor.text(it).strip().equals(label))
                .map(it -> it.hasAttribute("value") ? it.getAttributeValue("value") : "")
                .findFirst()
                .orElseThrow(() -> new AssertionError("No button " + label + " in the form to " + target()));
    }

    PlainForm fill(String name, String value) {
        fields.stream().filter(it -> it.name().equals(name)).forEach(it -> it.value = value);
        return this;
    }

    /** Picks an option of a drop-down list, or a radio button, by its text. */
    PlainForm pick(String name, String label) {
        String value = PlainVisitor.all(form, "select", "label")
                .flatMap(it -> name.equals(it.getAttributeValue("name"))
                        ? PlainVisitor.all(it, "option")
                                .filter(option -> PlainVisitor.text(option).contains(label))
                        : PlainVisitor.all(it, "input")
                                .filter(box -> name.equals(box.getAttributeValue("name"))
                                        && PlainVisitor.text(it).contains(label)))
                .map(it -> it.getAttributeValue("value"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("No option " + label + " in " + name));
        return fields.stream().anyMatch(it -> it.name().equals(name) && it.isBox())
                ? choose(name, value)
                : fill(name, value);
    }

    /** Ticks exactly the boxes with these values. */
    PlainForm tick(String name, String... values) {
        fields.stream()
                .filter(it -> it.name().equals(name) && it.isBox())
                .forEach(it -> it.on = List.of(values).contains(it.value));
        return this;
    }

    boolean has(String name) {
        return fields.stream().anyMatch(it -> it.name().equals(name));
    }

    /** The values of a drop-down list, or of the boxes with this name. */
    Set<String> options(String name) {
        return fields.stream()
                .filter(it -> it.name().equals(name))
                .flatMap(
                        it -> it.type.equals("select") ? PlainVisitor.all(it.element, "option") : Stream.of(it.element))
                .map(it -> HtmlUtils.htmlUnescape(it.getAttributeValue("value")))
                .filter(it -> !it.isEmpty())
                .collect(Collectors.toSet());
    }

    PlainForm choose(String name, String value) {
        fields.stream()
                .filter(it -> it.name().equals(name) && it.isBox())
                .forEach(it -> it.on = it.value.equals(value));
        return this;
    }

    /** What a browser would send, without files and buttons. */
    MultiValueMap<String, String> parameters() {
        MultiValueMap<String, String> parameters = new LinkedMultiValueMap<>();
        fields.stream()
                .filter(it -> it.on && !it.type.equals("file"))
                .forEach(it -> parameters.add(it.name(), it.value));
        return parameters;
    }

    PlainForm tickAll() {
        fields.stream().filter(it -> it.type.equals("checkbox")).forEach(it -> it.on = true);
        return this;
    }

    /** Fills in only the required fields, like a user in a hurry. */
    PlainForm answer() {
        fields.stream().filter(it -> it.of("aria-required").equals("true")).forEach(Field::answer);
        Set<String> chosen = fields.stream()
                .filter(it -> it.isBox() && it.on)
                .map(Field::name)
                .collect(Collectors.toCollection(HashSet::new));
        fields.stream()
                .filter(it -> it.type.equals("radio")
                        || it.type.equals("checkbox") && !it.of("value").equals("true"))
                .filter(it ->
                        !it.name().startsWith("_carry.") && !it.name().startsWith("_tick.") && chosen.add(it.name()))
                .forEach(it -> it.on = true);
        return this;
    }

    HttpRequest.Builder filled(HttpRequest.Builder request, String action) {
        List<String[]> sent = new ArrayList<>();
        fields.stream().filter(it -> it.on).forEach(it -> sent.add(new String[] {it.name(), it.value, it.type}));
        if (!action.isEmpty()) {
            sent.add(new String[] {"_action", action, "submit"});
        }
        if (!"multipart/form-data".equals(form.getAttributeValue("enctype"))) {
            return request.header("Content-Type", "application/x-www-form-urlencoded")
                    .POST(BodyPublishers.ofString(sent.stream()
                            .map(it -> encoded(it[0]) + "=" + encoded(it[1]))
                            .collect(Collectors.joining("&"))));
        }
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        for (String[] field : sent) {
            boolean file = field[2].equals("file");
            body.writeBytes(("--" + BOUNDARY + "\r\nContent-Disposition: form-data; name=\"" + field[0] + "\""
                            + (file ? "; filename=\"" + field[1] + "\"\r\nContent-Type: application/octet-stream" : "")
                            + "\r\n\r\n")
                    .getBytes(StandardCharsets.UTF_8));
            body.writeBytes(
                    file
                            ? field[1].isEmpty() ? new byte[0] : Answers.PDF.buffer
                            : field[1].getBytes(StandardCharsets.UTF_8));
            body.writeBytes("\r\n".getBytes(StandardCharsets.UTF_8));
        }
        body.writeBytes(("--" + BOUNDARY + "--\r\n").getBytes(StandardCharsets.UTF_8));
        return request.header("Content-Type", "multipart/form-data; boundary=" + BOUNDARY)
                .POST(BodyPublishers.ofByteArray(body.toByteArray()));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
