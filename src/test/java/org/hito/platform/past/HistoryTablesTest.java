package org.hito.platform.past;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.Test;

/**
 * Checks that every migration that adds a table, column or view decides, through {@code keep_past}, whether as-of views can
 * read it.
 */
class HistoryTablesTest {

    /** Tables without history: secrets, drafts, mails, third-party files, and personal data, which may have to be erased. */
    private static final List<String> NOT_KEPT = List.of(
            "access_token",
            "actor_consent_link",
            "actor_contact",
            "actor_contact_value",
            "actor_import",
            "actor_import_contact",
            "actor_import_line",
            "actor_import_organisation",
            "audit_checkpoint",
            "audit_commit",
            "audit_copy",
            "audit_outbox",
            "audit_stream",
            "audit_value",
            "audit_word",
            "audit_word_until",
            "calendar_address",
            "contribution_due",
            "council_sealed_vote",
            "council_session_projection",
            "council_vote_asked",
            "demo_part",
            "document_text",
            "search_entry",
            "search_progress",
            "search_word",
            "engine_external_attempt",
            "engine_incident",
            "flyway_schema_history",
            "import_item",
            "inbox_audience",
            "idempotency_key",
            "creation_word_export",
            "creation_word_import",
            "inbox_draft",
            "inbox_former_audience",
            "inbox_notice",
            "inbox_notice_dismissed",
            "inbox_saved_filter",
            "inbox_start_draft",
            "inbox_step_draft",
            "integration_event",
            "integration_delivery",
            "integration_webhook",
            "invitation",
            "keeping_gone",
            "modelling_bulk_item",
            "modelling_bulk_run",
            "newcomer",
            "notification_choice",
            "notification_language",
            "notification_mail",
            "notification_notice",
            "notification_outbox",
            "notification_pause",
            "organisation_alike",
            "organisation_uncompared",
            "past_begin",
            "passkey",
            "password_link",
            "sign_in_link",
            "person",
            "person_account",
            "person_account_role",
            "person_role_untold",
            "portfolio_clue",
            "portfolio_clue_looked",
            "program_version",
            "publication_neighbour",
            "results_next_measurement",
            "service_charge_due",
            "spreadsheet_layout",
            "spreadsheet_upload",
            "spreadsheet_upload_file",
            "sign_in_tries",
            "spring_session",
            "spring_session_attributes",
            "upgrade_step",
            "upkeep_alarms_put_away");

    @Test
    void everyNonExemptTableHasAHistoryTableWithTheSameColumns() throws SQLException {
        assertThat(named("""
                        SELECT table_name FROM information_schema.tables o
                        WHERE table_schema = 'public' AND table_name NOT LIKE 'act\\_%' AND table_name NOT IN (
                          SELECT table_name FROM information_schema.tables WHERE table_schema = 'hito_past')
                        """)).as("tables and views without a past").containsExactlyInAnyOrderElementsOf(NOT_KEPT);
        assertThat(named("""
                        SELECT t.relname || '.' || now.attname FROM pg_attribute now JOIN pg_class t ON t.oid = now.attrelid
                          JOIN pg_class p ON p.relname = t.relname AND p.relnamespace = 'hito_past'::regnamespace
                        WHERE t.relnamespace = 'public'::regnamespace AND now.attnum > 0 AND NOT now.attisdropped
                          AND NOT EXISTS (SELECT 1 FROM pg_attribute past WHERE past.attrelid = p.oid AND past.attname = now.attname
                            AND past.atttypid = now.atttypid AND past.atttypmod = now.atttypmod)
                        """))
                .as("columns that came later, or are of another type: call keep_past or keep_past_views again")
                .isEmpty();
    }

    /** With a condition inside the union, looking up one organisation would read them all. */
    @Test
    void joinOfHistoryTablesUsesIndexes() throws SQLException {
        List<String> plan = named(
                """
                EXPLAIN SELECT o.name FROM hito_past.contribution c JOIN hito_past.organisation o ON o.id = c.organisation
                WHERE c.initiative = '00000000-0000-0000-0000-000000000000'
                """,
                "hito.at = '2026-06-01'",
                "enable_seqscan = off",
                "enable_hashjoin = off",
                "enable_mergejoin = off",
                "enable_material = off");

        assertThat(plan)
                .anyMatch(it -> it.matches(".*Index Cond: .*= .*\\.(organisation|id)\\).*"))
                .noneMatch(it -> it.contains("Seq Scan"));
    }

    private static List<String> named(String query, String... settings) throws SQLException {
        List<String> names = new ArrayList<>();
        try (Connection owner = TestPostgres.fresh().asOwner();
                Statement statement = owner.createStatement()) {
            for (String setting : settings) {
                statement.execute("SET " + setting);
            }
            try (ResultSet found = statement.executeQuery(query)) {
                while (found.next()) {
                    names.add(found.getString(1));
                }
            }
        }
        return names;
    }
}
