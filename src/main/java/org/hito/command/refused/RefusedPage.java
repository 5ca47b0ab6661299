package org.hito.command.refused;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.form.typed.PlainText;
import org.springframework.web.util.HtmlUtils;
import org.thymeleaf.context.ITemplateContext;
import org.thymeleaf.model.ICloseElementTag;
import org.thymeleaf.model.IModelFactory;
import org.thymeleaf.model.IOpenElementTag;
import org.thymeleaf.model.IProcessableElementTag;
import org.thymeleaf.model.ITemplateEvent;
import org.thymeleaf.model.IText;

/** Finds the refused form in a rendered page, fills it with what was sent, unfolds it, and marks each text that is too long. */
final class RefusedPage {

    /** The part of the layout that shows the texts if the page no longer has their form. */
    private static final String UNSAVED_TEXTS = "unsaved-texts";

    private static final Set<String> NOT_TYPED = Set.of("hidden", "file", "password", "submit", "button");

    /** An element, by the positions of its opening and closing tags. They are the same for an {@code input}. */
    private record Element(IProcessableElementTag tag, int start, int end) {

        String attribute(String name) {
            return HtmlUtils.htmlUnescape(Objects.requireNonNullElse(tag.getAttributeValue(name), ""));
        }

        boolean is(String name) {
            return tag.getElementCompleteName().equals(name);
        }

        boolean contains(Element other) {
            return start < other.start && other.end < end;
        }
    }

    private final List<ITemplateEvent> original;
    private final PostedForm posted;
    private final ITemplateContext context;
    private final IModelFactory factory;

    /** What is written in the place of each original event. */
    private final List<List<ITemplateEvent>> output;

    private boolean focused;

    RefusedPage(List<ITemplateEvent> events, PostedForm posted, ITemplateContext context) {
        this.original = events;
        this.posted = posted;
        this.context = context;
        this.factory = context.getModelFactory();
        this.output = events.stream().map(List::of).collect(Collectors.toCollection(ArrayList::new));
    }

    List<ITemplateEvent> restored() {
        refusedForm().ifPresent(form -> {
            fields(form).forEach(field -> restore(form, field));
            elements("details").stream()
                    .filter(it -> it.contains(form))
                    .forEach(it -> replaceTag(it, with(it.tag(), "open", "open")));
            elements("section").stream()
                    .filter(it -> it.attribute("id").equals(UNSAVED_TEXTS))
                    .forEach(it -> remove(it.start(), it.end()));
        });
        return output.stream().flatMap(List::stream).toList();
    }

    /** Forms with the same action differ in their hidden values, or else in the names of their fields. */
    private Optional<Element> refusedForm() {
        return elements("form").stream()
                .filter(this::postsToTheRefusedPath)
                .filter(form -> fields(form).stream()
                        .filter(it -> it.attribute("type").equals("hidden"))
                        .allMatch(it -> posted.of(it.attribute("name")).contains(it.attribute("value"))))
                .min(Comparator.comparingLong(this::differingNames));
    }

    private boolean postsToTheRefusedPath(Element form) {
        return form.attribute("method").equalsIgnoreCase("post")
                && (isRefusedPath(form.attribute("action"))
                        || within(form, "button").stream().anyMatch(it -> isRefusedPath(it.attribute("formaction"))));
    }

    private boolean isRefusedPath(String action) {
        return action.replaceFirst("[?#].*", "").equals(posted.path());
    }

    private long differingNames(Element form) {
        Set<String> names =
                fields(form).stream().map(it -> it.attribute("name")).collect(Collectors.toSet());
        long shared = names.stream().filter(posted.values()::containsKey).count();
        return names.size() + posted.values().size() - 2 * shared;
    }

    private List<Element> fields(Element form) {
        return within(form, "input", "textarea", "select").stream()
                .filter(it ->
                        !it.attribute("name").isEmpty() && !it.attribute("name").startsWith("_"))
                .filter(it -> !it.tag().hasAttribute("disabled"))
                .toList();
    }

    private void restore(Element form, Element field) {
        List<String> sent = posted.of(field.attribute("name"));
        String type = field.attribute("type");
        if (type.equals("checkbox") || type.equals("radio")) {
            choose(
                    field,
                    "checked",
                    sent.contains(field.tag().hasAttribute("value") ? field.attribute("value") : "on"));
        } else if (field.is("select") && isOnlyOneOfItsName(form, field) && !sent.isEmpty()) {
            within(field, "option").forEach(it -> choose(it, "selected", sent.contains(it.attribute("value"))));
        } else if (!field.is("select") && !NOT_TYPED.contains(type) && sent.size() == 1) {
            restoreText(form, field, sent.get(0));
        }
    }

    private boolean isOnlyOneOfItsName(Element form, Element select) {
        return within(form, "select").stream()
                        .filter(it -> it.attribute("name").equals(select.attribute("name")))
                        .count()
                == 1;
    }

    private void choose(Element choice, String attribute, boolean chosen) {
        replaceTag(
                choice,
                chosen ? with(choice.tag(), attribute, attribute) : factory.removeAttribute(choice.tag(), attribute));
    }

    private void restoreText(Element form, Element field, String text) {
        Optional<String> error = lengthError(field, text).filter(it -> !shows(form, it));
        String errorId = (field.tag().hasAttribute("id") ? field.attribute("id") : field.attribute("name")) + "-length";
        IProcessableElementTag tag = error.isPresent() ? invalid(field, errorId) : field.tag();
        List<ITemplateEvent> written = new ArrayList<>();
        if (field.is("textarea")) {
            // A browser ignores a line break directly after the opening tag.
            String content = text.startsWith("\n") || text.startsWith("\r") ? "\n" + text : text;
            written.addAll(List.of(tag, factory.createText(escape(content)), original.get(field.end())));
        } else {
            written.add(with(tag, "value", text));
        }
        error.ifPresent(it -> written.addAll(List.of(
                with(factory.createOpenElementTag("p", "class", "length-error"), "id", errorId),
                factory.createText(escape(it)),
                factory.createCloseElementTag("p"))));
        remove(field.start(), field.end());
        output.set(field.start(), written);
    }

    private Optional<String> lengthError(Element field, String text) {
        String limit = field.attribute("data-max-length");
        int length = PlainText.length(text);
        return limit.isEmpty() || length <= Integer.parseInt(limit)
                ? Optional.empty()
                : Optional.of(context.getMessage(
                        RefusedPage.class,
                        "form.error.maxLength",
                        new Object[] {Integer.valueOf(limit), length},
                        true));
    }

    /** Whether the controller has put this message into the form itself. */
    private boolean shows(Element form, String message) {
        return original.subList(form.start(), form.end()).stream()
                .anyMatch(it -> it instanceof IText text && text.getText().contains(escape(message)));
    }

    /** The first such field gets the focus, so that the browser scrolls to it and a screen reader reads its message. */
    private IProcessableElementTag invalid(Element field, String errorId) {
        IProcessableElementTag tag = with(field.tag(), "aria-invalid", "true");
        tag = with(tag, "aria-describedby", (field.attribute("aria-describedby") + " " + errorId).strip());
        if (!focused) {
            focused = true;
            tag = with(tag, "autofocus", "autofocus");
        }
        return tag;
    }

    private List<Element> elements(String name) {
        return between(0, original.size(), Set.of(name));
    }

    private List<Element> within(Element parent, String... names) {
        return between(parent.start() + 1, parent.end(), Set.of(names));
    }

    private List<Element> between(int from, int to, Set<String> names) {
        List<Element> found = new ArrayList<>();
        for (int i = from; i < to; i++) {
            if (original.get(i) instanceof IProcessableElementTag tag && names.contains(tag.getElementCompleteName())) {
                found.add(new Element(tag, i, tag instanceof IOpenElementTag ? endOf(i, tag) : i));
            }
        }
        return found;
    }

    /** The position of the matching closing tag, or the start if there is none. */
    private int endOf(int start, IProcessableElementTag tag) {
        String name = tag.getElementCompleteName();
        int depth = 0;
        for (int i = start; i < original.size(); i++) {
            ITemplateEvent event = original.get(i);
            if (event instanceof IOpenElementTag open
                    && open.getElementCompleteName().equals(name)) {
                depth++;
            } else if (event instanceof ICloseElementTag close
                    && close.getElementCompleteName().equals(name)) {
                depth--;
            }
            if (depth == 0) {
                return i;
            }
        }
        return start;
    }

    private void replaceTag(Element element, IProcessableElementTag tag) {
        output.set(element.start(), List.of(tag));
    }

    private void remove(int first, int last) {
        IntStream.rangeClosed(first, last).forEach(it -> output.set(it, List.of()));
    }

    private IProcessableElementTag with(IProcessableElementTag tag, String attribute, String value) {
        return factory.setAttribute(tag, attribute, escape(value));
    }

    private static String escape(String text) {
        return HtmlUtils.htmlEscape(text, "UTF-8");
    }
}
