package org.hito.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.hito.audit.RecordTampering.Compared;
import org.hito.audit.record.DisplayedRecordsCheck;
import org.hito.history.DifferenceFormatter;
import org.hito.platform.past.AsOfReader;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Checks that any change to one row of a ballot, decision, ledger, seat, minutes, condition or file is reported. Each change
 * is undone before the next.
 */
@DemoTest
@AtDepth(Depth.CI)
class RecordTamperingIT {

    private static final int SHARED = 5;

    /** Each line lists a table, the record kinds that cover it, the compared columns, and a row condition. */
    static final String COMPARED = """
            council_ballot | ballot | vote grounds conditions person cast_at changed_at way | vote IS NOT NULL AND chosen = '[]'
            council_round | resolution question roll | status closed_at ended_by outcome text rule number opened_at in_session second_call rule_version
            council_round | resolution question roll | grounds deadline | (put_off_to IS NULL OR status <> 'HELD') AND NOT in_session
            council_item | question | title papers submitter submitted_at kind phase body only_in_session submission | papers NOT LIKE '%/sessions/%' AND EXISTS (SELECT 1 FROM council_round r WHERE r.item = t.id)
            council_round_seat | roll recusal | sector institution position holder interested recusal
            council_round_seat | roll recusal | recused_at grounds | recusal = 'DECLARED' AND recused_at > (SELECT opened_at FROM council_round r WHERE r.id = t.round)
            council_condition | condition | text round status due shown evidence settled_by shown_by shown_at settled_at | status = 'MET'
            council_condition | condition | text round item status due set_at owner extensions
            council_body | body | name kind
            council_seat | seat | institution sector position firm
            council_tenure | seat | seat holder since until post
            council_substitute | seat | seat person since until
            council_rule | rule | rule version holds_from
            council_opinion | opinion consultation | opinion grounds institution post given_at person | opinion IS NOT NULL
            council_opinion_request | consultation | title text body papers deadline asked_at
            council_opinion_request | consultation | grounds ended_by closed_at closed_by | ended_by = 'DIRECTOR'
            council_minutes | minutes | number text digest status about drafted_at approved_at
            council_minutes | minutes | checkpoint | status = 'SIGNED'
            council_minutes_signature | minutes | statement person signed_at method
            council_minutes_file | minutes | content
            council_draft_wording | minutes | recommendations
            council_session | session | mode place planned status secretary second_call
            council_session | session | type agenda_approved | agenda_approved
            council_session_seat | session | holder position substitute
            values of council_session_point | session | round present needed
            values of council_session_point | session | item status | session IN (SELECT s.id FROM council_session s WHERE s.status = 'CLOSED')
            values of council_session_hand | session | vote seat | seat IN (SELECT b.seat FROM council_ballot b JOIN council_session_point p ON p.round = b.round WHERE p.session = t.session AND p.number = t.number AND b.way = 'HAND')
            operation_paper | year-paper | content sha256 number item | item IS NOT NULL
            operation_paper | year-paper | content sha256 number request | request IS NOT NULL
            values of project | project | recycled held_until ended_at | EXISTS (SELECT 1 FROM project_decision d WHERE d.project = t.id)
            values of actor_commitment | commitment | actor signatory until
            values of contribution | contribution | withdrawn_at | withdrawn_at IS NOT NULL
            values of service_delivery | charge | free
            values of results_indicator | indicator | source level frequency area defined_at subject direction
            results_starting_point | starting-point | value on_day source
            values of results_baseline_change | indicator | targets asked_at
            values of council_session | session | convened_at
            values of council_session_seat | session | mode person arrived gone institution | session IN (SELECT s.id FROM council_session s WHERE s.status = 'CLOSED')
            values of council_opinion | consultation | institution post
            values of council_round | resolution | resumed_at
            values of council_item | question | parties supersedes project choice | EXISTS (SELECT 1 FROM council_round r WHERE r.item = t.id)
            values of council_minutes | minutes | chair secretary approved_by
            values of operation_communication | communication | means material
            values of operation_appointment | initiative | profile
            values of operation_year | operation-year | status outcome remarks | status <> 'PLANNING'
            values of results_baseline_change | indicator | baseline baseline_on baseline_source grounds status asked_by
            values of publication_version | publication | status digest
            values of enrolment | enrolment | status grounds
            values of enrolment | enrolment | chain_link reasons requested_by | NOT proposed
            values of service_delivery | charge | service override
            values of cluster_service | service | retired_at
            values of creation_dossier | dossier | sha256
            values of council_round | resolution | tally | status = 'CLOSED'
            values of council_round_seat | roll | attending
            values of person_access | account | enabled organisation
            values of resource_plan | needs | yearly_budget currency years told_at
            values of project_assessment | assessment | number
            values of operation_year | operation-year | first_quarter
            values of creation_registration | answer | corrections corrected_by corrected_at
            values of business_need | need | organisation
            values of results_series | indicator | baseline baseline_on baseline_source
            values of business_outcome | need | gained content
            values of creation_registration | answer | data | initiative NOT IN (SELECT a.initiative FROM creation_arrival a)
            values of operation_founding | initiative | done_at | thing = 'GROUPS' AND concat('initiative:', initiative) IN (SELECT e.stream FROM audit_entry e WHERE e.event = 'operation.groups-founded')
            operation_communication | communication | audience told on_day reach recorded_by recorded_at
            values of operation_year | operation-year | year goal approved_at closed_at | status <> 'PLANNING'
            operation_appointment | initiative | person since until
            council_session | session | started ended | status = 'CLOSED'
            creation_dossier | dossier | content round phase item at
            creation_revision | strategy-revision | number definition steps status item opened_at ended_at
            values of creation_revision_submission | revision-submission | item content at
            creation_remark | milestone | remark institution
            initiative | initiative | territory economic_activity activity_name body advisory_body
            creation_hold | initiative | since ended | ended IS NOT NULL
            inbox_entry | answer | data author at | data <> '{}' AND process LIKE 'phase-%'
            initiative | initiative | status phase launched_on name director | status <> 'CLOSED'
            initiative | initiative | reference registered_at closed_at stand_in stand_in_until held_until
            initiative_member | initiative | person role since
            initiative_milestone | milestone initiative | status phase
            initiative_milestone | milestone initiative | planned | initiative NOT IN (SELECT initiative FROM creation_arrival)
            initiative_plan_change | milestone | phase day_after
            initiative_milestone | milestone initiative | decided | status = 'APPROVED' AND NOT brought_in
            document | file | name size media_type sha256 content uploaded_by uploaded_at
            actor_commitment | commitment | kind description hours_per_month amount currency dropped
            business_commitment_result | commitment | kept hours amount words
            person | person account | display_name username | organisation IS NULL
            keeping_hold | hold | about grounds set_by set_at lifted_by lifted_at lifted_for
            finding | finding | number title words entry owner due writer written_at
            finding_step | finding | act words person at
            finding_handover | finding | owner due given_by at
            project | project | reference kind gate status name summary target_public intervention bottleneck proposer proposed_at
            project_answer | project | value
            project_deliverable | project | deliverable owner starts_on due_on status progress deviation
            project_result | project | result indicator baseline target measured comment
            project_partner | project | name kind part
            values of project_sharing | project | shared
            project_flag | project | rule answer reason | answer IS NOT NULL
            project_assessment | assessment | finding at | number = (SELECT max(number) FROM project_assessment l WHERE l.project = t.project)
            project_contribution | project | contributor kind form amount description
            project_decision | gate | gate outcome grounds released held_until item at decided_by rule number before_gate facts assessment
            project_part | budget | purpose label amount released_at
            project_spending | spending | amount spent_on concept payee purpose evidence recorded_by recorded_at
            project_sheet | dossier | content sha256 number body | item IS NOT NULL
            values of project_sheet | dossier | content sha256 number body | request IS NOT NULL
            contribution | contribution | amount currency purpose project due valid_from until promised_at signed organisation source in_kind
            contribution | contribution | quantity unit valuation | quantity IS NOT NULL
            contribution | contribution | evidence
            contribution_movement | receipt expense contribution | amount
            contribution_movement | receipt expense contribution | amount day concept payee evidence undone recorded_by recorded_at | told_by LIKE '%-contribution'
            contribution_movement | contribution | day concept recorded_by | told_by NOT IN ('record-receipt', 'spend-contribution', 'refund-contribution') AND NOT undone
            service_delivery | charge | recorded_by recorded_at organisation line notes evidence day price_amount price_currency price_pay_by written_off
            cluster_service | service | name line charging price currency description
            service_payment | payment | delivery amount day evidence recorded_by recorded_at
            results_indicator | indicator | name unit responsible
            results_target | indicator | value by_day | series = (SELECT max(number) FROM results_series s WHERE s.indicator = t.indicator)
            results_design | evaluation | person
            publication_version | publication | number prepared_by page | status <> 'PREPARED'
            creation_check | milestone | finding
            business_need | need | what
            business_interaction | interaction | day subject notes
            business_listing | listing | offers seeks website agreed_on
            business_referral | referral | institution referred_on notes decided_on amount
            values of enrolment | enrolment | requested_at
            person | account | enabled organisation
            values of organisation | organisation | name tax_id kind size chain_links anchor constituted municipality
            values of actor | organisation | name
            encounter | encounter | name kind first_day last_day status purpose place agenda
            encounter_deal | deal | encounter seller buyer_name what amount currency day
            values of encounter_contact | contact | encounter firm other_name agreed
            values of encounter_guest | guest | answer | answer IS NOT NULL
            results_measurement | measurement | value on_day source evidence recorded_by""";

    @Autowired
    RecordCheck records;

    @Autowired
    DisplayedRecordsCheck displayedRecordsCheck;

    @Autowired
    DifferenceFormatter differenceFormatter;

    @Autowired
    DataSource database;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Value("${spring.datasource.url}")
    String url;

    private final Random random = new Random(17);

    @Test
    void actionsNetworksAndSettingsMatchOnEarlierDays(@Autowired AsOfReader asOfReader, @Autowired Clock clock) {
        Set<String> kinds = Set.of("plan-action", "network", "community-setting", "agreement", "representation");
        for (int daysAgo : List.of(1, 30, 120, 400)) {
            asOfReader.read(
                    clock.instant().minus(Duration.ofDays(daysAgo)),
                    () -> assertThat(records.differences(it -> kinds.contains(it.name())))
                            .isEmpty());
        }
    }

    @Test
    void forgedPlanActionsAreDetected() throws SQLException {
        List<String> missed = owning(owner -> Forgeries.missed(records, owner, "plan-action", """
                UPDATE operation_action SET progress = 99 WHERE progress = 0
                UPDATE operation_action SET progress = progress - 1 WHERE progress > 0
                UPDATE operation_action SET status = 'DONE' WHERE status <> 'DONE'
                UPDATE operation_action SET ends_on = ends_on + 30
                UPDATE operation_action SET note = 'Nada'
                UPDATE operation_action SET money = 1
                UPDATE operation_action SET owner = 'Nadie'
                DELETE FROM operation_action a WHERE NOT EXISTS (SELECT FROM contribution_movement WHERE action = a.id)
                """));
        assertThat(missed).isEmpty();
    }

    @Test
    void forgedSharingOfAProjectIsDetected() throws SQLException {
        List<String> missed = owning(owner -> Forgeries.missed(records, owner, "project", """
                UPDATE project_sharing SET shared = NOT shared
                DELETE FROM project_sharing
                """));
        assertThat(missed).isEmpty();
    }

    @Test
    void aForgedDayOfALaunchIsDetected() throws SQLException {
        List<String> missed = owning(owner -> Forgeries.missed(records, owner, "initiative", """
                INSERT INTO initiative_launch_plan (initiative, planned) SELECT id, '2030-01-01' FROM initiative ON CONFLICT DO NOTHING
                """));
        assertThat(missed).isEmpty();
    }

    @Test
    void forgedCopiesOfAContributionsExpensesAreDetected() throws SQLException {
        List<String> missed = owning(owner -> {
            owner.execute("SET LOCAL session_replication_role = replica");
            return Forgeries.missed(records, owner, "spending", """
                    UPDATE project_spending SET payee = 'Constructora Amiga' WHERE contribution IS NOT NULL
                    UPDATE project_spending SET purpose = 'TRAINING' WHERE contribution IS NOT NULL
                    UPDATE project_spending s SET project = p.id FROM project p, project own WHERE s.contribution IS NOT NULL AND own.id = s.project AND p.initiative = own.initiative AND p.id <> own.id
                    DELETE FROM project_spending WHERE contribution IS NOT NULL
                    """);
        });
        assertThat(missed).isEmpty();
    }

    @Test
    void smallChangesToComparedRecordsAreDetected() throws Exception {
        HoldsAndFindings.create(mvc, as);
        assertThat(owning(this::unnamed)).isEmpty();
    }

    /** Changes the content together with its hash, so that they still match. */
    @Test
    void changedProjectSheetIsReportedOnlyOnItsOwnPage() throws Exception {
        for (String asked : List.of("item", "request")) {
            List<List<Difference>> found = owning(owner -> {
                owner.execute("SET LOCAL session_replication_role = replica");
                Map<String, Object> sheet = owner.queryForMap(
                        "SELECT id, project, number FROM project_sheet WHERE %s IS NOT NULL LIMIT 1".formatted(asked));
                owner.update("""
                        UPDATE project_sheet SET content = content || ' ', sha256 = encode(sha256(convert_to(content || ' ', 'UTF8')), 'hex')
                        WHERE id = ?
                        """, sheet.get("id"));
                List<Difference> dossiers = records.differences(it -> it.name().equals("dossier"));
                return Stream.of(sheet.get("number"), 999)
                        .map(number -> "/projects/%s/sheets/%s".formatted(sheet.get("project"), number))
                        .map(page -> dossiers.stream()
                                .filter(displayedRecordsCheck.shownOn(page))
                                .toList())
                        .toList();
            });
            assertThat(found.get(0)).as(asked).hasSize(1);
            assertThat(found.get(1)).isEmpty();
        }
    }

    /** One charge appears unpaid again and the other paid. Both pages report the difference. */
    @Test
    void movedPaymentIsReportedOnBothCharges() throws Exception {
        List<String> moved = new ArrayList<>();
        List<Difference> found = owning(owner -> {
            owner.execute("SET LOCAL session_replication_role = replica");
            Map<String, Object> payment = owner.queryForMap("""
                    SELECT p.id, p.delivery AS before, (SELECT min(d.id::text)::uuid FROM service_delivery d WHERE d.id <> p.delivery AND d.price_amount IS NOT NULL) AS after
                    FROM service_payment p LIMIT 1
                    """);
            moved.add("/charges/" + payment.get("before"));
            moved.add("/charges/" + payment.get("after"));
            owner.update(
                    "UPDATE service_payment SET delivery = ? WHERE id = ?", payment.get("after"), payment.get("id"));
            return records.differences(it -> it.name().equals("payment"));
        });
        assertThat(found)
                .anyMatch(displayedRecordsCheck.shownOn(moved.get(0)))
                .anyMatch(it -> moved.get(1).equals(it.path()))
                .noneMatch(displayedRecordsCheck.shownOn("/charges/" + java.util.UUID.randomUUID()));
    }

    /** The difference is reported in the register and in the initiative to which the organisation contributed. */
    @Test
    void renamedOrganisationIsReportedOnThePagesOfItsContributions() throws Exception {
        Map<String, Boolean> told = owning(owner -> {
            owner.execute("SET LOCAL session_replication_role = replica");
            Map<String, Object> given = owner.queryForMap("""
                    SELECT c.id, c.initiative, c.organisation FROM contribution c JOIN actor a USING (initiative, organisation)
                    JOIN actor_commitment m ON m.actor = a.id AND NOT m.dropped ORDER BY c.id LIMIT 1
                    """);
            for (String table : List.of("organisation", "actor")) {
                owner.update(
                        "UPDATE %s SET name = 'Banco Falso' WHERE %s = ?"
                                .formatted(table, table.equals("actor") ? "organisation" : "id"),
                        given.get("organisation"));
            }
            List<Difference> found = records.differences(it -> it.name().equals("organisation"));
            return Stream.of(
                            "/contributions/" + given.get("id"),
                            "/initiatives/%s/funding".formatted(given.get("initiative")),
                            "/initiatives/%s/commitments".formatted(given.get("initiative")),
                            "/contributions/" + given.get("initiative"))
                    .collect(Collectors.toMap(
                            page -> page,
                            page -> found.stream().anyMatch(displayedRecordsCheck.shownOn(page)),
                            (a, b) -> a,
                            TreeMap::new));
        });
        assertThat(told.values()).containsExactlyInAnyOrder(true, true, true, false);
        assertThat(told.keySet())
                .as("as it stands again")
                .isNotEmpty()
                .allSatisfy(page ->
                        assertThat(displayedRecordsCheck.on(page).differences()).isEmpty());
    }

    @Test
    void forgedFirmAndItsEnrolmentAreDetected() throws Exception {
        List<Difference> found = owning(owner -> {
            owner.execute("SET LOCAL session_replication_role = replica");
            String copy = """
                    INSERT INTO %1$s SELECT (jsonb_populate_record(it, '%2$s')).* FROM %1$s it ORDER BY it.id LIMIT 1
                    """;
            String firm = UUID.randomUUID().toString();
            owner.execute(copy.formatted(
                    "organisation",
                    "{\"id\": \"%s\", \"name\": \"Empresa Fantasma\", \"name_key\": \"empresa fantasma\", \"tax_id\": null}"
                            .formatted(firm)));
            owner.execute(copy.formatted(
                    "enrolment", "{\"id\": \"%s\", \"organisation\": \"%s\"}".formatted(UUID.randomUUID(), firm)));
            return records.differences(it -> Set.of("organisation", "enrolment").contains(it.name()));
        });
        assertThat(found).extracting(Difference::kind).contains("organisation", "enrolment");
    }

    /**
     * Values that the database owner fills in where the audit log has none, or only implies one by the entry's event. Each
     * line ends with the kind and field that report the change.
     */
    static final String FILLED = """
            council_round | secret = true | status = 'CLOSED' AND NOT secret | question secret
            council_round | adjourned_until = opened_at + interval '9 days' | status = 'OPEN' | resolution until
            council_round | grounds = 'Nada' | status = 'HELD' AND put_off_to IS NOT NULL | resolution grounds
            council_round | put_off_to = (SELECT min(id::text)::uuid FROM council_session) | status = 'CLOSED' AND put_off_to IS NULL | resolution session
            council_round | tally = '{}' | status = 'OPEN' | resolution tally
            council_round | deadline = deadline + interval '1 day' | in_session AND consent_until IS NULL | question deadline
            council_round | consent_until = opened_at | consent_until IS NULL | question until
            council_round | secret_grounds = '["Nada"]' | secret_votes IS NULL | secret-votes secretGrounds
            council_item | text = text || '.' | id IN (SELECT item FROM council_round) | question textHash
            council_condition | shown = 'Nada' | status = 'OPEN' AND shown IS NULL | condition shown
            council_condition | shown_at = set_at | status = 'OPEN' AND shown IS NULL | condition shownAt
            council_condition | grounds = 'Nada' | status = 'OPEN' AND grounds IS NULL | condition grounds
            council_condition | settled_at = set_at | status = 'OPEN' | condition settledAt
            council_condition | settled_by = owner | status = 'OPEN' | condition actor
            council_tenure | until = since + 9 | until IS NULL | seat until
            council_body | initiative = NULL | initiative IS NOT NULL | body advisedInitiative
            enrolment | why = 'Nada' | why IS NULL | enrolment why
            enrolment | fit = 'Nada' | fit IS NULL | enrolment fit
            organisation | merged_into = (SELECT min(id::text)::uuid FROM organisation) | merged_into IS NULL AND id <> (SELECT min(id::text)::uuid FROM organisation) | organisation organisation
            encounter | rules = coalesce(rules, '') || 'Nada' | true | encounter rules
            encounter | summary = 'Nada' | true | encounter summary
            encounter_deal | buyer = (SELECT min(id::text)::uuid FROM organisation) | buyer IS NULL | deal terms
            encounter_contact | other = NULL | other IS NOT NULL | contact terms
            business_need | area = 'OTHER' | area <> 'OTHER' | need area
            business_need | said_on = said_on - 9, source = 'OTHER' | true | need day
            creation_hold | since = since - interval '9 days' | true | initiative heldAt
            council_opinion | grounds = 'Nada' | opinion IS NULL AND grounds IS NULL | opinion grounds
            council_round_seat | recused_at = past_change() | recusal IS NULL | recusal recusedAt
            operation_founding | done_at = opened_at - interval '9 days' | done_at < opened_at + interval '1 second' | initiative foundedAt
            project | path = 'SHORT' | path = 'FULL' | project projectPath
            project | path = 'FULL' | path = 'SHORT' | project projectPath
            project_decision | rework = true | NOT rework | gate rework
            project | working_group = id | true | project workingGroup
            initiative_plan_change | person = (SELECT id FROM person WHERE username = 'admin') | true | milestone actor
            business_answer | words = 'Nada' | true | need words
            business_answer | kind = 'PROJECT' | kind = 'SERVICE' | need kind
            business_answer | service = NULL | service IS NOT NULL | need about
            business_answer | person = (SELECT id FROM person WHERE username = 'admin') | true | need actor
            initiative_milestone | decided = past_change() | status = 'PENDING' | milestone decidedAt
            council_session | officers = replace(officers, 'CHAIR', 'SECRETARY') | status = 'CLOSED' | session officers
            council_session | grounds = 'Nada' | status = 'CLOSED' | session grounds
            council_session | ended_by = (SELECT id FROM person WHERE username = 'admin') | status = 'CLOSED' | session actor
            council_session_point | grounds = 'Nada' | grounds IS NULL | session grounds
            publication_version | decided_at = decided_at - interval '1 month' | status = 'PUBLISHED' | publication decidedAt
            business_market_step | stage = 'REGULAR' | stage <> 'REGULAR' | market-step stage
            business_market_step | market = 'AQ', reached_on = reached_on - 1 | true | market-step country
            business_market_step | help_name = 'Nada', evidence = 'Nada' | true | market-step shown
            council_round_seat | substitute = holder | round IN (SELECT id FROM council_round WHERE status = 'CLOSED') | roll seatSubstitutes
            operation_paper | kind = 'REPORT' | kind = 'PLAN' AND item IS NOT NULL | year-paper papers
            operation_year | periods = 2 | periods = 4 | operation-year reportingPeriods
            operation_year | rests = NOT rests | status <> 'CLOSED' | operation-year status
            operation_year | reported = reported + 1 | status = 'CLOSED' | operation-year quartersReported
            operation_founding | done_at = opened_at + interval '1 day' | done_at IS NULL OR done_at < opened_at + interval '1 second' | initiative foundedAt
            contribution_movement | payee = 'Constructora Amiga' | told_by = 'record-receipt' | receipt payee
            contribution_movement | payee = 'Constructora Amiga' | told_by = 'refund-contribution' | receipt payee
            contribution_movement | recorded_by = gen_random_uuid() | told_by = 'refund-contribution' | receipt actor
            contribution_movement | payee = 'Constructora Amiga' | told_by NOT IN ('record-receipt', 'spend-contribution', 'refund-contribution') AND NOT undone | contribution receivedAs
            contribution_movement | contract_number = 'X-0' | kind = 'SPENT' | expense contractNumber
            contribution_movement | invoice_number = 'X-0' | kind = 'SPENT' | expense invoiceNumber
            contribution_movement | budget_line = 'X-0' | kind = 'SPENT' | expense budgetLine
            project_spending | contract_number = 'X-0' | contribution IS NULL | spending contractNumber
            project_spending | invoice_number = 'X-0' | contribution IS NULL | spending invoiceNumber
            project_spending | budget_line = 'X-0' | contribution IS NULL | spending budgetLine
            project_decision | warnings = NULL | warnings IS NOT NULL | gate warnings
            initiative_milestone | round = round + 1 | NOT brought_in | milestone round
            project | ended_at = proposed_at | ended_at IS NULL AND NOT EXISTS (SELECT 1 FROM project_decision d WHERE d.project = t.id) | project endedAt
            publication_version | answers = '{}' | status <> 'PREPARED' | publication answersHash
            publication_version | remark = 'Nada' | remark IS NULL | publication grounds
            publication_version | ended_at = prepared_at | ended_at IS NULL | publication closedAt""";

    @Test
    void valueAbsentFromTheAuditLogIsDetected() throws Exception {
        assertThat(owning(this::untold)).isEmpty();
    }

    @Test
    void forgedAnnualDocumentIsDetected() throws Exception {
        List<Difference> found = owning(owner -> {
            owner.update("""
                    INSERT INTO operation_paper (id, year, kind, number, content, sha256, at)
                    SELECT gen_random_uuid(), year, kind, 99, content, sha256, at FROM operation_paper LIMIT 1
                    """);
            return records.differences(it -> it.name().equals("year-paper"));
        });
        assertThat(found).singleElement().satisfies(it -> assertThat(it.path()).endsWith("/papers/99"));
    }

    /** The seat has another holder by now. */
    @Test
    void removedEndDateOfASeatTenureIsDetected() throws Exception {
        Map<String, Object> seat = owning(owner -> owner.queryForMap("""
                SELECT s.id, s.body, p.username FROM council_tenure t JOIN council_seat s ON s.id = t.seat JOIN person p ON p.id = t.holder
                WHERE t.until IS NULL AND s.position = 'MEMBER' AND s.firm IS NULL AND t.post IS NULL ORDER BY t.since, s.id LIMIT 1
                """));
        String holder = "/api/bodies/%s/seats/%s/holder".formatted(seat.get("body"), seat.get("id"));
        Answer.of(mvc, 200, delete(holder).with(as.person("admin")));
        Answer.of(
                mvc, 200, put(holder).with(as.person("admin")), "{\"person\":\"%s\"}".formatted(seat.get("username")));
        List<Difference> found = owning(owner -> {
            assertThat(records.differences(it -> it.name().equals("seat"))).isEmpty();
            assertThat(owner.update(
                            "UPDATE council_tenure SET until = NULL WHERE until IS NOT NULL AND seat = ?",
                            seat.get("id")))
                    .isOne();
            return records.differences(it -> it.name().equals("seat"));
        });
        assertThat(found)
                .extracting(Difference::field, Difference::table, Difference::path)
                .containsExactly(tuple("until", null, "/bodies/" + seat.get("body")));
    }

    /**
     * For tables whose rows may be added and deleted legitimately: the rows that must stay, then the kind and field that
     * report their deletion.
     */
    private static final String GONE = """
            enrolment | status = 'ENROLLED' | enrolment organisation
            business_answer | true | need kind
            operation_founding | thing = 'GROUPS' AND concat('initiative:', initiative) IN (SELECT stream FROM audit_entry WHERE event = 'operation.groups-founded') | initiative foundedAt
            results_baseline_change | true | indicator baseline
            business_market_step | true | market-step stage""";

    @Test
    void deletionOfARowThatMustBeKeptIsDetected() throws Exception {
        assertThat(owning(this::unmissed)).isEmpty();
    }

    private List<String> unmissed(JdbcTemplate owner) {
        owner.execute("SET LOCAL session_replication_role = replica");
        List<String> unmissed = new ArrayList<>();
        for (String line : GONE.lines().toList()) {
            String[] it = line.strip().split(" \\| ");
            String[] named = it[2].split(" ");
            owner.execute("SAVEPOINT before");
            int gone = owner.update("DELETE FROM %1$s WHERE ctid = (SELECT ctid FROM %1$s WHERE %2$s LIMIT 1)"
                    .formatted((Object[]) it));
            if (gone != 1
                    || records.differences(kind -> kind.name().equals(named[0])).stream()
                            .noneMatch(found -> found.field().equals(named[1]) && found.table() == null)) {
                unmissed.add(gone + " " + line);
            }
            owner.execute("ROLLBACK TO before");
        }
        return unmissed;
    }

    private List<String> untold(JdbcTemplate owner) {
        owner.execute("SET LOCAL session_replication_role = replica");
        assertThat(records.differences(it -> true)).isEmpty();
        List<String> untold = new ArrayList<>();
        for (String line : FILLED.lines().toList()) {
            String[] it = line.strip().split(" \\| ");
            String[] named = it[3].split(" ");
            owner.execute("SAVEPOINT before");
            int changed = owner.update("UPDATE %1$s SET %2$s WHERE ctid = (SELECT ctid FROM %1$s t WHERE %3$s LIMIT 1)"
                    .formatted((Object[]) it));
            if (changed != 1
                    || records.differences(kind -> kind.name().equals(named[0])).stream()
                            .noneMatch(found -> found.field().equals(named[1]) && found.path() != null)) {
                untold.add(changed + " " + line);
            }
            owner.execute("ROLLBACK TO before");
        }
        return untold;
    }

    private static final String CHANGED = """
            council_tenure | since = since - 1 | until IS NULL
            council_rule | holds_from = holds_from - 1 | true
            contribution | organisation = (SELECT min(id::text)::uuid FROM organisation), source = 'COOPERATION' | source = 'PRIVATE'
            service_payment | evidence = '{}' | evidence <> '{}'
            project | kind = 'TRAINING' | kind = 'JOINT_PURCHASE'
            actor_commitment | kind = 'FEEDBACK' | kind = 'TIME' AND NOT dropped
            council_round_seat | recusal = 'CLAIMED' | recusal = 'DECLARED'
            service_payment | delivery = (SELECT min(id::text)::uuid FROM service_delivery) | delivery <> (SELECT min(id::text)::uuid FROM service_delivery)
            actor_commitment | actor = (SELECT min(id::text)::uuid FROM actor) | kind = 'MONEY' AND NOT dropped
            council_session_seat | position = 'CHAIR' | position = 'MEMBER'
            council_item | kind = 'YEAR' | kind = 'PROJECT'
            council_item | type = 'MOTION' | type = 'ANNUAL_PLAN'
            council_round | tally = replace(tally, '"valid":', '"valid":1') | status = 'CLOSED'
            business_outcome | gained = gained + 1 | gained > 0
            council_session_point | status = 'NO_QUORUM' | status = 'DECIDED' AND session IN (SELECT id FROM council_session WHERE status = 'CLOSED')
            enrolment | chain_link = 'MACHINERY', reasons = '{NO_CHAIN_LINK}' | chain_link <> 'MACHINERY'
            organisation | kind = 'ACADEMIA' | kind = 'FIRM' AND merged_into IS NULL
            encounter | status = 'CALLED_OFF' | status = 'TOOK_PLACE'
            encounter_deal | seller = buyer, amount = amount + 1 | buyer IS NOT NULL
            encounter_guest | answer = 'NO' | answer = 'YES'
            council_session_seat | holder = (SELECT id FROM person WHERE username = 'admin') | holder IS NOT NULL""";

    /** Raw constants and ids from the tables do not count as readable text. */
    @Test
    void differencesAreReportedOnceWithLabelsInsteadOfIdsOrCodes() throws Exception {
        List<String> told = owning(owner -> {
            owner.execute("SET LOCAL session_replication_role = replica");
            for (String line : CHANGED.lines().toList()) {
                String[] it = line.strip().split(" \\| ");
                assertThat(owner.update("UPDATE %1$s SET %2$s WHERE ctid = (SELECT ctid FROM %1$s WHERE %3$s LIMIT 1)"
                                .formatted((Object[]) it)))
                        .as(line)
                        .isOne();
            }
            return differenceFormatter.lines(records.differences(it -> true)).stream()
                    .map(it -> String.join(" | ", it.kind(), it.field(), it.trail(), it.table()))
                    .toList();
        });
        assertThat(told)
                .hasSizeGreaterThanOrEqualTo((int) CHANGED.lines().count())
                .doesNotHaveDuplicates()
                .allSatisfy(it -> assertThat(it)
                        .doesNotContainPattern("[0-9a-f]{8}-[0-9a-f]{4}-|\\b[A-Z]{2,}(_[A-Z]+)+\\b|\\b[A-Z]{4,}\\b"));
    }

    /** Runs the work as the database owner. The application sees the changes, which are then rolled back. */
    private <T> T owning(Function<JdbcTemplate, T> work) throws SQLException {
        try (Connection connection = TestPostgres.asSuperuser(url)) {
            SingleConnectionDataSource source = new SingleConnectionDataSource(connection, true);
            return new TransactionTemplate(new DataSourceTransactionManager(source)).execute(status -> {
                status.setRollbackOnly();
                TransactionSynchronizationManager.bindResource(database, new ConnectionHolder(connection));
                try {
                    return work.apply(new JdbcTemplate(source));
                } finally {
                    TransactionSynchronizationManager.unbindResource(database);
                }
            });
        }
    }

    private List<String> unnamed(JdbcTemplate owner) {
        // triggers and foreign keys do not stop the owner, who could drop them
        owner.execute("SET LOCAL session_replication_role = replica");
        assertThat(records.differences(it -> true)).isEmpty();
        RecordTampering spoiled = new RecordTampering(owner, random);
        List<Compared> all = COMPARED.lines().map(Compared::of).toList();
        List<String> unnamed = new ArrayList<>();
        int changes = Depth.of(all.size(), 700);
        for (int i = 0; i < changes; i++) {
            Compared one = all.get(i % all.size());
            owner.execute("SAVEPOINT before");
            String change = spoiled.change(one);
            // some runs use small batches, as when there are too many streams to compare at once
            int atATime = i % SHARED == 0 ? 2 : Integer.MAX_VALUE;
            List<Difference> found = records.differences(it -> one.kinds().contains(it.name()), atATime);
            if (found.stream().noneMatch(it -> it.seq() > 0 || it.path() != null)) {
                unnamed.add(change);
            }
            owner.execute("ROLLBACK TO before");
        }
        assertThat(records.differences(it -> true, 2)).isEmpty();
        return unnamed;
    }
}
