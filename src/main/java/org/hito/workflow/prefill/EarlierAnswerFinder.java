package org.hito.workflow.prefill;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.hito.form.CarriedList;
import org.hito.form.FieldType;
import org.hito.form.FormDataValidator;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.form.FormSources;
import org.hito.form.FormView;
import org.hito.form.RowIds;
import org.hito.form.RowRule;
import org.hito.form.SourceValues;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Prefills a form with answers from the initiative's earlier forms, for fields that have {@code properties.from}. */
@Component
public class EarlierAnswerFinder {

    /**
     * The values with which a form is prefilled.
     *
     * @param data the answers; carried rows have the ids of their sources
     * @param rows the initial values of each new row, by field path
     * @param told the same values and the offered files, with the form that they come from, by path. Finding the files costs
     *     a query, and only a page shows them
     * @param sources what the answers follow from now on
     */
    public record Known(
            ObjectNode data,
            Map<String, JsonNode> rows,
            Supplier<Map<String, FormView.PrefilledAnswer>> told,
            FormSources sources) {

        public static final Known NOTHING = only(FormSources.NONE);

        private static Known only(FormSources sources) {
            return new Known(JsonNodeFactory.instance.objectNode(), Map.of(), Map::of, sources);
        }

        /**
         * A form that was submitted before starts with those answers, and only follows its sources.
         *
         * @param seen the source values of those answers
         */
        public Known after(SourceValues seen) {
            Map<String, FormSources.Rows> lists = new HashMap<>(sources.lists());
            lists.values().removeIf(it -> !it.list().list().hasOwnRows());
            return only(new FormSources(lists, sources.values(), seen, sources.title()));
        }
    }

    private final EarlierAnswers answers;
    private final DraftAnswerSource drafts;
    private final JsonMapper json;

    EarlierAnswerFinder(EarlierAnswers answers, DraftAnswerSource drafts, JsonMapper json) {
        this.drafts = drafts;
        this.answers = answers;
        this.json = json;
    }

    /**
     * @param partOf the process or group of the form's step
     * @param title returns a form's title in the user's language, given its id
     */
    public Known find(FormSchema schema, UUID initiative, String partOf, UnaryOperator<String> title) {
        Search search = new Search(answers.of(initiative, schema, title));
        Known known = search.in(schema);
        FormSources sources = search.withDrafts(known.sources(), drafts.areSubmittedTogether(partOf));
        return new Known(known.data(), known.rows(), known.told(), sources);
    }

    /** The sources of a completed form, without what only drafts have. */
    public FormSources submitted(FormSchema schema, UUID initiative, UnaryOperator<String> title) {
        return new Search(answers.of(initiative, schema, title))
                .in(schema)
                .after(SourceValues.UNKNOWN)
                .sources();
    }

    /** Whether the step is written with its sources, and starts from answers that are in force with theirs. */
    public boolean followsDrafts(String partOf) {
        return drafts.areSubmittedTogether(partOf);
    }

    private final class Search {

        private final EarlierAnswers.Reader reader;
        private final Known known =
                new Known(json.createObjectNode(), new LinkedHashMap<>(), Map::of, FormSources.NONE);
        private final Map<String, FormSources.Rows> lists = new HashMap<>();
        private final List<String> prefilled = new ArrayList<>();
        private final Map<String, FormView.PrefilledAnswer> taken = new HashMap<>();
        private final List<FormField> offeringFiles = new ArrayList<>();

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
            taken.keySet().removeIf(it -> !fitting.has(it) && !known.rows().containsKey(it));
            Map<String, JsonNode> values = new HashMap<>();
            prefilled.forEach(it -> values.put(it, fitting.has(it) ? fitting.get(it) : fitting.nullNode()));
            FormSources submitted = new FormSources(lists, values, SourceValues.UNKNOWN, reader::title).justTaken();
            return new Known(fitting.setAll(carried), known.rows(), this::takenAndOffered, submitted);
        }

        FormSources withDrafts(FormSources submitted, boolean asDrafted) {
            Map<String, FormSources.Rows> all = new HashMap<>(lists);
            all.replaceAll((path, it) -> new FormSources.Rows(
                    it.list(), asDrafted ? reader.rowsAsDrafted(it.list()) : reader.rows(it.list())));
            SourceValues seen = (asDrafted ? submitted.inAgreement() : submitted).seen();
            return new FormSources(all, submitted.values(), seen, submitted.title());
        }

        private void among(List<FormField> fields, boolean inRows) {
            for (FormField field : fields) {
                String from = field.properties().getOrDefault(FormField.FROM, "");
                Optional<CarriedList> list = CarriedList.of(field);
                if (list.isPresent()) {
                    carry(list.get());
                } else if (from.contains(".")) {
                    take(field, from, CarriedList.fitting(field, reader.first(from)), inRows);
                    if (field.path().equals(field.key())) {
                        prefilled.add(field.key());
                    }
                } else if (field.type() == FieldType.FILES && field.properties().containsKey(FormField.OFFERS)) {
                    offeringFiles.add(field);
                } else {
                    among(field.children(), inRows || field.type() == FieldType.LIST);
                }
            }
        }

        private void carry(CarriedList list) {
            FormField field = list.list();
            List<CarriedList.Row> submitted = reader.submittedRows(list);
            if (reader.canRead(list) && !field.readonly()) {
                lists.put(field.path(), new FormSources.Rows(list, submitted));
            }
            ArrayNode rows =
                    json.createArrayNode().addAll(list.initialRows(submitted)).deepCopy();
            if (!field.hasOwnRows()) {
                take(field, list.sources().get(0), rows, false);
            } else if (!rows.isEmpty() && rows.size() <= RowRule.MAX_ROWS) {
                carried.set(field.key(), rows);
            }
        }

        private void take(FormField field, String from, JsonNode answer, boolean inRows) {
            if (answer.isMissingNode() || answer.isContainer() && answer.isEmpty()) {
                return;
            }
            taken.put(field.path(), new FormView.PrefilledAnswer(answer, () -> reader.title(from)));
            if (inRows) {
                known.rows().put(field.path(), answer);
            } else {
                known.data().set(field.key(), answer);
            }
        }

        /** Files are not preselected, because only the user can say whether they fit. */
        private Map<String, FormView.PrefilledAnswer> takenAndOffered() {
            Map<String, FormView.PrefilledAnswer> all = new HashMap<>(taken);
            for (FormField field : offeringFiles) {
                String from = field.properties().getOrDefault(FormField.OFFERS, "");
                JsonNode files = reader.first(from);
                if (!files.isEmpty()) {
                    all.put(field.path(), new FormView.PrefilledAnswer(files, () -> reader.title(from)));
                }
            }
            return all;
        }
    }
}
