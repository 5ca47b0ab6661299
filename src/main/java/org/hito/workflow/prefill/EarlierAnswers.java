package org.hito.workflow.prefill;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.CarriedList;
import org.hito.form.FormSchema;
import org.hito.form.RowIds;
import org.hito.form.SourceValues;
import org.hito.initiative.Team;
import org.hito.platform.CurrentUser;
import org.hito.platform.RequestCache;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads the answers that the properties {@code from} and {@code offers} name, such as {@code identify-markets.markets}. */
@Component
public class EarlierAnswers {

    private final AnswersInForce inForce;
    private final DraftAnswerSource drafts;
    private final Map<String, RecordSource> records;
    private final Team team;
    private final CurrentUser currentUser;
    private final MessageSource messages;

    EarlierAnswers(
            AnswersInForce inForce,
            DraftAnswerSource drafts,
            List<RecordSource> records,
            Team team,
            CurrentUser currentUser,
            MessageSource messages) {
        this.inForce = inForce;
        this.drafts = drafts;
        this.records = records.stream().collect(Collectors.toMap(RecordSource::name, it -> it));
        this.team = team;
        this.currentUser = currentUser;
        this.messages = messages;
    }

    /**
     * @param target the form that takes the answers
     * @param formTitle returns a form's title in the user's language, given its id
     */
    public Reader of(UUID initiative, FormSchema target, UnaryOperator<String> formTitle) {
        return new Reader(initiative, target.id(), formTitle);
    }

    /** The answers of one initiative. It loads each form once. */
    public final class Reader {

        private final UUID initiative;
        private final String target;
        private final UnaryOperator<String> formTitle;
        private final Map<String, Optional<ObjectNode>> submitted = new HashMap<>();
        private final Map<String, Optional<ObjectNode>> drafted = new HashMap<>();

        private Reader(UUID initiative, String target, UnaryOperator<String> formTitle) {
            this.initiative = initiative;
            this.target = target;
            this.formTitle = formTitle;
        }

        /** A submitted answer. Inside a list, that of the first row. */
        JsonNode first(String from) {
            JsonNode found = submitted(from).<JsonNode>map(it -> it).orElse(MissingNode.getInstance());
            for (String key : keys(from)) {
                found = (found.isArray() ? found.path(0) : found).path(key);
            }
            return found;
        }

        /** The texts of a column in all its rows, drafted ones included. */
        public List<String> texts(String from) {
            return Stream.concat(submitted(from).stream(), drafted(from).stream())
                    .flatMap(it -> texts(it, from))
                    .toList();
        }

        /** The same in these answers of its form. */
        public Stream<String> texts(JsonNode answers, String from) {
            return all(answers, keys(from)).map(it -> it.stringValue("").strip());
        }

        /** The rows that a list can take from submitted forms. */
        List<CarriedList.Row> submittedRows(CarriedList list) {
            return list.rows(sourceRows(list, false).toList());
        }

        /** The same, where a draft stands for its form as far as it has the list. */
        List<CarriedList.Row> rowsAsDrafted(CarriedList list) {
            return list.rows(list.sources().stream()
                    .flatMap(from ->
                            drafted(from).filter(it -> it.has(keys(from).get(0))).or(() -> submitted(from)).stream()
                                    .map(it -> new CarriedList.SourceRows(from, at(it, from), false)))
                    .toList());
        }

        /** Whether the current user may read all its sources. */
        boolean canRead(CarriedList list) {
            return list.sources().stream()
                    .allMatch(it ->
                            !records.containsKey(form(it)) || submitted(it).isPresent());
        }

        /** The submitted rows, followed by those that only drafts have. */
        public List<CarriedList.Row> rows(CarriedList list) {
            return list.rows(Stream.concat(sourceRows(list, false), sourceRows(list, true))
                    .toList());
        }

        /** Whether only a stored draft has the row, and will lose it or ask about it when it next follows its own source. */
        public boolean isOutdated(CarriedList.Row row) {
            return row.drafted()
                    && drafts.sources(initiative, form(row.source()), target).lists().values().stream()
                            .flatMap(List::stream)
                            .filter(it -> it.state() == SourceValues.State.FOLLOWING
                                    && it.row().equals(RowIds.of(row.values())))
                            .anyMatch(it -> !has(it.source(), RowIds.of(it.values())));
        }

        private boolean has(String from, String row) {
            return Stream.concat(submitted(from).stream(), drafted(from).stream())
                    .flatMap(it -> RowIds.rows(at(it, from)).stream())
                    .anyMatch(it -> RowIds.of(it).equals(row));
        }

        public String title(String from) {
            return records.containsKey(form(from))
                    ? messages.getMessage("list.source." + form(from), null, LocaleContextHolder.getLocale())
                    : formTitle.apply(form(from));
        }

        private Stream<CarriedList.SourceRows> sourceRows(CarriedList list, boolean fromDrafts) {
            return list.sources().stream()
                    .flatMap(from -> (fromDrafts ? drafted(from) : submitted(from))
                            .stream()
                                    .map(it -> at(it, from))
                                    .map(it -> new CarriedList.SourceRows(from, it, fromDrafts)));
        }

        private Optional<ObjectNode> submitted(String from) {
            return submitted.computeIfAbsent(form(from), this::load);
        }

        /** A chamber can give a step to anybody, so records need their own check. */
        private Optional<ObjectNode> load(String form) {
            RecordSource source = records.get(form);
            if (source == null) {
                return inForce.withRowIds(initiative, form);
            }
            return RequestCache.read(
                    new RecordsOf(initiative, form),
                    () -> Optional.ofNullable(currentUser.get().person())
                            .filter(it -> team.has(initiative, it))
                            .map(it -> source.answers(initiative)));
        }

        /** Records have no drafts. */
        private Optional<ObjectNode> drafted(String from) {
            return records.containsKey(form(from))
                    ? Optional.empty()
                    : drafted.computeIfAbsent(form(from), form -> drafts.drafted(initiative, form, target));
        }
    }

    private record RecordsOf(UUID initiative, String source) {}

    /** The id of the form that a property names. */
    public static String form(String from) {
        return from.split("\\.", -1)[0];
    }

    private static JsonNode at(ObjectNode answers, String from) {
        return answers.at("/" + String.join("/", keys(from)));
    }

    private static List<String> keys(String from) {
        return Stream.of(from.split("\\.")).skip(1).toList();
    }

    /** The values at a path, in all the rows of the lists on its way. */
    static Stream<JsonNode> all(JsonNode answers, List<String> keys) {
        if (answers.isArray()) {
            return answers.valueStream().flatMap(it -> all(it, keys));
        }
        return keys.isEmpty() ? Stream.of(answers) : all(answers.path(keys.get(0)), keys.subList(1, keys.size()));
    }
}
