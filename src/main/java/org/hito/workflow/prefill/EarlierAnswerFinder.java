package org.hito.workflow.prefill;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.hito.form.CarriedList;
import org.hito.form.FieldType;
import org.hito.form.FormDataValidator;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.form.FormView;
import org.hito.form.RowIds;
import org.hito.form.RowRule;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Prefills a form with answers from the initiative's earlier forms, for fields that have {@code properties.from}. */
@Component
public class EarlierAnswerFinder {

    /**
     * The values with which a form is prefilled.
     *
     * @param data the answers; carried rows have the ids of their sources
     * @param rows the initial values of each new row, by field path
     * @param told the same values with the form that they come from, by path
     */
    public record Known(ObjectNode data, Map<String, JsonNode> rows, Map<String, FormView.PrefilledAnswer> told) {}

    private final EarlierAnswers answers;
    private final JsonMapper json;

    EarlierAnswerFinder(EarlierAnswers answers, JsonMapper json) {
        this.answers = answers;
        this.json = json;
    }

    /** @param title returns a form's title in the user's language, given its id */
    public Known find(FormSchema schema, UUID initiative, UnaryOperator<String> title) {
        return new Search(answers.of(initiative, schema, title)).in(schema);
    }

    private final class Search {

        private final EarlierAnswers.Reader reader;
        private final Known known = new Known(json.createObjectNode(), new LinkedHashMap<>(), new HashMap<>());
        private final Map<String, FormView.PrefilledAnswer> offered = new HashMap<>();

        /** The lists that are taken as they are, because the user can correct them. */
        private final ObjectNode carried = json.createObjectNode();

        Search(EarlierAnswers.Reader reader) {
            this.reader = reader;
        }

        Known in(FormSchema schema) {
            among(schema.fields(), false);
            // An earlier form may allow values that this one rejects.
            ObjectNode plain = RowIds.removedFrom(known.data());
            ObjectNode fitting = FormDataValidator.check(schema, plain, plain, FormDataValidator.Mode.DRAFT)
                    .data();
            known.told()
                    .keySet()
                    .removeIf(it -> !fitting.has(it) && !known.rows().containsKey(it));
            known.told().putAll(offered);
            return new Known(fitting.setAll(carried), known.rows(), known.told());
        }

        private void among(List<FormField> fields, boolean inRows) {
            for (FormField field : fields) {
                String from = field.properties().getOrDefault(FormField.FROM, "");
                Optional<CarriedList> list = CarriedList.of(field);
                if (list.isPresent()) {
                    carry(list.get());
                } else if (from.contains(".")) {
                    take(field, from, CarriedList.fitting(field, reader.first(from)), inRows);
                } else if (field.type() == FieldType.FILES && field.properties().containsKey(FormField.OFFERS)) {
                    offer(field, field.properties().getOrDefault(FormField.OFFERS, ""));
                } else {
                    among(field.children(), inRows || field.type() == FieldType.LIST);
                }
            }
        }

        private void carry(CarriedList list) {
            if (list.mode() == CarriedList.Mode.TICKED) {
                return;
            }
            FormField field = list.list();
            ArrayNode rows = json.createArrayNode().addAll(list.initialRows(reader.submittedRows(list)));
            if (!field.hasOwnRows()) {
                take(field, list.sources().get(0), rows, false);
            } else if (!rows.isEmpty()
                    && rows.size() <= RowRule.MAX_ROWS
                    && field.path().equals(field.key())) {
                carried.set(field.key(), rows);
            }
        }

        private void take(FormField field, String from, JsonNode answer, boolean inRows) {
            if (answer.isMissingNode() || answer.isContainer() && answer.isEmpty()) {
                return;
            }
            known.told().put(field.path(), new FormView.PrefilledAnswer(answer, reader.title(from)));
            if (inRows) {
                known.rows().put(field.path(), answer);
            } else {
                known.data().set(field.key(), answer);
            }
        }

        /** Files are not preselected, because only the user can say whether they fit. */
        private void offer(FormField field, String from) {
            JsonNode files = reader.first(from);
            if (!files.isEmpty()) {
                offered.put(field.path(), new FormView.PrefilledAnswer(files, reader.title(from)));
            }
        }
    }
}
