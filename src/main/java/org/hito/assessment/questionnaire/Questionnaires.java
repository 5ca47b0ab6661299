package org.hito.assessment.questionnaire;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.assessment.auditevent.AssessmentAuditEvents;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.Permission;
import org.hito.platform.file.TextEncoding;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.problem.TooLarge;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.InputStreamSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.ConcurrentReferenceHashMap;

/**
 * Stores and loads the questionnaires against which initiatives are assessed: the built-in one and those that
 * administrators have uploaded. They contain no data of any initiative.
 */
@Component
public class Questionnaires implements SubjectLoader<QuestionnaireSummary> {

    public static final String PAGE = "/questionnaires";
    public static final int MAX_KILOBYTES = 200;
    public static final int MAX_ITEMS = 100;

    private static final int MAX_LOADED = 50;
    private static final String BUILT_IN = "ecei";
    private static final String EXAMPLE = "example";
    private static final Map<String, String> SHIPPED = Map.of(BUILT_IN, shipped(BUILT_IN), EXAMPLE, shipped(EXAMPLE));
    private static final String NOT_FOUND = "problem.questionnaire-not-found";

    public record Loaded(QuestionnaireSummary questionnaire, boolean replaced) {}

    private final Map<String, Questionnaire> parsedBySource = new ConcurrentReferenceHashMap<>();
    private final JdbcClient jdbc;
    private final SourceTables tables;
    private final People people;
    private final AuditLog auditLog;
    private final MessageSource texts;

    Questionnaires(JdbcClient jdbc, SourceTables tables, People people, AuditLog auditLog, MessageSource texts) {
        this.jdbc = jdbc;
        this.tables = tables;
        this.people = people;
        this.auditLog = auditLog;
        this.texts = texts;
    }

    public List<QuestionnaireSummary> all() {
        QuestionnaireSummary builtIn =
                new QuestionnaireSummary(BUILT_IN, get(BUILT_IN).title().translated(), true);
        return Stream.concat(Stream.of(builtIn), loaded().stream()).toList();
    }

    public Questionnaire get(String scheme) {
        if (scheme.equals(EXAMPLE)) {
            throw new NotFound(NOT_FOUND);
        }
        return parsedBySource.computeIfAbsent(
                source(scheme), it -> QuestionnaireParser.parse(it, tables.byName(), Set.of(), texts));
    }

    /** The text of a questionnaire's file, or of the example. */
    public String source(String scheme) {
        return Optional.ofNullable(SHIPPED.get(scheme))
                .or(() -> jdbc.sql("SELECT content FROM assessment_questionnaire WHERE scheme = ? AND NOT withdrawn")
                        .param(scheme)
                        .query((row, n) -> new String(row.getBytes(1), StandardCharsets.UTF_8))
                        .optional())
                .orElseThrow(() -> new NotFound(NOT_FOUND));
    }

    /** Administrators and auditors read the files. */
    public void requireReader() {
        if (!people.current().has(Role.AUDITOR)) {
            changePermission().require();
        }
    }

    public Permission changePermission() {
        return people.permission(Role.ADMINISTRATOR);
    }

    /** Adds the questionnaire, or replaces the one with the same id. */
    @Transactional
    public Loaded load(InputStreamSource file) {
        changePermission().require();
        String source = read(file);
        Questionnaire parsed = QuestionnaireParser.parse(source, tables.byName(), SHIPPED.keySet(), texts);
        List<QuestionnaireSummary> loaded = loaded();
        boolean replaces = loaded.stream().anyMatch(it -> it.id().equals(parsed.id()));
        if (!replaces && loaded.size() >= MAX_LOADED) {
            throw StateConflict.harmless("problem.questionnaires-too-many", MAX_LOADED);
        }
        change(
                AssessmentAuditEvents.QUESTIONNAIRE_LOADED,
                """
                INSERT INTO assessment_questionnaire (id, scheme, title, title_en, content, withdrawn) VALUES (?, ?, ?, ?, ?, false)
                ON CONFLICT (scheme) DO UPDATE
                SET title = excluded.title, title_en = excluded.title_en, content = excluded.content, withdrawn = false
                """,
                UUID.randomUUID(),
                parsed.id(),
                parsed.title().spanish(),
                parsed.title().english(),
                source.getBytes(StandardCharsets.UTF_8));
        return new Loaded(new QuestionnaireSummary(parsed.id(), parsed.title().translated(), false), replaces);
    }

    void withdraw(String scheme) {
        change(
                AssessmentAuditEvents.QUESTIONNAIRE_WITHDRAWN,
                "UPDATE assessment_questionnaire SET withdrawn = true WHERE scheme = ?",
                scheme);
    }

    @Override
    public QuestionnaireSummary find(Target target) {
        requireReader();
        return all().stream()
                .filter(it -> it.id().equals(target.text("scheme")))
                .findFirst()
                .orElseThrow(() -> new NotFound(NOT_FOUND));
    }

    @Override
    public String page(QuestionnaireSummary questionnaire) {
        return PAGE;
    }

    @Override
    public String title(QuestionnaireSummary questionnaire) {
        return questionnaire.title();
    }

    private List<QuestionnaireSummary> loaded() {
        return jdbc.sql(
                        "SELECT scheme, title, title_en FROM assessment_questionnaire WHERE NOT withdrawn ORDER BY title, scheme")
                .query((row, n) -> new QuestionnaireSummary(
                        row.getString(1),
                        new Questionnaire.Text(row.getString(2), row.getString(3)).translated(),
                        false))
                .list();
    }

    private void change(String event, String sql, Object... values) {
        Map<String, @Nullable Object> fields = jdbc.sql(sql + " RETURNING " + QuestionnaireRecords.FIELDS)
                .params(values)
                .query()
                .singleRow();
        auditLog.record(new AuditEntry(AuditStream.SYSTEM, event, fields, null, Map.of()));
    }

    private static String shipped(String name) {
        return read(new ClassPathResource("questionnaires/" + name + ".yaml"));
    }

    private static String read(InputStreamSource file) {
        int limit = MAX_KILOBYTES * 1024;
        try (InputStream in = file.getInputStream()) {
            byte[] content = in.readNBytes(limit + 1);
            if (content.length > limit) {
                throw new TooLarge("problem.questionnaire-too-large", MAX_KILOBYTES);
            }
            return TextEncoding.reader(
                            new ByteArrayInputStream(content), TextEncoding.of(new ByteArrayResource(content)))
                    .readAllAsString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
