package org.hito.workflow.correction;

import static org.hito.audit.Comparison.AUTHOR;
import static org.hito.audit.Comparison.UNTOLD;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.audit.AuditStream;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Row;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.Comparison.Share;
import org.hito.audit.ErasureTerms;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.DisplayedRecords;
import org.hito.audit.record.PageFiles;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordLookup;
import org.hito.audit.record.RecordType;
import org.hito.platform.Ids;
import org.hito.workflow.WorkflowAuditEvents;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Declares the record types for the form answers submitted in tasks, and for their corrections. */
@Component
class AnswerRecords implements RecordDeclaration {

    private static final String ANSWER = "answer";
    private static final String TASK = "task";
    private static final String FORM = "form";
    private static final String DATA = "data";
    private static final String GROUNDS = "grounds";
    private static final String BEFORE = "before";
    private static final String SUBMITTED_AT = "submittedAt";

    private static final String PAGE = "/initiatives/%s/dossier";

    /** Answers that belong to no initiative appear in the system audit log. */
    private static final String SYSTEM = "/audit/system";

    private static final Pattern RECORD_PAGE = Pattern.compile("/(?!initiatives/)[a-z-]+/([0-9a-f-]{36})");

    private final AuditedRows rows;
    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final RecordLookup records;

    AnswerRecords(AuditedRows rows, JdbcClient jdbc, JsonMapper json, RecordLookup records) {
        this.rows = rows;
        this.jdbc = jdbc;
        this.json = json;
        this.records = records;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("answer", "inbox_entry")
                .events(ReadRule.FORM, WorkflowAuditEvents.TASK_CORRECTED)
                .files(PageFiles.onPage(
                        "/initiatives/{id}/diagram/{process}/steps/{element}",
                        "SELECT data FROM inbox_entry WHERE initiative = CAST(:id AS uuid) AND element = :element"))
                .shownOn(this::ofRecord)
                .comparedBy(this::comparisons));
    }

    /** The id of a record is the business key of its process, so its page warns of its steps without a declaration of its own. */
    private Optional<DisplayedRecords> ofRecord(String page) {
        return Optional.of(RECORD_PAGE.matcher(page))
                .filter(Matcher::matches)
                .map(it -> DisplayedRecords.listing(
                        Set.of(),
                        ANSWER,
                        () -> jdbc.sql("SELECT task FROM inbox_entry WHERE business_key = ?")
                                .param(it.group(1))
                                .query((row, n) -> row.getString(1))
                                .set()));
    }

    private List<Comparison> comparisons() {
        return List.of(
                // Imported answers were not submitted by a user here, and the audit log records answers about seats
                // elsewhere.
                new Comparison(
                                ANSWER,
                                Set.of(WorkflowAuditEvents.TASK_SUBMITTED),
                                List.of(TASK),
                                List.of(FORM, DATA, AUTHOR, SUBMITTED_AT),
                                Match.EACH,
                                new Answers("""
                                        SELECT initiative, business_key, task, form, data AS "data:json", author AS actor, at AS "submittedAt"
                                        FROM inbox_entry WHERE grounds IS NULL AND (process <> 'brought-in' OR NOT EXISTS (
                                          SELECT 1 FROM audit_entry a WHERE a.stream = 'initiative:' || initiative AND a.event = 'initiative.brought-in'))
                                        """),
                                AnswerRecords::read)
                        .since(DATA, SUBMITTED_AT),
                new Comparison(
                                ANSWER,
                                Set.of(WorkflowAuditEvents.TASK_CORRECTED),
                                List.of(TASK),
                                List.of(FORM, GROUNDS, DATA, AUTHOR, SUBMITTED_AT),
                                Match.EACH,
                                new Answers("""
                                        SELECT * FROM (SELECT initiative, business_key, task, form, grounds, data, author AS actor, at AS "submittedAt",
                                            lag(data) OVER (PARTITION BY initiative, task ORDER BY at, id) AS before
                                          FROM inbox_entry e
                                          WHERE EXISTS (SELECT 1 FROM inbox_entry c
                                          WHERE c.business_key = e.business_key AND c.task = e.task AND c.grounds IS NOT NULL)) versions
                                        WHERE grounds IS NOT NULL
                                        """),
                                AnswerRecords::read)
                        .since(DATA, SUBMITTED_AT));
    }

    /**
     * Erased text is not compared: different code erases it from the answer and from the audit entry, so the results may
     * differ slightly.
     */
    private static @Nullable Object read(String event, @Nullable Object value) {
        return value instanceof Map<?, ?> && ErasureTerms.areMarkedIn(value.toString()) ? UNTOLD : value;
    }

    private void compare(Map<String, @Nullable Object> answer) {
        if (answer.containsKey(BEFORE)) {
            String now = String.valueOf(answer.get(DATA));
            try {
                answer.put(
                        DATA,
                        json.convertValue(
                                AnswerChanges.between(
                                        (ObjectNode) json.readTree(String.valueOf(answer.get(BEFORE))),
                                        (ObjectNode) json.readTree(now)),
                                Object.class));
            } catch (JacksonException | ClassCastException spoiled) {
                answer.put(DATA, now);
            }
        }
    }

    /** The stored answers, each linked to the page of its record, or else to the dossier. */
    private final class Answers implements Rows {

        private final AuditedRows.QueriedRows found;

        Answers(String query) {
            this.found = rows.of("/initiatives/{id}/dossier", "initiative", query, AnswerRecords.this::compare);
        }

        @Override
        public List<Row> all() {
            return found.all().stream().map(this::placed).toList();
        }

        private Row placed(Row row) {
            if (row.stream().equals(AuditStream.SYSTEM)) {
                return new Row(row.stream(), row.ids(), row.values(), SYSTEM);
            }
            return Objects.equals(row.values().get("business_key"), row.values().get("initiative"))
                    ? row
                    : new Row(row.stream(), row.ids(), row.values(), null);
        }

        @Override
        public List<Row> named(Set<String> tasks) {
            return found.having(TASK, tasks).stream().map(this::placed).toList();
        }

        @Override
        public boolean areOn(String page) {
            return found.areOn(page);
        }

        @Override
        public List<Row> on(String page) {
            return found.on(page).stream().map(this::placed).toList();
        }

        @Override
        public List<Row> of(Set<AuditStream> histories) {
            return found.of(histories).stream().map(this::placed).toList();
        }

        @Override
        public List<Row> of(Share share) {
            return found.of(share).stream().map(this::placed).toList();
        }

        /** The task of a deleted answer still names its record. */
        @Override
        public String page(AuditStream history, Map<String, String> named) {
            return jdbc.sql(
                            "SELECT business_key FROM inbox_entry WHERE task = :task UNION SELECT business_key FROM inbox_task WHERE id = :task LIMIT 1")
                    .param(TASK, named.get(TASK))
                    .query(String.class)
                    .optional()
                    .flatMap(Ids::find)
                    .filter(it -> !history.equals(AuditStream.initiative(it)))
                    .flatMap(records::page)
                    .or(() -> history.initiative().map(PAGE::formatted))
                    .orElse(SYSTEM);
        }
    }
}
