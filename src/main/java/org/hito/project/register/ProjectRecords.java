package org.hito.project.register;

import static org.hito.audit.Comparison.AUTHOR;
import static org.hito.audit.Comparison.EVIDENCE;
import static org.hito.audit.Comparison.Match.COPY;
import static org.hito.audit.Comparison.Match.EACH;
import static org.hito.audit.Comparison.Match.LAST;
import static org.hito.audit.Comparison.Match.SOME;
import static org.hito.audit.Comparison.UNTOLD;
import static org.hito.audit.record.ReadRule.READERS;
import static org.hito.audit.record.ReadRule.TEAM;
import static org.hito.audit.record.RetentionClass.DECISIONS;
import static org.hito.audit.record.RetentionClass.MONEY;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.hito.annulment.Annulments;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.ErasureTerms;
import org.hito.audit.SharedAuditEvents;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.DisplayedRecords;
import org.hito.audit.record.LoggedVersions;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.PageFiles;
import org.hito.audit.record.PagePath;
import org.hito.audit.record.PublishedEvents;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.council.CouncilAuditEvents;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.ledger.ExpenseActions;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.Spendings;
import org.hito.project.ProjectAuditEvents;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Declares the record types for projects and their gate decisions, budgets and spending. */
@Component
class ProjectRecords implements RecordDeclaration {

    private static final String GROUP = "workingGroup";
    private static final String PROJECT = "project";
    private static final String SPENDING = "spending";
    private static final String SHEET = "dossier";
    private static final String BODY = "body";
    private static final String NUMBER = "number";
    private static final String EXPENSE = "expense";

    private static final LoggedVersions EXPENSE_VERSIONS = LoggedVersions.ofReplacedRecord(
            Set.of(SharedAuditEvents.PROJECT_MONEY_SPENT),
            Set.of(EXPENSE),
            "amount",
            "spentOn",
            "concept",
            "payee",
            "contractNumber",
            "invoiceNumber",
            "budgetLine",
            "spentFor",
            ExpenseActions.AUDITED,
            "documents");

    /** The hash of the sheet's content, followed by the stored hash if the two differ. */
    private static final String FINGERPRINT = """
            (SELECT concat_ws(' ', it, nullif(s.sha256, it)) FROM encode(sha256(convert_to(s.content, 'UTF8')), 'hex') it)""";

    /** The position in the audit log of the entry that sent a sheet to a council or to advisers. */
    private static final String SHEET_ENTRY = """
            (SELECT min(e.seq) FROM audit_entry e JOIN audit_value v USING (stream, seq)
             WHERE e.stream = 'initiative:' || p.initiative AND e.event IN ('%2$s', '%3$s')
               AND strpos(v.data, CAST(coalesce(%1$s.item, %1$s.request) AS text)) > 0)""";

    /** The sheet's number if it contradicts the order of those entries. No entry has the number, so it appears as a mismatch. */
    private static final String OTHER_NUMBER = """
            CASE WHEN s.number <> (SELECT count(*) FROM project_sheet o WHERE o.project = s.project
              AND (o.id = s.id OR coalesce((%s, o.number) < (%s, s.number), o.number < s.number)))
            THEN s.number END AS number,
            """.formatted(sheetEntry("o"), sheetEntry("s"));

    /** Likewise the sheet's council, if it differs from the matter's. The matter's own audit entry has the council. */
    private static final String OTHER_BODY =
            "CASE WHEN s.body <> (SELECT i.body FROM council_item i WHERE i.id = s.item) THEN s.body END AS body";

    /** The audit events that record the project's current budget. */
    private static final Set<String> BUDGETED = Set.of(
            ProjectAuditEvents.IMPORTED,
            ProjectAuditEvents.PROPOSED,
            ProjectAuditEvents.IDEA_REVISED,
            ProjectAuditEvents.SCREENED,
            ProjectAuditEvents.FORMULATED,
            ProjectAuditEvents.PROGRESS_REPORTED,
            ProjectAuditEvents.RESULTS_REPORTED,
            ProjectAuditEvents.GATE_DECIDED);

    /** Those of them that also record form answers about the criteria. */
    private static final Set<String> TOLD = Set.of(
            ProjectAuditEvents.IMPORTED,
            ProjectAuditEvents.PROPOSED,
            ProjectAuditEvents.IDEA_REVISED,
            ProjectAuditEvents.SCREENED,
            ProjectAuditEvents.FORMULATED,
            ProjectAuditEvents.PROGRESS_REPORTED,
            ProjectAuditEvents.RESULTS_REPORTED);

    private static final Set<String> BEGUN = Set.of(ProjectAuditEvents.PROPOSED, ProjectAuditEvents.IMPORTED);
    private static final Set<String> DESCRIBED =
            Set.of(ProjectAuditEvents.PROPOSED, ProjectAuditEvents.IDEA_REVISED, ProjectAuditEvents.IMPORTED);
    private static final List<String> EARLIER = List.of("earlierGate", "decided", "decidedBy", "minutes");

    private static final String SHARED_EXPENSES = "SELECT * FROM project_spending WHERE contribution IS NULL";

    /**
     * The projects' copies of their contributions' expenses, with an empty row in place of a missing copy. A corrected pledge may
     * have been in kind when it was spent, and then has no copies.
     */
    private static final String COPIED_EXPENSES = """
            SELECT id, project, contribution, amount, spent_on, concept, payee, contract_number, invoice_number, budget_line,
              purpose, evidence, recorded_by, recorded_at, action
            FROM project_spending WHERE contribution IS NOT NULL
            UNION ALL
            SELECT m.id, c.project, c.id, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL
            FROM contribution_movement m JOIN contribution c ON c.id = m.contribution
            WHERE m.kind = 'SPENT' AND NOT m.undone AND m.recorded_by IS NOT NULL AND m.amount > 0
              AND c.in_kind IS NULL AND c.currency = '%s'
              AND NOT EXISTS (SELECT 1 FROM project_spending s WHERE s.id = m.id)
              AND NOT EXISTS (SELECT 1 FROM contribution_change h WHERE h.contribution = c.id AND h.kind = 'CORRECTED')
            """.formatted(Spendings.CURRENCY);

    private static final List<String> IDEA = List.of("summary", "targetPublic", "intervention", "bottleneck");

    /** The fields that describe the work: deliverables, expected results and partners. */
    private static final List<String> WORK = List.of("deliverables", "results", "partners");

    private static final String GO = GateOutcome.GO.name();
    private static final String HOLD = GateOutcome.HOLD.name();
    private static final String KILL = GateOutcome.KILL.name();

    private static final Set<String> MOVING = Set.of(
            ProjectAuditEvents.FINISHED_ELSEWHERE,
            ProjectAuditEvents.GATE_DECIDED,
            ProjectAuditEvents.REOPENED,
            ProjectAuditEvents.RESUMED,
            ProjectAuditEvents.TAKEN_UP,
            ProjectAuditEvents.SUBMISSION_RECALLED,
            ProjectAuditEvents.PUT_OFF,
            ProjectAuditEvents.HANDED_OVER,
            ProjectAuditEvents.ENDED_WITH_INITIATIVE);

    /** Maps each gate decision, and each event that changes the status without one, to the resulting state. */
    private static final Map<String, String> MOVED = Map.ofEntries(
            Map.entry("GO", GO),
            Map.entry("RECYCLE", GO),
            Map.entry("HOLD", HOLD),
            Map.entry("KILL", KILL),
            Map.entry(ProjectAuditEvents.FINISHED_ELSEWHERE, GO),
            Map.entry(ProjectAuditEvents.REOPENED, GO),
            Map.entry(ProjectAuditEvents.RESUMED, GO),
            Map.entry(ProjectAuditEvents.TAKEN_UP, GO),
            Map.entry(ProjectAuditEvents.SUBMISSION_RECALLED, GO),
            Map.entry(ProjectAuditEvents.PUT_OFF, HOLD),
            Map.entry(ProjectAuditEvents.HANDED_OVER, KILL),
            Map.entry(ProjectAuditEvents.ENDED_WITH_INITIATIVE, KILL));

    private final AuditedRows rows;
    private final ProjectAccess access;

    ProjectRecords(AuditedRows rows, ProjectAccess access) {
        this.rows = rows;
        this.access = access;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(
                RecordType.of("gate", "project_decision")
                        .comparedAs("gate")
                        .readableBy(READERS)
                        .events(ProjectAuditEvents.GATE_DECIDED, ProjectAuditEvents.GATE_PASSED_ON)
                        .with(gateEvents())
                        .processes(READERS, "project-gate")
                        .page("/gate-decisions")
                        .notSearchable("It has no name; its project is found")
                        .shownOn(PageContent.list("/gate-decisions", "project", "gate", "assessment"))
                        .shownOn(ProjectRecords::onDecisionPage)
                        .retainedAs(DECISIONS),
                RecordType.of("spending", "project_spending")
                        .comparedAs("spending")
                        .comparedBy(() -> List.of(Annulments.comparison(
                                        rows,
                                        LedgerEntry.TYPE,
                                        SharedAuditEvents.PROJECT_EXPENSE_ANNULLED,
                                        "/projects/{id}",
                                        PROJECT,
                                        "SELECT id, project AS page FROM project_spending WHERE contribution IS NULL")
                                .listedBy(Annulments.RECORD)
                                .amendedBy(ProjectAuditWriter.REMOVALS)))
                        .searchable(Searchable.of(
                                        "expense",
                                        "project_spending it JOIN project p ON p.id = it.project AND "
                                                + Annulments.notAnnulled(LedgerEntry.TYPE, "it.id"),
                                        "it.concept",
                                        "/projects/{p.id}")
                                .matching(
                                        "it.concept || ' ' || coalesce(it.payee, '') || ' ' || coalesce(it.contract_number, '') || ' ' || coalesce(it.invoice_number, '')")
                                .inInitiative("p.initiative")
                                .noting("it.payee")
                                .dated("it.spent_on")
                                .visibleIf(scope -> scope.worksIn("p.initiative")))
                        .comparedBy(() -> spendingComparisons().stream()
                                .map(it -> it.amendedBy(ProjectAuditWriter.REMOVALS))
                                .toList())
                        .parts("project_contribution")
                        .readableBy(TEAM)
                        .events(
                                SharedAuditEvents.PROJECT_EXPENSE_ANNULLED,
                                SharedAuditEvents.PROJECT_MONEY_SPENT,
                                SharedAuditEvents.PROJECT_SPENDING_REFUSED)
                        .with(expenseEvents())
                        .with(EXPENSE_VERSIONS)
                        .retainedAs(MONEY)
                        .files(PageFiles.places("""
                                SELECT 1, '/projects/' || p.id, s.evidence
                                FROM project p JOIN project_spending s ON s.project = p.id WHERE p.initiative = :id
                                """)),
                RecordType.of("project", "project")
                        .liveTable(ProjectLiveTables.projects(access))
                        .readableBy(READERS)
                        .searchable(Searchable.of("project", "project it", "it.name", "/projects/{it.id}")
                                .matching("it.name || ' ' || it.reference")
                                .noting("it.reference")
                                .visibleIf(scope -> access.searchCondition(scope, "it.id")))
                        .searchable(Searchable.of(
                                        "contribution",
                                        // Avoids the index on project: the cost of scanning in its order depends on the
                                        // ids.
                                        "contribution it JOIN organisation o ON o.id = it.organisation AND (it.project IS NULL) IS FALSE AND "
                                                + Annulments.notAnnulled(Contribution.TYPE, "it.id"),
                                        "it.purpose",
                                        "/contributions/{it.id}")
                                .matching("it.purpose", Searchable.ORGANISATION)
                                .noting("o.name")
                                .visibleIf(scope -> scope.worksIn("it.initiative")))
                        .events(
                                ProjectAuditEvents.FINISHED_ELSEWHERE,
                                ProjectAuditEvents.IMPORTED,
                                ProjectAuditEvents.IMPORT_REVERSED,
                                ProjectAuditEvents.BEFORE_COUNCIL,
                                ProjectAuditEvents.ENDED_WITH_INITIATIVE,
                                ProjectAuditEvents.FORMULATED,
                                ProjectAuditEvents.HANDED_OVER,
                                ProjectAuditEvents.AMOUNT_REOPENED,
                                ProjectAuditEvents.LEFT_SHORT_PATH,
                                ProjectAuditEvents.IDEA_REVISED,
                                ProjectAuditEvents.MONEY_FREED,
                                ProjectAuditEvents.MONEY_STOPPED,
                                ProjectAuditEvents.PROGRESS_REPORTED,
                                ProjectAuditEvents.PROPOSED,
                                ProjectAuditEvents.PUT_OFF,
                                ProjectAuditEvents.REOPENED,
                                ProjectAuditEvents.RESULTS_REPORTED,
                                ProjectAuditEvents.RESUMED,
                                ProjectAuditEvents.SCREENED,
                                ProjectAuditEvents.STAGE_ENTERED,
                                ProjectAuditEvents.STOP_LESS,
                                ProjectAuditEvents.STOP_OVER,
                                ProjectAuditEvents.SUBMISSION_RECALLED,
                                ProjectAuditEvents.TAKEN_UP)
                        .amendable("project", ProjectAuditEvents.CORRECTED, ProjectAuditEvents.ANNULLED)
                        .with(projectEvents())
                        .processes(READERS, ProjectModels.GATING, ProjectModels.STAGE, ProjectModels.SHORT_STAGE)
                        .ownedBy("initiative")
                        .page("/projects/{id}")
                        .listedOn("/initiatives/{id}/projects")
                        .historyPage("/projects/{id}/history")
                        .linkedBy("project", 160, access::visible)
                        .shownOn(PageContent.list(
                                "/projects", "project", "gate", "budget", "spending", Annulments.COMPARISON))
                        .shownOn(PageContent.known(
                                "/initiatives/{id}/projects",
                                "SELECT '/projects/' || id FROM project WHERE initiative = :id",
                                "project",
                                "gate",
                                "budget",
                                "spending"))
                        .comparedBy(() -> comparisons().stream()
                                .map(it -> it.amendedBy(ProjectAuditWriter.REMOVALS))
                                .toList()));
    }

    /** The page of one decision warns of the same differences as the list, but only of its own project's. */
    private static Optional<DisplayedRecords> onDecisionPage(String page) {
        return new PagePath("/projects/{id}/gates")
                .thing(page.replaceFirst("/\\d+$", ""))
                .map(project -> new DisplayedRecords(
                        Set.of(),
                        Set.of(PROJECT, "gate", "assessment"),
                        it -> project.toString().equals(it.ids().get(PROJECT)),
                        false));
    }

    private PublishedEvents gateEvents() {
        return PublishedEvents.of("gate", "/projects/{project}", "project", "gate")
                .onValue("passed", ProjectAuditEvents.GATE_DECIDED, "decision", GateOutcome.GO)
                .onValue("paused", ProjectAuditEvents.GATE_DECIDED, "decision", GateOutcome.HOLD)
                .onValue("returned", ProjectAuditEvents.GATE_DECIDED, "decision", GateOutcome.RECYCLE)
                .onValue("rejected", ProjectAuditEvents.GATE_DECIDED, "decision", GateOutcome.KILL)
                .visibleIf(scope -> access.searchCondition(scope, PublishedEvents.RECORD));
    }

    private static PublishedEvents expenseEvents() {
        return PublishedEvents.of("project", "/projects/{project}", "project", "expense")
                .on("expense-recorded", SharedAuditEvents.PROJECT_MONEY_SPENT)
                .on("expense-annulled", SharedAuditEvents.PROJECT_EXPENSE_ANNULLED)
                .visibleToTeam();
    }

    private PublishedEvents projectEvents() {
        return PublishedEvents.of("project", "/projects/{project}", "project")
                .on("proposed", ProjectAuditEvents.PROPOSED)
                .on("progress-reported", ProjectAuditEvents.PROGRESS_REPORTED)
                .on("results-reported", ProjectAuditEvents.RESULTS_REPORTED)
                .visibleIf(scope -> access.searchCondition(scope, PublishedEvents.RECORD));
    }

    private List<Comparison> comparisons() {
        return List.of(
                new Comparison(
                                "gate",
                                Set.of(ProjectAuditEvents.GATE_DECIDED),
                                List.of(PROJECT),
                                List.of(
                                        "gate",
                                        "decision",
                                        "released",
                                        "grounds",
                                        "until",
                                        "item",
                                        "decidedAt",
                                        "decidedBy",
                                        "gateRule",
                                        "rework",
                                        "beforeGate",
                                        "gateFacts",
                                        "warnings",
                                        "assessmentNumber",
                                        NUMBER),
                                Comparison.Match.NUMBERED,
                                of("""
                                        SELECT d.project, d.gate, d.outcome AS decision, d.released, d.grounds, d.held_until AS until, d.item,
                                          d.at AS "decidedAt", d.decided_by AS "decidedBy", d.rule AS "gateRule",
                                          d.before_gate AS "beforeGate", nullif(d.rework, false) AS rework, p.initiative,
                                          d.facts AS "gateFacts:json", to_jsonb(d.warnings) AS "warnings:json", d.assessment AS "assessmentNumber",
                                          d.number
                                        FROM project_decision d JOIN project p ON p.id = d.project ORDER BY d.project, d.number
                                        """),
                                (event, value) ->
                                        value instanceof Map && ErasureTerms.areMarkedIn(String.valueOf(value))
                                                ? UNTOLD
                                                : value)
                        .since(
                                "decidedAt",
                                "decidedBy",
                                "gateRule",
                                "beforeGate",
                                "gateFacts",
                                "warnings",
                                "assessmentNumber"),
                new Comparison(
                        PROJECT,
                        Set.of(ProjectAuditEvents.STAGE_ENTERED, ProjectAuditEvents.IMPORTED),
                        List.of(PROJECT),
                        List.of("gate"),
                        LAST,
                        of("SELECT id AS project, initiative, gate FROM project")),
                new Comparison(
                        PROJECT,
                        Set.of(ProjectAuditEvents.GATE_DECIDED, ProjectAuditEvents.FINISHED_ELSEWHERE),
                        List.of(PROJECT, "gate"),
                        List.of("decision"),
                        COPY,
                        of("""
                                SELECT id AS project, initiative, 'G4' AS gate, CASE status WHEN 'CLOSED' THEN 'GO' END AS decision FROM project
                                """),
                        (event, decision) -> GO.equals(decision) ? decision : null),
                // A project that passed its last gate is closed; the previous comparison covers that.
                new Comparison(
                        PROJECT,
                        MOVING,
                        List.of(PROJECT),
                        List.of("decision"),
                        COPY,
                        of("""
                                SELECT id AS project, initiative, CASE status WHEN 'HELD' THEN 'HOLD' WHEN 'KILLED' THEN 'KILL' WHEN 'ACTIVE' THEN 'GO'
                                  WHEN 'CLOSED' THEN 'GO' ELSE status END AS decision
                                FROM project p WHERE status <> 'ACTIVE' OR EXISTS (SELECT 1 FROM project_decision d WHERE d.project = p.id)
                                """),
                        (event, decision) -> MOVED.get(decision == null ? event : String.valueOf(decision))),
                new Comparison(
                                PROJECT,
                                MOVING,
                                List.of(PROJECT),
                                List.of("sentBack"),
                                COPY,
                                of("SELECT id AS project, initiative, recycled AS \"sentBack\" FROM project"))
                        .since("sentBack"),
                new Comparison(
                                PROJECT,
                                MOVING,
                                List.of(PROJECT),
                                List.of("heldUntil", "endedAt"),
                                COPY,
                                of(
                                        "SELECT id AS project, initiative, held_until AS \"heldUntil\", ended_at AS \"endedAt\" FROM project"))
                        .since("heldUntil", "endedAt")
                        .alwaysEntered(),
                new Comparison(
                                PROJECT,
                                DESCRIBED,
                                List.of(PROJECT),
                                List.of("name"),
                                COPY,
                                of("SELECT id AS project, initiative, name FROM project"))
                        .since("name"),
                new Comparison(PROJECT, DESCRIBED, List.of(PROJECT), IDEA, COPY, of("""
                                        SELECT id AS project, initiative, summary, target_public AS "targetPublic", intervention, bottleneck FROM project
                                        """), Reading::unlessErased)
                        .since(IDEA.toArray(String[]::new)),
                new Comparison(
                                PROJECT,
                                TOLD,
                                List.of(PROJECT),
                                List.of("answers"),
                                COPY,
                                of("""
                                        SELECT id AS project, initiative, (SELECT coalesce(jsonb_object_agg(a.key, a.value), '{}')
                                          FROM project_answer a WHERE a.project = p.id) AS "answers:json" FROM project p
                                        """),
                                (event, value) -> ErasureTerms.areMarkedIn(String.valueOf(value)) ? UNTOLD : value)
                        .since("answers"),
                new Comparison(
                                PROJECT,
                                TOLD,
                                List.of(PROJECT),
                                WORK,
                                COPY,
                                of("""
                                        SELECT p.id AS project, p.initiative,
                                          (SELECT coalesce(jsonb_agg(jsonb_build_object('deliverable', d.deliverable, 'owner', d.owner,
                                              'startsOn', d.starts_on, 'dueOn', d.due_on, 'status', d.status, 'progress', d.progress,
                                              'deviation', d.deviation) ORDER BY d.position), '[]')
                                            FROM project_deliverable d WHERE d.project = p.id) AS "deliverables:json",
                                          (SELECT coalesce(jsonb_agg(jsonb_build_object('result', r.result, 'indicator', r.indicator,
                                              'baseline', r.baseline, 'target', r.target, 'measured', r.measured, 'comment', r.comment)
                                              ORDER BY r.position), '[]') FROM project_result r WHERE r.project = p.id) AS "results:json",
                                          (SELECT coalesce(jsonb_agg(jsonb_build_object('name', n.name, 'kind', n.kind, 'part', n.part)
                                              ORDER BY n.position), '[]') FROM project_partner n WHERE n.project = p.id) AS "partners:json"
                                        FROM project p
                                        """),
                                (event, value) -> ErasureTerms.areMarkedIn(String.valueOf(value)) ? UNTOLD : value)
                        .since(WORK.toArray(String[]::new)),
                new Comparison(
                        PROJECT,
                        BEGUN,
                        List.of(PROJECT),
                        List.of("reference", "kind"),
                        COPY,
                        of("SELECT id AS project, initiative, reference, kind FROM project")),
                new Comparison(
                        PROJECT,
                        Set.of(
                                ProjectAuditEvents.PROPOSED,
                                ProjectAuditEvents.IMPORTED,
                                ProjectAuditEvents.LEFT_SHORT_PATH),
                        List.of(PROJECT),
                        List.of(ProjectPath.VARIABLE),
                        COPY,
                        of("SELECT id AS project, initiative, path AS \"projectPath\" FROM project"),
                        (event, path) -> path == null ? ProjectPath.FULL.name() : path),
                new Comparison(PROJECT, BEGUN, List.of(PROJECT), List.of(AUTHOR, "proposedAt", GROUP), COPY, of("""
                                        SELECT id AS project, initiative, proposer AS actor, proposed_at AS "proposedAt", working_group AS "workingGroup"
                                        FROM project
                                        """))
                        .since("proposedAt", GROUP),
                new Comparison(
                                PROJECT,
                                Set.of(ProjectAuditEvents.IMPORTED),
                                List.of(PROJECT),
                                EARLIER,
                                COPY,
                                of("""
                                SELECT id AS project, initiative, earlier_gate AS "earlierGate", earlier_decided_on AS decided,
                                  earlier_decided_by AS "decidedBy", earlier_minutes AS minutes FROM project
                                """),
                                Reading::unlessErased)
                        .since(EARLIER.toArray(String[]::new)),
                new Comparison(
                                PROJECT,
                                Set.of(ProjectAuditEvents.FORMULATED),
                                List.of(PROJECT),
                                List.of("promised"),
                                COPY,
                                of("""
                                        SELECT p.id AS project, p.initiative, (SELECT coalesce(jsonb_agg(jsonb_build_object(
                                            'contributor', c.contributor, 'kind', c.kind, 'amount', c.amount, 'description', c.description,
                                            'inKind', CASE c.form WHEN 'IN_KIND' THEN true WHEN 'CASH' THEN false END) ORDER BY c.position), '[]')
                                          FROM project_contribution c WHERE c.project = p.id) AS "promised:json"
                                        FROM project p
                                        """))
                        .since("promised"),
                new Comparison(
                        SHEET,
                        Set.of(ProjectAuditEvents.BEFORE_COUNCIL),
                        List.of(PROJECT, "item"),
                        List.of("sha256", BODY, NUMBER),
                        EACH,
                        sheets("s.item, " + FINGERPRINT + " AS sha256, " + OTHER_BODY, "s.item IS NOT NULL")),
                // The sheet is the only evidence that advisers receive.
                new Comparison(
                        SHEET,
                        Set.of(CouncilAuditEvents.OPINIONS_ASKED),
                        List.of(PROJECT, "request"),
                        List.of(EVIDENCE, BODY, NUMBER),
                        COPY,
                        sheets(
                                "s.request, s.body, jsonb_build_array(" + FINGERPRINT + ") AS \"evidence:json\"",
                                "s.request IS NOT NULL"),
                        (event, evidence) ->
                                evidence instanceof Map<?, ?> papers ? new ArrayList<>(papers.values()) : evidence),
                new Comparison(
                                "budget",
                                BUDGETED,
                                List.of(PROJECT),
                                List.of("total", "parts", ProjectAuditWriter.RELEASED_AT),
                                LAST,
                                of("""
                                        SELECT p.id AS project, p.initiative,
                                          (SELECT coalesce(sum(b.amount), 0) FROM project_part b WHERE b.project = p.id) AS total,
                                          (SELECT coalesce(jsonb_agg(jsonb_build_object('purpose', b.purpose, 'label', b.label,
                                              'amount', b.amount, 'released', b.released_at IS NOT NULL) ORDER BY b.position), '[]')
                                            FROM project_part b WHERE b.project = p.id) AS "parts:json",
                                          (SELECT coalesce(jsonb_agg(b.released_at ORDER BY b.position), '[]')
                                            FROM project_part b WHERE b.project = p.id AND b.released_at IS NOT NULL) AS "releasedAt:json"
                                        FROM project p
                                        """, AuditedRows.moments(ProjectAuditWriter.RELEASED_AT)))
                        .since("parts", ProjectAuditWriter.RELEASED_AT));
    }

    private List<Comparison> spendingComparisons() {
        return List.of(
                new Comparison(
                                SPENDING,
                                Set.of(SharedAuditEvents.PROJECT_MONEY_SPENT),
                                List.of(PROJECT),
                                List.of(
                                        "amount",
                                        "payee",
                                        "concept",
                                        "spentOn",
                                        "documents",
                                        "spentFor",
                                        "contractNumber",
                                        "invoiceNumber",
                                        "budgetLine",
                                        ExpenseActions.AUDITED,
                                        "recordedAt",
                                        AUTHOR),
                                EACH,
                                spendings(SHARED_EXPENSES, "s.amount, s.spent_on AS \"spentOn\""))
                        .since(
                                "documents",
                                "spentFor",
                                "recordedAt",
                                "contractNumber",
                                "invoiceNumber",
                                "budgetLine",
                                ExpenseActions.AUDITED)
                        .listedBy(EXPENSE),
                new Comparison(
                                SPENDING,
                                Set.of(SharedAuditEvents.CONTRIBUTION_SPENT),
                                List.of("contribution"),
                                List.of(
                                        PROJECT,
                                        "moved",
                                        "payee",
                                        "concept",
                                        "day",
                                        "documents",
                                        "spentFor",
                                        "recordedAt",
                                        "contractNumber",
                                        "invoiceNumber",
                                        "budgetLine",
                                        ExpenseActions.AUDITED,
                                        AUTHOR),
                                SOME,
                                spendings(COPIED_EXPENSES, "s.amount AS moved, s.spent_on AS day"))
                        .since(
                                PROJECT,
                                "payee",
                                "documents",
                                "recordedAt",
                                "contractNumber",
                                "invoiceNumber",
                                "budgetLine",
                                ExpenseActions.AUDITED)
                        .listedBy(EXPENSE));
    }

    private static String sheetEntry(String sheet) {
        return SHEET_ENTRY.formatted(sheet, ProjectAuditEvents.BEFORE_COUNCIL, CouncilAuditEvents.OPINIONS_ASKED);
    }

    private Rows sheets(String columns, String which) {
        return of("SELECT s.project, p.initiative, " + OTHER_NUMBER + columns
                + " FROM project_sheet s JOIN project p ON p.id = s.project WHERE " + which);
    }

    /** The two kinds of audit entry use different field names for the same values. */
    private Rows spendings(String expenses, String columns) {
        return of(
                "SELECT s.id AS expense, s.project, s.contribution, s.payee, s.concept, s.evidence AS \"documents:json\", p.initiative,"
                        + " s.contract_number AS \"contractNumber\", s.invoice_number AS \"invoiceNumber\", s.budget_line AS \"budgetLine\","
                        + " s.action AS \"paidAction\", s.purpose AS \"spentFor\", s.recorded_at AS \"recordedAt\", s.recorded_by AS actor, "
                        + columns
                        + " FROM (" + expenses + ") s JOIN project p ON p.id = s.project ORDER BY s.recorded_at, s.id");
    }

    private Rows of(String query) {
        return of(query, values -> {});
    }

    private Rows of(String query, Consumer<Map<String, @Nullable Object>> derive) {
        return rows.of("/projects/{id}", PROJECT, query, derive);
    }
}
