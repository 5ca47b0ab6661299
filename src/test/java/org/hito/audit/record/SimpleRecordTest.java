package org.hito.audit.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.AutowiredAnnotationBeanPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Checks that the audited fields declared for a record type are enough to write its audit entries and to detect a table
 * row that differs from them.
 */
@HitoTest
class SimpleRecordTest {

    private static final String EVENT = "test.announced";

    private record Notice(UUID id, UUID initiative, String text, LocalDate day, int reach, List<String> files) {}

    /** Borrows an existing table. Nothing is committed. */
    private static final RecordType<Notice> NOTICE = RecordType.simple(
                    "notice", "operation_communication", Notice::initiative)
            .page("/notices/{id}")
            .events(EVENT)
            .identifiedBy("notice", Notice::id)
            .audited("text", "told", Notice::text)
            .audited("day", "on_day", Notice::day)
            .audited("reach", "reach", Notice::reach)
            .auditedFiles("documents", "material", Notice::files);

    @Autowired
    ApplicationContext application;

    @Autowired
    CreationFixture fixture;

    @Autowired
    AuditLog auditLog;

    @Autowired
    AuditLog.EngineHistory engineHistory;

    @Autowired
    AuditedRows rows;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    TransactionTemplate transaction;

    @Test
    void aRowIsComparedWithItsLatestEntry() {
        Stage stage = fixture.registered();
        Notice stored = notice(UUID.randomUUID(), stage, 12);
        Notice missing = notice(UUID.randomUUID(), stage, 3);
        RecordCheck check = checkOf(NOTICE);

        fixture.as(
                stage.director(),
                () -> transaction.execute(status -> {
                    status.setRollbackOnly();
                    insert(stored, stage);
                    assertThat(differences(check, stage))
                            .as("a row without an entry")
                            .hasSize(4);

                    log(stored);
                    assertThat(differences(check, stage)).isEmpty();

                    log(notice(stored.id(), stage, 40));
                    assertThat(differences(check, stage))
                            .extracting(Difference::field, Difference::trail, Difference::table, Difference::path)
                            .containsExactly(tuple("reach", "40", "12", "/notices/" + stored.id()));
                    log(stored);

                    assertThat(differences(checkOf(NOTICE.audited("audience", "audience", Notice::text)), stage))
                            .as("a field that was added after the entry was written")
                            .isEmpty();

                    log(missing);
                    assertThat(differences(check, stage))
                            .as("an entry without a row")
                            .isNotEmpty()
                            .allMatch(it -> it.ids().containsValue(missing.id().toString()) && it.table() == null);
                    return stage;
                }));
    }

    private static Notice notice(UUID id, Stage stage, int reach) {
        return new Notice(id, stage.initiative(), "Feria", LocalDate.of(2026, 1, 2), reach, List.of("a", "b"));
    }

    private void insert(Notice it, Stage stage) {
        jdbc.sql("INSERT INTO operation_communication VALUES (?, ?, 'FIRMS', '{}', ?, ?, ?, ?, ?, past_change())")
                .params(it.id(), it.initiative(), it.text(), it.day(), it.reach())
                .param(it.files().toArray(String[]::new))
                .param(stage.director())
                .update();
    }

    private void log(Notice notice) {
        auditLog.record(NOTICE.entry(EVENT, notice));
        engineHistory.write();
    }

    private static List<Difference> differences(RecordCheck check, Stage stage) {
        return check.differences(it -> true).stream()
                .filter(it -> it.concerns(AuditStream.initiative(stage.initiative())))
                .toList();
    }

    /** The application's tamper check, for this record type alone. */
    private RecordCheck checkOf(RecordType<?> type) {
        DefaultListableBeanFactory beans = new DefaultListableBeanFactory(application.getAutowireCapableBeanFactory());
        AutowiredAnnotationBeanPostProcessor constructors = new AutowiredAnnotationBeanPostProcessor();
        constructors.setBeanFactory(beans);
        beans.addBeanPostProcessor(constructors);
        beans.registerSingleton(
                "declaredComparisons", new DeclaredComparisons(new RecordTypes(List.of(type)), rows, jdbc));
        return beans.createBean(RecordCheck.class);
    }
}
