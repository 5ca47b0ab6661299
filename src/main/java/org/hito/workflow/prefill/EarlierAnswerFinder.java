package org.hito.workflow.prefill;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.hito.form.FieldType;
import org.hito.form.FormDataValidator;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.form.FormView;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** Prefills a form with answers from the initiative's earlier forms, for fields that have {@code properties.from}. */
@Component
public class EarlierAnswerFinder {

    /**
     * A file field's property: the files of another form are offered for selection, but not preselected, because only the
     * user can say whether they fit.
     */
    private static final String OFFERS = "offers";

    private static final int YEAR = 4;
    private static final Pattern DAY = Pattern.compile("\\d{4}-\\d{2}-\\d{2}");

    /**
     * The values with which a form is prefilled.
     *
     * @param data the answers
     * @param rows the initial values of each new row, by field path
     * @param told the same values with the form that they come from, by path
     */
    public record Known(ObjectNode data, Map<String, JsonNode> rows, Map<String, FormView.PrefilledAnswer> told) {}

    private final List<FormAnswerSource> formAnswerSources;
    private final JsonMapper json;

    EarlierAnswerFinder(List<FormAnswerSource> formAnswerSources, JsonMapper json) {
        this.formAnswerSources = formAnswerSources;
        this.json = json;
    }

    /** @param title returns a form's title in the user's language, given its id */
    public Known of(FormSchema schema, UUID initiative, UnaryOperator<String> title) {
        Known known = new Known(json.createObjectNode(), new LinkedHashMap<>(), new HashMap<>());
        Search search = new Search(initiative, title, known);
        search.among(schema.fields(), false);
        // An earlier form may allow values that this one rejects.
        ObjectNode fitting = FormDataValidator.check(schema, known.data(), known.data(), FormDataValidator.Mode.DRAFT)
                .data();
        known.told().keySet().removeIf(it -> !fitting.has(it) && !known.rows().containsKey(it));
        known.told().putAll(search.offered);
        return new Known(fitting, known.rows(), known.told());
    }

    private final class Search {
        private final UUID initiative;
        private final UnaryOperator<String> title;
        private final Known known;
        private final Map<String, JsonNode> forms = new HashMap<>();
        private final Map<String, FormView.PrefilledAnswer> offered = new HashMap<>();

        Search(UUID initiative, UnaryOperator<String> title, Known known) {
            this.initiative = initiative;
            this.title = title;
            this.known = known;
        }

        void among(List<FormField> fields, boolean inRows) {
            for (FormField field : fields) {
                String from = field.properties().get(FormField.FROM);
                if (from != null && from.contains(".")) {
                    take(field, from, inRows);
                } else if (field.properties().containsKey(OFFERS)) {
                    offer(field, field.properties().getOrDefault(OFFERS, ""));
                } else {
                    among(field.children(), inRows || field.type() == FieldType.LIST);
                }
            }
        }

        private void take(FormField field, String from, boolean inRows) {
            JsonNode found = found(from);
            JsonNode answer = field.type() == FieldType.LIST ? rows(field, found) : fitting(field, found);
            if (answer.isMissingNode() || answer.isContainer() && answer.isEmpty()) {
                return;
            }
            known.told().put(field.path(), new FormView.PrefilledAnswer(answer, title.apply(form(from))));
            if (inRows) {
                known.rows().put(field.path(), answer);
            } else {
                known.data().set(field.key(), answer);
            }
        }

        private void offer(FormField field, String from) {
            JsonNode files = found(from);
            if (!files.isEmpty()) {
                offered.put(field.path(), new FormView.PrefilledAnswer(files, title.apply(form(from))));
            }
        }

        private static String form(String from) {
            return from.substring(0, from.indexOf('.'));
        }

        private JsonNode found(String from) {
            String form = form(from);
            return at(forms.computeIfAbsent(form, this::answers), from.substring(form.length() + 1));
        }

        private JsonNode answers(String form) {
            return formAnswerSources.stream()
                    .flatMap(it -> it.given(initiative, form).stream())
                    .findFirst()
                    .<JsonNode>map(it -> it)
                    .orElse(MissingNode.getInstance());
        }

        /** In a list, the first row is used. */
        private static JsonNode at(JsonNode answers, String path) {
            JsonNode found = answers;
            for (String key : path.split("\\.")) {
                found = (found.isArray() ? found.path(0) : found).path(key);
            }
            return found;
        }

        /** Copies each row of the earlier list, with only the fields that this list has. */
        private ArrayNode rows(FormField list, JsonNode found) {
            ArrayNode rows = json.createArrayNode();
            for (JsonNode row : found) {
                ObjectNode taken = json.createObjectNode();
                list.children()
                        .forEach(field -> Optional.ofNullable(field.properties().get(FormField.FROM))
                                .map(row::get)
                                .ifPresent(it -> taken.set(field.key(), fitting(field, it))));
                rows.add(taken);
            }
            return rows;
        }

        /** Converts a date to its year if the field is a number. */
        private JsonNode fitting(FormField field, JsonNode answer) {
            return field.type() == FieldType.NUMBER
                            && DAY.matcher(answer.asString("")).matches()
                    ? json.getNodeFactory()
                            .numberNode(Integer.parseInt(answer.stringValue().substring(0, YEAR)))
                    : answer;
        }
    }
}
