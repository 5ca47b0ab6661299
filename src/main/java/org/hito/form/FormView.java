package org.hito.form;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A form ready for {@code templates/form/fields.html}: values, errors beside their fields, and a summary of errors that
 * links to them.
 *
 * @param answers the values that it shows
 * @param known answers that were given in another form, by path of the field
 * @param lists by path; empty on a page that takes no pasted rows
 * @param suggestions the texts that a field offers, by its path
 */
public record FormView(
        String id,
        String title,
        JsonNode answers,
        List<ViewNode> nodes,
        List<ErrorLine> summary,
        Map<String, PrefilledAnswer> known,
        Map<String, FormListView> lists,
        Map<String, List<String>> suggestions) {
    /** A form with more visible inputs than this is too long for one page. */
    private static final int LONG = 18;

    /** One line of the summary; {@code target} is the id of the field, empty if the page has none. */
    public record ErrorLine(String target, String label, String message) {}

    /**
     * An answer that is prefilled from another form.
     *
     * @param source that form's title, which costs a query and only a page shows
     * @param files the documents that it refers to
     */
    public record PrefilledAnswer(JsonNode answer, Supplier<String> source, List<FormDocument> files) {

        public PrefilledAnswer(JsonNode answer, Supplier<String> source) {
            this(answer, source, List.of());
        }
    }

    /** Returns a copy that shows where prefilled answers come from. */
    public FormView withPrefillSources(Map<String, PrefilledAnswer> prefilled) {
        return new FormView(id, title, answers, nodes, summary, prefilled, lists, suggestions);
    }

    public FormView withLists(Map<String, FormListView> views, Map<String, List<String>> texts) {
        return new FormView(id, title, answers, nodes, summary, known, views, texts);
    }

    /** Null if the list takes no pasted rows. */
    public @Nullable FormListView list(ViewNode list) {
        return lists.get(list.name());
    }

    /** The id of the element with the texts that a field offers, or null. */
    public @Nullable String suggestionsOf(ViewNode node) {
        return suggestions.containsKey(node.field().path())
                ? "offers-" + node.field().path()
                : null;
    }

    /** Returns the title of the form from which a field was prefilled; empty if there is none or the user changed the value. */
    public String source(ViewNode node) {
        PrefilledAnswer prefilled = known.get(node.field().path());
        return prefilled != null && node.showsAnswer(prefilled.answer())
                ? prefilled.source().get()
                : "";
    }

    /** Returns the documents from another form that can be chosen for a field, except those already attached. */
    public List<FormDocument> given(ViewNode node) {
        PrefilledAnswer prefilled = known.get(node.field().path());
        return prefilled == null
                ? List.of()
                : prefilled.files().stream()
                        .filter(it -> !node.documents().contains(it))
                        .toList();
    }

    /** Returns the fields of one level as the page shows them, with the optional ones folded away. */
    public List<ViewNode> fold(List<ViewNode> siblings) {
        return OptionalFields.fold(siblings);
    }

    public boolean failed() {
        return !summary.isEmpty();
    }

    /** Whether the visibility or the options of any field depend on other answers. */
    public boolean conditional() {
        return nodes.stream().anyMatch(FormView::conditional);
    }

    private static boolean conditional(ViewNode node) {
        return node.conditional()
                || node.oneOf() != null
                || node.children().stream().anyMatch(FormView::conditional)
                || node.rows().stream().anyMatch(row -> row.children().stream().anyMatch(FormView::conditional));
    }

    /**
     * Returns the steps of a multi-step form in order; empty for other forms. The steps are the groups marked as such, or
     * all groups of a long form that has only groups.
     */
    public List<ViewNode> steps() {
        boolean hasSteps = nodes.stream().anyMatch(ViewNode::step);
        List<ViewNode> groups = nodes.stream().filter(ViewNode::part).toList();
        boolean tooLong = groups.size() > 1
                && groups.size() + lead().size() == nodes.size()
                && nodes.stream().mapToInt(it -> it.field().visibleInputCount()).sum() >= LONG;
        return hasSteps || tooLong ? groups : List.of();
    }

    /** Returns the introductory texts before the first step. */
    public List<ViewNode> lead() {
        return nodes.stream().filter(it -> it.field().type() == FieldType.TEXT).toList();
    }

    /**
     * Returns the number of the step to open, from 1: the first with an error, else the one that was open before, else the
     * first that is incomplete.
     *
     * @param before a step's id, or any other value that the page sent
     */
    public int at(@Nullable String before) {
        List<ViewNode> steps = steps();
        return Stream.<Predicate<ViewNode>>of(ViewNode::anyFailed, it -> it.id().equals(before), ViewNode::open)
                .flatMap(wanted -> steps.stream().filter(wanted).limit(1))
                .findFirst()
                .map(it -> steps.indexOf(it) + 1)
                .orElse(1);
    }

    /** An overload for forms without file fields. */
    public static FormView of(
            FormSchema schema, ObjectNode data, List<FieldError> errors, MessageSource messages, Locale locale) {
        return of(schema, data, errors, FormDocuments.NONE, messages, locale);
    }

    /** @param data the values to show: initial data, a draft or the submitted data ({@link FormDataValidator#overlay}) */
    public static FormView of(
            FormSchema schema,
            ObjectNode data,
            List<FieldError> errors,
            FormDocuments documents,
            MessageSource messages,
            Locale locale) {
        ErrorIndex index = new ErrorIndex(errors, messages, locale);
        FormViewBuilder builder =
                new FormViewBuilder(schema, data, new FormValueFormatter(messages, locale, documents), index);
        List<ViewNode> nodes = builder.nodes();
        return new FormView(
                schema.id(), schema.title(), data, nodes, index.lines(nodes, schema), Map.of(), Map.of(), Map.of());
    }
}
