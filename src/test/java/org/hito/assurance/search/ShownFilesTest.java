package org.hito.assurance.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.Difference;
import org.hito.audit.record.DisplayedRecordsCheck;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/** Checks that a page warns about a tampered file that it lists, and about no other. */
@HitoTest
class ShownFilesTest {

    private static final String ID = "00000000-0000-4000-8000-00000f11e5aa";

    /** Each statement uses the file {@code :file}, the initiative {@code :initiative} and the person {@code :person}. */
    private static final List<String> LISTED = List.of(
            """
            INSERT INTO operation_representation VALUES (:id, 1, :initiative, 'a', 'b', 'c', 'd', 'e', '[]', 'PARTLY', NULL, ARRAY[:file], :person, past_change())
            """,
            "INSERT INTO operation_agreement VALUES (:initiative, 1, 'Cooperamos', :person, past_change())",
            "INSERT INTO organisation (id, name, name_key) VALUES (:id, 'Firmante', 'firmante')",
            """
            INSERT INTO operation_signature VALUES (:id, :initiative, 1, :id, 'Ana', '2026-01-02', true, ARRAY[:file], :person, past_change())
            """,
            "INSERT INTO creation_arrival VALUES (:initiative, NULL, :person, past_change(), NULL, 'ASKED')",
            "INSERT INTO creation_arrival_milestone VALUES (:initiative, 'STRATEGY', '2026-01-02', 'Consejo', NULL, ARRAY[:file])",
            """
            INSERT INTO operation_communication VALUES (:id, :initiative, 'FIRMS', '{}', 'a', '2026-01-02', 1, ARRAY[:file], :person, past_change())
            """,
            """
            INSERT INTO contribution (id, initiative, organisation, source, amount, currency, signed, purpose, told_by, promised_at)
              VALUES (:id, :initiative, :id, 'PRIVATE', 9, 'COP', true, 'a', 'record-contribution', past_change())
            """,
            """
            INSERT INTO contribution_movement (id, contribution, kind, day, amount, concept, evidence, told_by, recorded_at)
              VALUES (:id, :id, 'SPENT', '2026-01-02', 1, 'a', ARRAY[:file], 'spend-contribution', past_change())
            """,
            """
            INSERT INTO inbox_task (id, process, process_definition, process_instance, business_key, element, form, created, due_order, state)
              VALUES ('shown-files', 'phase-strategy', '', '', :id, 'UserTask_MapCluster', 'map-cluster', past_change(), past_change(), 'OPEN')
            """,
            """
            INSERT INTO inbox_entry (id, task, process, element, form, deployment, form_version, business_key, initiative, data, author, at)
              VALUES (:id, 'shown-files', 'phase-strategy', 'UserTask_MapCluster', 'map-cluster', '', 1, :id, :initiative,
                '{"map":["' || :file || '"]}', :person, past_change())
            """,
            """
            INSERT INTO creation_dossier (id, initiative, phase, round, item, content, sha256, at)
            VALUES (:id, :initiative, 'STRATEGY', 9, :id, '{"map":["' || :file || '"]}', '', past_change())
            """);

    @Autowired
    DisplayedRecordsCheck displayedRecordsCheck;

    @Autowired
    CreationFixture fixture;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    TransactionTemplate transaction;

    @Test
    void pageWarnsOnlyAboutTamperedFilesThatItLists() {
        Stage stage = fixture.registered();
        String file = fixture.upload(stage);
        String initiative = "/initiatives/" + stage.initiative();
        long uploaded = jdbc.sql("SELECT max(seq) FROM audit_entry WHERE stream = ? AND event = 'document.uploaded'")
                .param("initiative:" + stage.initiative())
                .query(Long.class)
                .single();
        transaction.executeWithoutResult(status -> {
            LISTED.forEach(it -> jdbc.sql(it.replace(":id", "'" + ID + "'"))
                    .param("initiative", stage.initiative())
                    .param("person", stage.director())
                    .param("file", file)
                    .update());
            for (String page : List.of(
                    "/representations/" + ID,
                    "/representations/" + ID + "/change",
                    "/contributions/" + ID,
                    initiative + "/agreement",
                    initiative + "/arrival",
                    initiative + "/communications",
                    initiative + "/dossier",
                    initiative + "/dossier/print",
                    initiative + "/dossier/map-cluster/correction",
                    initiative + "/map",
                    initiative + "/diagram/phase-strategy/steps/UserTask_MapCluster",
                    "/projects/" + ID + "/diagram/project-life/steps/UserTask_MapCluster",
                    initiative + "/history/" + uploaded,
                    "/audit/streams/initiative:" + stage.initiative() + "/" + uploaded,
                    "/tasks/shown-files")) {
                assertThat(tells(page, stage.initiative(), file)).as(page).isTrue();
                assertThat(tells(page, stage.initiative(), UUID.randomUUID().toString()))
                        .as(page)
                        .isFalse();
            }
            status.setRollbackOnly();
        });
        for (String other : List.of(
                "/conditions/" + ID,
                "/charges/" + ID,
                "/indicators/" + ID,
                "/networks/" + ID,
                "/projects/" + ID + "/sheets/1",
                initiative + "/history/verification",
                initiative)) {
            assertThat(tells(other, stage.initiative(), file)).as(other).isFalse();
        }
    }

    private boolean tells(String page, UUID initiative, String file) {
        Difference changed = new Difference(
                "file", Map.of("document", file), "evidence", "a", "b", "initiative:" + initiative, 1, "/");
        return displayedRecordsCheck.shownOn(page).test(changed);
    }
}
