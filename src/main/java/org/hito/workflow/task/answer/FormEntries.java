package org.hito.workflow.task.answer;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.record.PassageSource;
import org.hito.form.ListIds;
import org.hito.platform.RequestCache;
import org.hito.workflow.engine.DeployedForms.DeployedForm;
import org.hito.workflow.prefill.FormAnswerSource;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.TaskTable;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Stores submitted forms. Answers are never changed: a correction is a new entry, and the newest entry of a form counts. */
@Component
public class FormEntries implements FormAnswerSource {

    /** Used as the process and element of an imported entry. */
    static final String BROUGHT = "brought-in";

    /** The newest version of each step that is about the initiative {@code :owner} or its founding, as {@link PassageSource#records}. */
    public static final String CURRENT = """
            SELECT DISTINCT ON (coalesce(part_of, process), form, business_key, CASE WHEN per_member THEN author END)
              id AS record, 0 AS part, initiative, at, xmin AS version
            FROM inbox_entry WHERE initiative = :owner AND (business_key = CAST(initiative AS text) OR 'founding' IN (process, part_of))
              AND NOT (process = 'brought-in' AND part_of IS NULL AND EXISTS (
                SELECT 1 FROM inbox_entry later WHERE later.initiative = :owner AND later.form = inbox_entry.form AND later.at > inbox_entry.at))
            ORDER BY coalesce(part_of, process), form, business_key, CASE WHEN per_member THEN author END, at DESC, id DESC
            """;

    private final JdbcClient jdbc;
    private final JsonMapper json;

    FormEntries(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    public FormEntry get(UUID id) {
        return jdbc.sql("SELECT * FROM inbox_entry WHERE id = ?")
                .param(id)
                .query(row())
                .single();
    }

    /** All entries of an initiative, oldest first. */
    public List<FormEntry> of(UUID initiative) {
        return jdbc.sql("SELECT * FROM inbox_entry WHERE initiative = ? ORDER BY at, id")
                .param(initiative)
                .query(row())
                .list();
    }

    /** The entries of those of an initiative's records in which a form was submitted twice, oldest first. Ballots are left out. */
    public List<FormEntry> revisedIn(UUID initiative) {
        return jdbc.sql("""
                        SELECT * FROM inbox_entry WHERE initiative = :initiative AND business_key IN (
                          SELECT business_key FROM inbox_entry
                          WHERE initiative = :initiative AND process NOT IN ('council-approval', 'advisory-opinion')
                          GROUP BY business_key, form HAVING count(*) > 1)
                        ORDER BY at, id
                        """).param("initiative", initiative).query(row()).list();
    }

    /** The initiatives in which one of these forms was submitted twice for the same record. */
    public List<UUID> initiativesThatRevised(Collection<String> forms) {
        return jdbc.sql("""
                        SELECT DISTINCT initiative FROM inbox_entry WHERE initiative IS NOT NULL AND form = ANY (?)
                        GROUP BY initiative, business_key, form HAVING count(*) > 1
                        """)
                .param(forms.toArray(String[]::new))
                .query(UUID.class)
                .list();
    }

    /** The newest entry of a form in an initiative. */
    public Optional<FormEntry> newest(UUID initiative, String form) {
        return RequestCache.read(
                new NewestOf(initiative, form),
                () -> jdbc.sql(
                                "SELECT * FROM inbox_entry WHERE initiative = ? AND form = ? ORDER BY at DESC, id LIMIT 1")
                        .params(initiative, form)
                        .query(row())
                        .optional());
    }

    private record NewestOf(UUID initiative, String form) {}

    /** The newest entry of each of these forms that was submitted in an initiative. */
    public List<FormEntry> newestOfEach(UUID initiative, Collection<String> forms) {
        return RequestCache.all(
                forms,
                it -> new NewestOf(initiative, it),
                FormEntry::form,
                unknown -> jdbc.sql(
                                "SELECT DISTINCT ON (form) * FROM inbox_entry WHERE initiative = ? AND form = ANY (?) ORDER BY form, at DESC, id")
                        .params(initiative, unknown.toArray(String[]::new))
                        .query(row())
                        .list());
    }

    @Override
    public Optional<ObjectNode> given(UUID initiative, String form) {
        return newest(initiative, form).map(FormEntry::data);
    }

    @Override
    public Optional<ObjectNode> givenWithRowIds(UUID initiative, String form) {
        return newest(initiative, form).map(FormEntry::withRowIds);
    }

    /** Returns all entries with this business key, oldest first. */
    public List<FormEntry> about(String businessKey) {
        return RequestCache.read(
                new About(businessKey),
                () -> jdbc.sql("SELECT * FROM inbox_entry WHERE business_key = ? ORDER BY at, id")
                        .param(businessKey)
                        .query(row())
                        .list());
    }

    private record About(String businessKey) {}

    /** The same for several records, by business key. */
    public Map<String, List<FormEntry>> about(Collection<String> businessKeys) {
        return jdbc
                .sql("SELECT * FROM inbox_entry WHERE business_key = ANY (?) ORDER BY at, id")
                .param(businessKeys.toArray(String[]::new))
                .query(row())
                .list()
                .stream()
                .collect(Collectors.groupingBy(FormEntry::businessKey));
    }

    /** Like {@link #about}, without the ballots and opinions of council members. */
    public List<FormEntry> withoutBallots(String businessKey) {
        return jdbc.sql("""
                        SELECT e.* FROM inbox_entry e LEFT JOIN inbox_task t ON t.id = e.task
                        WHERE e.business_key = ? AND t.seat IS NULL ORDER BY e.at, e.id
                        """).param(businessKey).query(row()).list();
    }

    /** Returns the tasks in which a form was submitted under this business key, oldest first. */
    public List<String> tasks(String businessKey, String form) {
        return jdbc.sql(
                        "SELECT task FROM inbox_entry WHERE business_key = ? AND form = ? AND grounds IS NULL ORDER BY at, id")
                .params(businessKey, form)
                .query(String.class)
                .list();
    }

    /** Returns the newest entry of a form with this business key. */
    public Optional<FormEntry> newestAbout(String businessKey, String form) {
        return jdbc.sql("SELECT * FROM inbox_entry WHERE business_key = ? AND form = ? ORDER BY at DESC, id LIMIT 1")
                .params(businessKey, form)
                .query(row())
                .optional();
    }

    /** Like {@link #newestAbout}, without answers that were imported. */
    public Optional<FormEntry> newestSubmitted(String businessKey, String form) {
        return newestAbout(businessKey, form).filter(it -> !it.isImported());
    }

    /** Returns who submitted or corrected a form under this business key, and when each first did. */
    public Map<UUID, Instant> authors(String businessKey, String form) {
        Map<UUID, Instant> authors = new HashMap<>();
        jdbc.sql("SELECT author, min(at) AS at FROM inbox_entry WHERE business_key = ? AND form = ? GROUP BY author")
                .params(businessKey, form)
                .query(row -> {
                    authors.put(
                            row.getObject("author", UUID.class),
                            row.getTimestamp("at").toInstant());
                });
        return authors;
    }

    /**
     * Who did a step most recently, or has corrected its answers since. A step that was reopened after a council's remarks counts,
     * and so does each member of a group.
     */
    public Set<UUID> lastAuthors(String businessKey, String element, String form) {
        return jdbc.sql("""
                        WITH step AS (
                          SELECT * FROM inbox_entry WHERE business_key = ? AND form = ? AND element IN (?, 'UserTask_ReworkStep'))
                        SELECT author FROM step WHERE per_member OR task = (SELECT task FROM step ORDER BY at DESC, id LIMIT 1)
                        """)
                .params(businessKey, form, element)
                .query(UUID.class)
                .set();
    }

    /**
     * Stores answers that were imported with the initiative, so that later forms find them as if they had been submitted.
     * They belong to no phase.
     */
    public void addImported(UUID initiative, DeployedForm form, ObjectNode data, UUID author, Instant at) {
        addImported(initiative, BROUGHT, form, data, author, at);
    }

    /** Stores imported answers as part of the dossier of the phase with this process. */
    public void addImported(
            UUID initiative, String partOf, DeployedForm form, ObjectNode data, UUID author, Instant at) {
        UUID id = UUID.randomUUID();
        jdbc.sql("""
                        INSERT INTO inbox_entry (id, task, process, element, form, deployment, form_version, business_key, initiative, data, author, at, part_of)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .params(
                        id,
                        BROUGHT + ":" + id,
                        BROUGHT,
                        BROUGHT,
                        form.schema().id(),
                        form.deployment(),
                        form.version(),
                        initiative.toString(),
                        initiative,
                        data.toString(),
                        author,
                        Timestamp.from(at))
                .param(partOf.equals(BROUGHT) ? null : partOf)
                .update();
    }

    /** Returns the entry with which a task was completed. */
    public Optional<FormEntry> ofTask(String task) {
        return jdbc.sql("SELECT * FROM inbox_entry WHERE task = ? AND grounds IS NULL")
                .param(task)
                .query(row())
                .optional();
    }

    /** Returns the entry with which a task was completed and its corrections, oldest first. */
    public List<FormEntry> versionsOf(String task) {
        return jdbc.sql("""
                        SELECT * FROM inbox_entry WHERE task = :task
                          AND business_key = (SELECT business_key FROM inbox_entry WHERE task = :task AND grounds IS NULL)
                        ORDER BY at, id
                        """).param("task", task).query(row()).list();
    }

    /** Stores corrected answers as a new version. Earlier versions remain. */
    public void correct(
            FormEntry before,
            DeployedForm form,
            ObjectNode data,
            ListIds rowIds,
            String grounds,
            UUID author,
            Instant at) {
        jdbc.sql("""
                        INSERT INTO inbox_entry (id, task, process, element, form, deployment, form_version, business_key, initiative, data, author, at, grounds, row_ids, part_of, per_member)
                        SELECT ?, task, process, element, form, ?, ?, business_key, initiative, ?, ?, ?, ?, ?, part_of, per_member FROM inbox_entry WHERE id = ?
                        """)
                .params(
                        UUID.randomUUID(),
                        form.deployment(),
                        form.version(),
                        data.toString(),
                        author,
                        Timestamp.from(at),
                        grounds)
                .param(rowIds.stored())
                .param(before.id())
                .update();
    }

    /** The ids and source values beside an entry are no answers, so they can change. */
    public void replaceRowIds(FormEntry entry, ListIds rowIds) {
        jdbc.sql("UPDATE inbox_entry SET row_ids = ? WHERE id = ?")
                .param(rowIds.stored())
                .param(entry.id())
                .update();
    }

    private RowMapper<FormEntry> row() {
        return (row, n) -> new FormEntry(
                row.getObject("id", UUID.class),
                row.getString("task"),
                row.getString("process"),
                TaskTable.partOf(row),
                TaskRow.kebab(row.getString("element")),
                row.getString("form"),
                row.getString("deployment"),
                row.getInt("form_version"),
                row.getString("business_key"),
                row.getObject("initiative", UUID.class),
                (ObjectNode) json.readTree(row.getString("data")),
                row.getObject("author", UUID.class),
                row.getTimestamp("at").toInstant(),
                row.getBoolean("per_member"),
                ListIds.parse(row.getString("row_ids")));
    }
}
