package org.hito.form;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A form ready for {@code templates/form/fields.html}: values, errors beside their fields, and a summary of errors that
 * links to them.
 *
 * @param known answers that were given in another form, by path of the field
 * @param grids the lists that are shown as grids, by key
 */
public record FormView(
        String id,
        String title,
        List<ViewNode> nodes,
        List<ErrorLine> summary,
        Map<String, Known> known,
        Map<String, GridView> grids) {
    /** So many questions, without those that are folded away, are more than people see through on one page. */
    private static final int LONG = 18;

    /** One line of the summary; {@code target} is the id of the field, empty if the page has none. */
    public record ErrorLine(String target, String label, String message) {}

    /**
     * An answer that the form begins with.
     *
     * @param source title of the form that it was given in
     * @param files the documents that it names
     */
    public record Known(JsonNode answer, String source, List<FormDocument> files) {

        public Known(JsonNode answer, String source) {
            this(answer, source, List.of());
        }
    }

    /** The same form, telling where answers come from. */
    public FormView telling(Map<String, Known> told) {
        return new FormView(id, title, nodes, summary, told, grids);
    }

    public FormView withGrids(Map<String, GridView> views) {
        return new FormView(id, title, nodes, summary, known, views);
    }

    /** Null for an ordinary list. */
    public @Nullable GridView grid(ViewNode list) {
        return grids.get(list.name());
    }

    /** The form that the answer of a field comes from, as long as nobody changed it; else empty. */
    public String source(ViewNode node) {
        Known told = known.get(node.field().path());
        return told != null && node.says(told.answer()) ? told.source() : "";
    }

    /** Documents of another form that can be chosen for a field, without those that are attached there. */
    public List<FormDocument> given(ViewNode node) {
        Known told = known.get(node.field().path());
        return told == null
                ? List.of()
                : told.files().stream()
                        .filter(it -> !node.documents().contains(it))
                        .toList();
    }

    public boolean failed() {
        return !summary.isEmpty();
    }

    /** Whether some field comes and goes with answers to others. */
    public boolean conditional() {
        return nodes.stream().anyMatch(FormView::conditional);
    }

    private static boolean conditional(ViewNode node) {
        return node.conditional()
                || node.children().stream().anyMatch(FormView::conditional)
                || node.rows().stream().anyMatch(row -> row.children().stream().anyMatch(FormView::conditional));
    }

    /**
     * The parts of a form that is filled in part by part, in order; none of any other form. These are the groups that say so, or
     * all groups of a long form that consists of nothing else.
     */
    public List<ViewNode> steps() {
        boolean said = nodes.stream().anyMatch(ViewNode::step);
        List<ViewNode> groups = nodes.stream().filter(ViewNode::part).toList();
        boolean tooLong = groups.size() > 1
                && groups.size() + lead().size() == nodes.size()
                && nodes.stream().mapToInt(it -> it.field().questions()).sum() >= LONG;
        return said || tooLong ? groups : List.of();
    }

    /** What is said before the first part. */
    public List<ViewNode> lead() {
        return nodes.stream().filter(it -> it.field().type() == FieldType.TEXT).toList();
    }

    /**
     * Number of the step that is open, from one: the first with something to mend, else the one that was open before, else
     * the first that still asks for something.
     *
     * @param before id of a step, or anything that a page may send for it
     */
    public int at(@Nullable String before) {
        List<ViewNode> steps = steps();
        return Stream.<Predicate<ViewNode>>of(ViewNode::anyFailed, it -> it.id().equals(before), ViewNode::open)
                .flatMap(wanted -> steps.stream().filter(wanted).limit(1))
                .findFirst()
                .map(it -> steps.indexOf(it) + 1)
                .orElse(1);
    }

    /** Whether the HTML form must be sent as {@code multipart/form-data}. */
    public boolean takesFiles() {
        return takesFiles(nodes.stream().map(ViewNode::field).toList());
    }

    private static boolean takesFiles(List<FormField> fields) {
        return fields.stream().anyMatch(field -> field.type() == FieldType.FILES || takesFiles(field.children()));
    }

    /** As the longer one, where no field takes files. */
    public static FormView of(
            FormSchema schema, ObjectNode data, List<FieldError> errors, MessageSource messages, Locale locale) {
        return of(schema, data, errors, FormDocuments.NONE, messages, locale);
    }

    /** @param data what is shown: initial data, a draft or what was sent ({@link FormData#overlay}) */
    public static FormView of(
            FormSchema schema,
            ObjectNode data,
            List<FieldError> errors,
            FormDocuments documents,
            MessageSource messages,
            Locale locale) {
        ErrorIndex index = new ErrorIndex(errors, messages, locale);
        ViewBuilder builder = new ViewBuilder(new FormReader(messages, locale, documents), index);
        List<ViewNode> nodes = builder.nodes(schema, data);
        return new FormView(schema.id(), schema.title(), nodes, index.lines(nodes, schema), Map.of(), Map.of());
    }
}
