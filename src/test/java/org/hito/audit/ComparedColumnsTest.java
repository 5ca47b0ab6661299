package org.hito.audit;

import static org.assertj.core.api.Assertions.assertThat;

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
 * Whoever adds a column to a table of records compares it with the trail, in {@link SpoiledRecordsIT}, or says here why not; what is left out
 * of all that people read stands in {@code auditing.md} as well.
 */
public class ComparedColumnsTest {

    private static final Pattern SET = Pattern.compile("(?:^|, )(\\w+) =");

    /** Compared, too; the demonstration has none of them, or not all, that could be changed for a trial. */
    private static final String WITHOUT_TRIAL =
            """
            assessment_questionnaire | scheme title title_en content withdrawn
            business_answer | need project encounter
            business_network | name purpose founded_on person
            business_network_event | network kind day words amount evidence person
            business_network_member | network organisation since until grounds
            business_network_presence | event organisation
            business_network_rules | words day
            community_logo | content
            community_setting | value
            operation_action | year axis name deliverable owner starts_on ends_on waits waits_for money indicator
            operation_action | baseline progress status note
            operation_agreement | text person
            operation_signature | version organisation signer signed_on on_paper person
            operation_representation | topic forum outcome person
            business_market_step | organisation person
            encounter_deal | channel
            contribution_movement | contribution kind told_by
            inbox_group | key name members deleted
            inbox_waiver | element step grounds at
            engine_migration | process source version at
            council_agreed_task | minutes body point ordinal text person name asked due agreed_at status told settled_by settled_at
            council_ballot | withdrawn_at chosen
            council_body | former_names retired_on
            council_chair | seat round until
            council_round | withdrawn_options
            council_round_seat | first_holder vacated
            council_condition | lapsed_at
            council_item | secret
            council_minutes | body
            council_minutes_signature | provider
            council_opinion_request | project
            council_question | item asked_by asked_at text answered_by answered_at answer
            council_recusal_claim | round seat claimed_by grounds claimed_at upheld ruled_by reasons ruled_at
            council_round | item secret_votes
            council_seat | body retired_on
            council_session | body
            creation_arrival | brought_by
            creation_arrival_milestone | day decided_by
            enrolment | organisation primary_initiative decided_by decided_at
            initiative | status_before_hold
            initiative_milestone | brought_in
            modelling_deployment | release
            modelling_file | content
            modelling_release | number description status hash revision base item activated_at
            operation_founding | thing
            operation_paper | year
            project_assessment | gate
            project_sheet | project item request
            project_spending | project contribution
            results_baseline_change | indicator item
            results_extract | nits cancelled digest
            results_measurement | indicator
            results_starting_point | indicator
            service_charge_change | delivery kind amount_before pay_by_before promised_for grounds person
            """;

    /** Each with the reason why the history alone tells of it, or nothing does. */
    private static final String LEFT_OUT =
            """
            actor | organisation name_key kind chain_link size anchor municipality contact why_key joined | what an initiative knows of it
            actor_commitment | position | order
            business_anchor business_pull | * | business of firms with one another
            business_answer | ask_on at | when the firm is asked what it brought
            business_commitment_ask business_commitment_asked | * | when a director was asked
            business_commitment_result | commitment person at number | who wrote it down, which its entry tells
            business_market_step | help_kind help_id at | what helped is told by its name
            business_need | form person at | how a need came in
            business_network business_network_event | at | order
            business_network_rules | meeting | the meeting that changed them, whose entry comes before theirs
            business_outcome | person at | who wrote it down, which its entry tells
            business_question | * | what is still asked
            cluster_service | registered_at | order
            community_setting | changed_by changed_at | who changed it, which its entry tells
            contribution | told_by | which form tells of it
            council_agenda_paper council_agenda_proposal council_named_agenda council_usual_agenda | * | agendas and their papers
            council_body | demo created_at | order
            council_condition_motion council_review | * | what waits for a body
            council_draft council_draft_comment council_draft_point council_draft_sharing council_draft_wording | * | drafts of minutes
            council_item | search_title search_text hearing | what is searched, and whether a session has heard it
            council_minutes | session corrects round | what minutes are about, which their words say
            council_minutes_point council_minutes_series | * | what waits for a body
            council_opinion | ordinal | order
            council_opinion_request | phase | that of its initiative then
            council_phoned_vote | * | votes by phone beside their ballots
            council_round_seat | ordinal | order
            council_rule | made_by made_at | who made it, which its entry tells
            council_seat | ordinal | order
            council_session | secretary_left | who may open it, which follows from the entries about the team and the account
            council_session | notice convened_by minutes revision | how a session was convened, and for how long
            council_session_apology council_session_guest council_session_remark | * | guests, apologies and remarks
            council_session_hand | recorded_by at objection objected_at option | who wrote a hand down; the ballot is compared
            council_session_point | place last presenter minutes | agendas
            council_session_seat | ordinal stays | order, and who sat there in between
            creation_arrival | phase brought_at item confirmation | answers that came from elsewhere
            creation_arrival_milestone | minutes files | answers that came from elsewhere
            creation_registration | deployment form_version | which form was filled in, which its entry tells
            creation_reopening creation_rework | * | milestones that were reopened
            encounter | times_asked person at | who convened it, which its entry tells
            encounter_change encounter_meeting encounter_opinion | * | what was changed, who should meet whom, and whether firms were content
            encounter_contact | person at | who wrote it down, which its entry tells
            encounter_deal | question person at | who told it, which its entry tells
            encounter_guest | answered_at who wish came marked_at unannounced | who comes for a firm, and who was seen at the door
            enrolment | decision_table proposed | by which rules it was judged
            inbox_entry | task process element form deployment form_version business_key grounds part_of | which step was answered
            inbox_task | * | who has a step, and for when it is planned
            initiative | demo version search_text | what is searched
            initiative_direction | * | who directed before
            inbox_comment | mentioned at | who was notified, and the order
            initiative_plan_change | day_before at | the day that the change before it or the first plan told
            initiative_settled | * | what became of open matters at the end
            operation_action | position | order
            operation_action_link | * | secret links of the owners of actions
            operation_agreement operation_signature | at | order
            operation_signature | evidence | which files belong to it; the files are compared
            operation_appointment | recorded_at | order
            operation_backing | * | what backs an initiative
            operation_founding | opened_at | since when something could be founded
            operation_paper | at | the day that a plan or report was given
            operation_representation | mandate general_interest position meetings result evidence at | logged as form answers
            operation_year | begun_at | order
            organisation | name_key former_names named_by registered_at | how it is found, and how it was called before
            organisation_identity | * | with which of two initiatives a firm identifies
            person_access | has_password elsewhere | by what people sign in
            project | version | order
            project_group | * | working groups
            project_sheet | gate at | where the project stood as it was asked about
            project_stop | * | money that a condition stopped
            publication_version | prepared_at decided_by | who decided on a page, which its entry tells
            results_design | own cluster at | what was designed, which the answer of its step tells
            results_firm_value | * | values of single firms
            results_late_measurement | * | what is still missing
            results_measurement | series recorded_at corrects | order
            results_series | begun_at | order
            service_charge_change | at number | order
            service_override | * | exceptions for free services
            """;

    @Test
    void each_column_of_a_record_is_compared_or_left_out_for_a_reason() throws SQLException {
        Set<String> known = new TreeSet<>(AuditedColumns.all());
        lines(SpoiledRecordsIT.COMPARED)
                .forEach(it -> add(known, it[0].replace("values of ", ""), List.of(it[2].split(" "))));
        lines(SpoiledRecordsIT.FILLED)
                .forEach(it -> add(
                        known,
                        it[0],
                        SET.matcher(it[1]).results().map(set -> set.group(1)).toList()));
        lines(WITHOUT_TRIAL).forEach(it -> add(known, it[0], List.of(it[1].split(" "))));
        Set<String> compared = Set.copyOf(known);
        Set<String> left = new TreeSet<>();
        lines(LEFT_OUT).forEach(it -> Arrays.stream(it[0].split(" "))
                .forEach(table -> add(left, table, List.of(it[1].split(" ")))));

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

    /** Of tables that can be read as they stood, without what a row is found by. */
    private static List<String> columns() throws SQLException {
        List<String> columns = new ArrayList<>();
        try (Connection owner = TestPostgres.fresh().asOwner();
                ResultSet found = owner.createStatement()
                        .executeQuery(
                                """
                                SELECT t.relname || '.' || a.attname FROM pg_class t JOIN pg_attribute a ON a.attrelid = t.oid
                                WHERE t.relnamespace = 'public'::regnamespace AND t.relkind = 'r' AND a.attnum > 0 AND NOT a.attisdropped
                                  AND a.attname NOT IN ('id', 'initiative', 'row_since')
                                  AND EXISTS (SELECT 1 FROM pg_attribute s WHERE s.attrelid = t.oid AND s.attname = 'row_since')
                                  AND NOT EXISTS (SELECT 1 FROM pg_index i WHERE i.indrelid = t.oid AND i.indisprimary AND a.attnum = ANY (i.indkey))
                                """)) {
            while (found.next()) {
                columns.add(found.getString(1));
            }
        }
        return columns;
    }
}
