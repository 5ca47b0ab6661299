package org.hito.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.record.AuditedColumns;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.Test;

/**
 * Checks that every column of the tables that store records is either compared with the audit log, or listed both here
 * and in {@code auditing.md} as an exception. {@link RecordTamperingIT} tests the comparison itself.
 */
public class ComparedColumnsTest {

    /** The SQL condition that table {@code t} is checked column by column. */
    private static final String OF_RECORDS = """
            t.relname IN ('person', 'access_token')
              OR EXISTS (SELECT 1 FROM pg_attribute s WHERE s.attrelid = t.oid AND s.attname = 'row_since')
            """;

    private static final Pattern SET = Pattern.compile("(?:^|, )(\\w+) =");

    /** Columns that are also compared, but for which the demo data lack some or all of the values that a test could change. */
    private static final String WITHOUT_TRIAL = """
            access_token | person name scope expires_at topics areas
            assessment_questionnaire | scheme title title_en content withdrawn
            business_answer | need project encounter
            business_network | name purpose founded_on person
            business_network_event | network kind day words amount evidence person
            business_network_member | network organisation since until grounds
            business_network_presence | event organisation
            business_network_rules | words day
            community_logo | content
            contribution_movement | action additional transfer_receipt
            council_tenure | term_ends
            project_spending | action
            community_setting | value
            operation_action | year axis name deliverable owner starts_on ends_on waits waits_for money indicator
            operation_action | baseline progress status note dropped_on
            operation_agreement | text person
            operation_signature | version organisation signer signed_on on_paper person
            operation_representation | topic forum outcome person
            business_market_step | organisation person
            encounter_deal | channel
            annulment | title grounds replaced_by person at
            contribution | pledged_on first_due application decision_due
            contribution_change | contribution kind day written_off fields amount_before due_before terms_before grounds person at
            contribution_change | purpose_before signed_before until_before
            contribution_movement | contribution kind told_by
            finance_statement | initiatives chosen figures reported
            finance_statement_file | statement format content
            inbox_group | key name members deleted
            inbox_waiver | element step grounds at
            request_paper | item content at
            engine_migration | process source version at
            council_agreed_task | minutes body point ordinal text person name asked due agreed_at status told settled_by settled_at
            council_ballot | withdrawn_at chosen steps
            creation_remark | steps
            council_body | former_names retired_on
            council_chair | seat round until
            council_round | withdrawn_options
            council_round_seat | first_holder vacated
            council_condition | lapsed_at
            council_item | secret type subject
            council_minutes | body
            council_minutes_signature | provider
            council_opinion_request | project
            council_question | item asked_by asked_at text answered_by answered_at answer
            council_objection | round seat person grounds at late
            council_conflict | substitute grounds recused_at
            council_recusal_claim | round seat claimed_by grounds claimed_at upheld ruled_by reasons ruled_at
            council_round | item secret_votes secret_steps
            council_seat | body retired_on
            council_session | body
            council_shared_decision | initiatives
            creation_arrival | brought_by
            project | earlier_gate earlier_decided_on earlier_decided_by earlier_minutes
            operation_year | approved_by
            creation_arrival_milestone | day decided_by
            enrolment | organisation primary_initiative decided_by decided_at
            initiative | status_before_hold exclusion
            initiative_launch_plan | planned
            initiative_milestone | brought_in
            modelling_deployment | release
            modelling_file | content
            modelling_release | number description status hash revision base item activated_at
            operation_founding | thing
            operation_paper | year
            person | email service
            project_assessment | gate
            project_sheet | project item request
            project_spending | project contribution
            results_baseline_change | indicator item
            results_extract | nits cancelled lapsed digest active_statuses
            results_measurement | indicator
            results_starting_point | indicator
            service_charge_change | delivery kind amount_before pay_by_before promised_for grounds person
            """;

    /** Tables, their columns, and the words with which the manual lists the exception. */
    private static final String LEFT_OUT = """
            actor | organisation name_key kind chain_link size anchor municipality contact why_key joined | an initiative's description of an actor
            actor_commitment | position | positions, versions, search texts and times of recording
            business_anchor business_pull | * | anchor firms
            business_answer | ask_on at | when firms and directors are asked
            business_commitment_ask business_commitment_asked | * | when firms and directors are asked
            business_commitment_result | commitment person at number | who recorded, convened or decided something
            business_market_step | help_kind help_id at | the help that an export step cites
            business_need | form person at | which form, task or rules a record came from
            business_need_dismissal | * | rows of a phase form whose need was annulled or corrected
            business_network business_network_event | at | positions, versions, search texts and times of recording
            business_network_rules | meeting | the meeting that changed a network's rules
            business_outcome | person at | who recorded, convened or decided something
            business_question | * | open questions to firms
            cluster_service | registered_at | positions, versions, search texts and times of recording
            community_setting | changed_by changed_at | who recorded, convened or decided something
            contribution_change | number | positions, versions, search texts and times of recording
            contribution | told_by | which form, task or rules a record came from
            council_agenda_paper council_agenda_proposal council_named_agenda council_usual_agenda | * | agendas of unfinished sessions
            council_body | demo created_at | positions, versions, search texts and times of recording
            council_condition_motion council_review | * | motions about conditions
            council_draft council_draft_comment council_draft_point council_draft_sharing council_draft_wording | * | draft minutes
            council_item | search_title search_text hearing | whether a session has heard a matter
            council_minutes | session corrects round | the links from minutes to their session, vote and corrected minutes
            council_minutes_point council_minutes_series | * | the approval of minutes that waits for a session, and the counter of their numbers
            council_opinion | ordinal | positions, versions, search texts and times of recording
            council_opinion_request | phase | the phase of a consultation
            council_phoned_vote | * | the notes of votes by phone
            council_objection | hand | objections made while a vote was open
            council_round_seat | ordinal | positions, versions, search texts and times of recording
            council_rule | made_by made_at | who recorded, convened or decided something
            council_seat | ordinal | positions, versions, search texts and times of recording
            council_session | secretary_left | a session's notice, convener, length and departed secretary
            council_session | notice convened_by minutes revision | a session's notice, convener, length and departed secretary
            council_session_apology council_session_guest council_session_remark | * | guests, apologies and remarks
            council_session_hand | recorded_by at objection objected_at option | who recorded a hand, its option and objections to it
            council_session_point | place last omitted presenter minutes | a point's position, presenter and length
            council_session_seat | ordinal stays | arrivals and departures during a session
            creation_arrival | phase brought_at item confirmation | the imported answers and earlier minutes
            creation_arrival_milestone | minutes files | the imported answers and earlier minutes
            creation_arrival_milestone initiative_milestone | undocumented | which of its milestones were not documented
            creation_arrival_import | * | the imported answers and earlier minutes
            finance_comparison finance_entry_origin | * | voucher numbers, and what an accounting import remembers
            import_batch | * | the list of the records that an import stored
            creation_registration | deployment form_version | which form, task or rules a record came from
            creation_justification | * | which form, task or rules a record came from
            creation_reopening creation_rework | * | reopened milestones
            encounter | times_asked person at | who recorded, convened or decided something
            encounter_change encounter_meeting encounter_opinion | * | changes to an event, and its guests' wishes and ratings
            encounter_contact | person at | who recorded, convened or decided something
            encounter_deal | question person at | who recorded, convened or decided something
            encounter_guest | answered_at who wish came marked_at unannounced | who attended an event
            enrolment | decision_table proposed | which form, task or rules a record came from
            inbox_entry | task process element form deployment form_version business_key grounds part_of | which form, task or rules a record came from
            inbox_entry | per_member row_ids | which form, task or rules a record came from
            inbox_waiver | business_key | which form, task or rules a record came from
            inbox_task | * | assignees and planned dates of tasks
            initiative | demo version search_text | positions, versions, search texts and times of recording
            initiative_direction | * | former directors
            inbox_comment | mentioned at | whom a comment mentions
            initiative_plan_change | day_before at | the previous date of a rescheduled milestone
            initiative_settled | * | what became of open matters at closing
            operation_action | position | positions, versions, search texts and times of recording
            operation_action_link | * | secret links
            operation_agreement operation_signature | at | positions, versions, search texts and times of recording
            operation_signature | evidence | which files belong to a signature
            operation_appointment | recorded_at | positions, versions, search texts and times of recording
            operation_backing | * | policies and programmes that back an initiative
            operation_founding | opened_at | positions, versions, search texts and times of recording
            operation_paper | at | positions, versions, search texts and times of recording
            operation_representation | mandate general_interest position meetings result evidence at | the mandate, position, meetings, result
            operation_year | begun_at | positions, versions, search texts and times of recording
            organisation | name_key former_names named_by supplied registered_at | former names
            organisation_identity | * | the primary initiative of a firm
            person_access | has_password elsewhere | connected external accounts
            project | version | positions, versions, search texts and times of recording
            project_group | * | working groups and their members
            project_sheet | gate at | the gate at which a sheet was frozen
            project_stop | * | money stopped by a condition
            publication_version | prepared_at decided_by | who recorded, convened or decided something
            results_design | own cluster at | the content of an evaluation design
            results_firm_value | * | values of single firms
            results_late_measurement | * | overdue measurements
            results_measurement | series recorded_at corrects | which series a measurement belongs to and which one it corrects
            results_series | begun_at | positions, versions, search texts and times of recording
            service_charge_change | at number | positions, versions, search texts and times of recording
            service_override | * | requests for a second free service
            person | password_hash password_trusted_from | passwords
            person | demo created_at version | positions, versions, search texts and times of recording
            access_token | hash created_at last_used_at warned | the secret, last use and expiry reminder of an API token
            """;

    /** Tables without earlier versions, with the words with which the manual lists them. A name can end with a wildcard. */
    private static final String OTHER_TABLES = """
            actor_contact* | contacts
            actor_consent_link calendar_address password_link sign_in_link | secret links
            actor_import* spreadsheet_* | uploaded lists of organisations
            import_item | the list of the records that an import stored
            council_session_projection | what a projector shows
            council_sealed_vote | secret ballots while their vote is open
            inbox_draft inbox_start_draft inbox_step_draft creation_word_* | drafts of forms
            inbox_audience inbox_former_audience | assignees and planned dates of tasks
            inbox_notice* inbox_saved_filter notification_* | notifications and personal preferences
            integration_* | webhooks
            invitation | invitations
            newcomer | people who wait to be let in
            passkey | passkeys
            person_account* | connected external accounts
            publication_neighbour | links to other communities
            spring_session* sign_in_tries | browser sessions and sign-in attempts
            demo_part idempotency_key inbox_completion | queues, caches and counters
            contribution_due council_vote_asked results_next_measurement service_charge_due | queues, caches and counters
            keeping_gone portfolio_clue* program_version upgrade_step | queues, caches and counters
            document_text search_* | queues, caches and counters
            engine_external_attempt engine_incident modelling_bulk_* | incidents, attempts of workers and bulk migration runs
            organisation_alike organisation_uncompared | suggested duplicates of organisations
            upkeep_alarms_put_away | notifications and personal preferences
            """;

    @Test
    void theManualNamesEachException() throws IOException {
        String manual = Files.readString(Path.of("src/docs/using/auditing.md"));
        String exceptions = manual.substring(manual.indexOf("| not compared |"));

        assertThat(Stream.concat(lines(LEFT_OUT), lines(OTHER_TABLES)).map(it -> it[it.length - 1]))
                .isNotEmpty()
                .filteredOn(it -> !exceptions.contains(it))
                .as("exceptions that auditing.md does not name")
                .isEmpty();
    }

    /** The audit log, the process history and the list of early roles have checks of their own. */
    @Test
    void eachOtherTableIsAListedException() throws SQLException {
        String listed = lines(OTHER_TABLES)
                .map(it -> it[0].replace(" ", "|").replace("*", ".*"))
                .collect(Collectors.joining("|"));

        assertThat(query("""
                        SELECT t.relname FROM pg_class t
                        WHERE t.relnamespace = 'public'::regnamespace AND t.relkind = 'r'
                          AND t.relname !~ '^(act_|audit_|engine_kept_|flyway|past_|person_role_untold)' AND NOT (%s)
                        """.formatted(OF_RECORDS)))
                .isNotEmpty()
                .filteredOn(it -> !it.matches(listed))
                .isEmpty();
    }

    @Test
    void eachColumnOfARecordIsComparedOrLeftOutForAReason() throws SQLException {
        Set<String> known = new TreeSet<>(AuditedColumns.all());
        lines(RecordTamperingIT.COMPARED)
                .forEach(it -> add(known, it[0].replace("values of ", ""), List.of(it[2].split(" "))));
        lines(RecordTamperingIT.FILLED)
                .forEach(it -> add(
                        known,
                        it[0],
                        SET.matcher(it[1]).results().map(set -> set.group(1)).toList()));
        lines(WITHOUT_TRIAL).forEach(it -> add(known, it[0], List.of(it[1].split(" "))));
        Set<String> compared = Set.copyOf(known);
        Set<String> left = new TreeSet<>();
        lines(LEFT_OUT)
                .forEach(it ->
                        Arrays.stream(it[0].split(" ")).forEach(table -> add(left, table, List.of(it[1].split(" ")))));

        List<String> columns = columns();

        assertThat(columns).hasSizeGreaterThan(400);
        assertThat(columns)
                .as("columns that are neither compared nor left out")
                .isNotEmpty()
                .allMatch(it -> compared.contains(it) || left.contains(it) || left.contains(whole(it)));
        assertThat(left).as("columns that are compared by now").doesNotContainAnyElementsOf(compared);
        Set<String> there = Stream.concat(columns.stream(), columns.stream().map(ComparedColumnsTest::whole))
                .collect(Collectors.toSet());
        assertThat(left).as("columns that are gone").isNotEmpty().allMatch(there::contains);
    }

    /** The tables of which no column is compared. */
    public static List<String> tablesLeftOut() {
        return lines(LEFT_OUT)
                .filter(it -> it[1].equals("*"))
                .flatMap(it -> Arrays.stream(it[0].split(" ")))
                .toList();
    }

    private static void add(Set<String> known, String table, List<String> columns) {
        columns.forEach(it -> known.add(table + "." + it));
    }

    private static String whole(String column) {
        return column.replaceFirst("\\..*", ".*");
    }

    private static Stream<String[]> lines(String text) {
        return text.lines().map(it -> it.strip().split(" *\\| *"));
    }

    /** The columns of the tables of records, without those that identify a row. */
    private static List<String> columns() throws SQLException {
        return query("""
                SELECT t.relname || '.' || a.attname FROM pg_class t JOIN pg_attribute a ON a.attrelid = t.oid
                WHERE t.relnamespace = 'public'::regnamespace AND t.relkind = 'r' AND a.attnum > 0
                  AND NOT a.attisdropped AND a.attname NOT IN ('id', 'initiative', 'row_since') AND (%s)
                  AND NOT EXISTS (
                    SELECT 1 FROM pg_index i WHERE i.indrelid = t.oid AND i.indisprimary AND a.attnum = ANY (i.indkey))
                """.formatted(OF_RECORDS));
    }

    private static List<String> query(String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection owner = TestPostgres.fresh().asOwner();
                ResultSet found = owner.createStatement().executeQuery(sql)) {
            while (found.next()) {
                values.add(found.getString(1));
            }
        }
        return values;
    }
}
