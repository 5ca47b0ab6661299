package org.hito.assessment.answer;

import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.hito.assessment.answer.AssessmentItem.Evidence;
import org.hito.assessment.answer.AssessmentItem.GapTodo;
import org.hito.assessment.answer.AssessmentItem.State;
import org.hito.assessment.questionnaire.Questionnaire;
import org.hito.assessment.questionnaire.Questionnaire.Item;
import org.hito.assessment.questionnaire.QuestionnaireSummary;
import org.hito.assessment.questionnaire.Questionnaires;
import org.hito.assessment.questionnaire.RowQuery;
import org.hito.audit.record.LiveTables;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.integration.table.CitedRow;
import org.hito.integration.table.LiveTableReader;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Computes an initiative's answers to an assessment questionnaire from its records. Only its team and auditors may see them,
 * because other users may read too few of the records.
 */
@Component
public class Assessor {

    /** An item is not calculated if the initiative has more rows than this in its table. */
    private static final int MAX_ROWS = 10_000;

    /** @param problem why the rows are not available */
    private record TableRows(List<CitedRow> rows, @Nullable String problem) {}

    private final Questionnaires questionnaires;
    private final InitiativeAccess access;
    private final LiveTables tables;
    private final LiveTableReader reader;
    private final Gaps gaps;
    private final AnswerTexts texts;
    private final CommunityCalendar calendar;

    Assessor(
            Questionnaires questionnaires,
            InitiativeAccess access,
            LiveTables tables,
            LiveTableReader reader,
            Gaps gaps,
            AnswerTexts texts,
            CommunityCalendar calendar) {
        this.questionnaires = questionnaires;
        this.access = access;
        this.tables = tables;
        this.reader = reader;
        this.gaps = gaps;
        this.texts = texts;
        this.calendar = calendar;
    }

    /** The items that the current user has asked for and may read. */
    public static final class Selection {

        private final Initiative initiative;
        private final Questionnaire questionnaire;
        private final List<Item> items;

        private Selection(Initiative initiative, Questionnaire questionnaire, List<Item> items) {
            this.initiative = initiative;
            this.questionnaire = questionnaire;
            this.items = items;
        }

        public Selection only(String item) {
            return new Selection(initiative, questionnaire, List.of(questionnaire.item(item)));
        }

        public Initiative initiative() {
            return initiative;
        }

        Questionnaire questionnaire() {
            return questionnaire;
        }
    }

    public List<QuestionnaireSummary> available(UUID initiative) {
        access.requireWorkAccess(initiative);
        return questionnaires.all();
    }

    public Selection select(String initiativeId, String scheme) {
        Initiative initiative = access.requireWorkAccess(Ids.ofInitiative(initiativeId));
        Questionnaire questionnaire = questionnaires.get(scheme);
        return new Selection(initiative, questionnaire, questionnaire.items());
    }

    public InitiativeAssessment answer(Selection selection, int maxEvidence) {
        return answer(selection, maxEvidence, (item, cited) -> {});
    }

    /** Reads each table once, and keeps only one in memory at a time. */
    InitiativeAssessment answer(Selection selection, int maxEvidence, BiConsumer<Item, List<CitedRow>> onCited) {
        UUID initiative = selection.initiative.id();
        Questionnaire questionnaire = selection.questionnaire;
        ZonedDateTime today = calendar.today().atStartOfDay(calendar.zone());
        Map<String, GapTodo> todos = gaps.todosByItem(initiative, questionnaire.id());
        Map<String, AssessmentItem> answers = new HashMap<>();
        selection.items.stream()
                .collect(Collectors.groupingBy(it -> Optional.ofNullable(it.query())
                        .map(query -> query.table().name())))
                .forEach((name, items) -> {
                    TableRows table = name.map(it -> read(it, initiative)).orElse(new TableRows(List.of(), null));
                    for (Item item : items) {
                        RowQuery.Result result = item.query() == null
                                ? RowQuery.Result.EMPTY
                                : item.query().run(table.rows, today);
                        onCited.accept(item, result.cited());
                        List<Evidence> evidence = texts.evidence(initiative, item, result)
                                .limit(maxEvidence)
                                .toList();
                        answers.put(item.id(), describe(item, result, table.problem, evidence, todos.get(item.id())));
                    }
                });
        return new InitiativeAssessment(
                questionnaire.id(),
                questionnaire.title().translated(),
                questionnaire.description().translated(),
                texts.text("assessment.disclaimer"),
                today.toLocalDate(),
                selection.items.stream().map(Item::id).map(answers::get).toList());
    }

    private TableRows read(String table, UUID initiative) {
        return reader.allOrNone(tables.get(table), initiative, MAX_ROWS + 1)
                .map(it -> it.size() > MAX_ROWS
                        ? new TableRows(List.of(), texts.text("assessment.warning.too-many", MAX_ROWS))
                        : new TableRows(it, null))
                .orElseGet(() -> new TableRows(List.of(), texts.text("assessment.warning.hidden")));
    }

    private AssessmentItem describe(
            Item item,
            RowQuery.Result result,
            @Nullable String problem,
            List<Evidence> evidence,
            @Nullable GapTodo todo) {
        RowQuery query = item.query();
        return new AssessmentItem(
                item.id(),
                item.section().translated(),
                item.title().translated(),
                item.description().translated(),
                result.value(),
                query == null || result.value() == null ? null : texts.value(result.value(), query),
                item.threshold(),
                query == null || item.threshold() == null ? null : texts.threshold(item.threshold(), query),
                problem == null ? state(item, result) : State.NEEDS_JUDGEMENT,
                query == null ? "" : texts.calculation(query),
                result.cited().stream().anyMatch(CitedRow::differsFromAuditLog)
                        ? texts.text("assessment.warning.changed")
                        : problem,
                item.links().size() + result.cited().size(),
                evidence,
                todo);
    }

    private static State state(Item item, RowQuery.Result result) {
        if (item.query() == null) {
            return item.links().isEmpty() ? State.NO_DATA : State.NEEDS_JUDGEMENT;
        }
        if (result.value() == null) {
            return result.cited().isEmpty() || item.query().measure() != null ? State.NO_DATA : State.NEEDS_JUDGEMENT;
        }
        if (item.threshold() == null) {
            return State.NEEDS_JUDGEMENT;
        }
        return item.threshold().isMetBy(result.value()) ? State.MET : State.NOT_MET;
    }
}
