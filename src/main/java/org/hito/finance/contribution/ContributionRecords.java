package org.hito.finance.contribution;

import static org.hito.audit.Comparison.AUTHOR;
import static org.hito.audit.Comparison.Match.COPY;
import static org.hito.audit.Comparison.Match.EACH;
import static org.hito.audit.Comparison.Match.LAST;
import static org.hito.audit.Comparison.STATUS;
import static org.hito.audit.record.ReadRule.READERS;
import static org.hito.audit.record.ReadRule.TEAM;
import static org.hito.audit.record.RetentionClass.MONEY;

import java.util.List;
import java.util.Set;
import org.hito.annulment.Annulments;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.SharedAuditEvents;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.LoggedVersions;
import org.hito.audit.record.MergedOrganisationIds;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.PageFiles;
import org.hito.audit.record.PublishedEvents;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.finance.FinanceAuditEvents;
import org.hito.finance.ledger.ExpenseActions;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.Movement;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Declares the record types (entity metadata) for organisations' contributions, with their receipts and expenses, and
 * for an initiative's planned budget.
 */
@Component
class ContributionRecords implements RecordDeclaration {

    private static final String ID = "contribution";

    private static final String RECEIPT = "receipt";
    private static final String EXPENSE = "expense";
    private static final String RECORDED = "recordedAt";
    /** The entries that hold all terms of a pledge. */
    private static final Set<String> TERMS = Set.of(
            FinanceAuditEvents.CONTRIBUTION_AMENDED,
            FinanceAuditEvents.APPLICATION_RECORDED,
            FinanceAuditEvents.APPLICATION_AWARDED,
            FinanceAuditEvents.APPLICATION_REFUSED,
            FinanceAuditEvents.CONTRIBUTION_RECORDED,
            FinanceAuditEvents.CONTRIBUTION_CHANGED,
            FinanceAuditEvents.CONTRIBUTION_CORRECTED,
            SharedAuditEvents.CONTRIBUTION_RESCHEDULED);

    private static final List<String> GIVEN_IN_KIND = List.of("quantity", "unit", "valuation", "documents");

    private static final String OF_PROJECT =
            "SELECT 'initiative:' || initiative, '/contributions/' || id FROM contribution WHERE project = :id";
    private static final String OF_ORGANISATION =
            "SELECT '/contributions/' || id FROM contribution WHERE organisation = :id";

    private static final String OF_MOVEMENT = """
            SELECT '/contributions/' || contribution FROM contribution_movement WHERE id = :id
            UNION ALL SELECT '/projects/' || project FROM project_spending WHERE id = :id
            """;

    /** The comparisons behind the ledger and its totals. */
    private static final String[] LEDGER = {ID, RECEIPT, EXPENSE, "spending", Annulments.COMPARISON};

    private static final LoggedVersions PLEDGE_VERSIONS = LoggedVersions.ofSameRecord(
            TERMS,
            ID,
            "name",
            "amount",
            "currency",
            "purpose",
            "due",
            "from",
            "until",
            "signed",
            "pledgedOn",
            "project",
            "decisionDue",
            "contributionSource",
            "inKind",
            "quantity",
            "unit",
            "valuation",
            "documents");

    private static final LoggedVersions MOVEMENT_VERSIONS = LoggedVersions.ofReplacedRecord(
            Set.of(
                    FinanceAuditEvents.CONTRIBUTION_RECEIVED,
                    SharedAuditEvents.CONTRIBUTION_SPENT,
                    FinanceAuditEvents.CONTRIBUTION_REFUNDED),
            Set.of(RECEIPT, EXPENSE),
            "moved",
            "day",
            "concept",
            "payee",
            "contractNumber",
            "invoiceNumber",
            "budgetLine",
            "spentFor",
            ExpenseActions.AUDITED,
            ContributionAuditWriter.ADDITIONAL,
            "documents");

    private final AuditedRows rows;
    private final JdbcClient jdbc;
    private final ContributionList contributions;

    ContributionRecords(AuditedRows rows, JdbcClient jdbc, ContributionList contributions) {
        this.rows = rows;
        this.jdbc = jdbc;
        this.contributions = contributions;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(
                RecordType.of("contribution", "contribution")
                        .searchable(Searchable.of(
                                        "expense",
                                        "contribution_movement it JOIN contribution c ON c.id = it.contribution"
                                                + " AND c.project IS NULL AND it.kind = 'SPENT' AND NOT it.undone AND "
                                                + Annulments.notAnnulled(LedgerEntry.TYPE, "it.id"),
                                        "it.concept",
                                        "/contributions/{c.id}")
                                .matching(
                                        "it.concept || ' ' || coalesce(it.payee, '') || ' ' || coalesce(it.contract_number, '') || ' ' || coalesce(it.invoice_number, '')")
                                .inInitiative("c.initiative")
                                .noting("it.payee")
                                .dated("it.day"))
                        .searchable(Searchable.of(
                                        "contribution",
                                        "contribution it JOIN organisation o ON o.id = it.organisation AND it.project IS NULL AND "
                                                + Annulments.notAnnulled(Contribution.TYPE, "it.id"),
                                        "it.purpose",
                                        "/contributions/{it.id}")
                                .matching("it.purpose", Searchable.ORGANISATION)
                                .noting("o.name"))
                        .parts("contribution_movement", "contribution_change", "resource_plan")
                        .notCompared(
                                "voucher numbers, and what an accounting import remembers, with the day up to which it compared",
                                "They come from a file that Hito does not keep. The entries are compared.")
                        .refersTo("project", Annulments.notAnnulled(Contribution.TYPE, "it.id"))
                        .readableBy(TEAM)
                        .events(
                                FinanceAuditEvents.CONTRIBUTION_CHANGED,
                                FinanceAuditEvents.CONTRIBUTION_AMENDED,
                                FinanceAuditEvents.APPLICATION_RECORDED,
                                FinanceAuditEvents.APPLICATION_AWARDED,
                                FinanceAuditEvents.APPLICATION_REFUSED,
                                FinanceAuditEvents.CONTRIBUTION_DROPPED,
                                SharedAuditEvents.CONTRIBUTION_RECEIPT_REFUSED,
                                FinanceAuditEvents.CONTRIBUTION_RECEIVED,
                                FinanceAuditEvents.CONTRIBUTION_RECORDED,
                                SharedAuditEvents.CONTRIBUTION_SPENDING_REFUSED,
                                SharedAuditEvents.CONTRIBUTION_SPENT,
                                FinanceAuditEvents.CONTRIBUTION_WITHDRAWN,
                                FinanceAuditEvents.CONTRIBUTION_CORRECTED,
                                SharedAuditEvents.CONTRIBUTION_RESCHEDULED,
                                FinanceAuditEvents.CONTRIBUTION_WRITTEN_OFF,
                                FinanceAuditEvents.CONTRIBUTION_ANNULLED,
                                FinanceAuditEvents.CONTRIBUTION_REMOVED,
                                FinanceAuditEvents.CONTRIBUTION_REFUNDED,
                                FinanceAuditEvents.CONTRIBUTION_WRITE_OFF_ANNULLED,
                                SharedAuditEvents.CONTRIBUTION_MOVEMENT_ANNULLED)
                        .with(contributionEvents())
                        .with(PLEDGE_VERSIONS)
                        .with(MOVEMENT_VERSIONS)
                        .retainedAs(MONEY)
                        .ownedBy("initiative")
                        .referencesOrganisation("organisation")
                        .page("/contributions/{id}")
                        .listedOn("/initiatives/{id}/funding")
                        .titledByNameOf("organisation", "organisation")
                        .linkedBy("contribution", 70, contributions::readable)
                        .files(PageFiles.of("/contributions/{id}", """
                                SELECT id, initiative, evidence AS files FROM contribution
                                UNION ALL SELECT c.id, c.initiative, m.evidence
                                  FROM contribution c JOIN contribution_movement m ON m.contribution = c.id AND NOT m.undone
                                """))
                        .shownOn(PageContent.initiative("/initiatives/{id}/funding", LEDGER))
                        .shownOn(PageContent.initiative("/initiatives/{id}/movements", LEDGER))
                        .shownOn(PageContent.list("/movements", LEDGER))
                        .shownOn(PageContent.known("/movements/{id}", OF_MOVEMENT, LEDGER))
                        .shownOn(PageContent.compared(
                                "/projects/{id}", OF_PROJECT, ID, RECEIPT, EXPENSE, Annulments.COMPARISON))
                        .shownOn(PageContent.known(
                                "/actors/{id}", OF_ORGANISATION, ID, RECEIPT, EXPENSE, Annulments.COMPARISON))
                        .shownOn(PageContent.known(
                                "/actors/{id}/contributions",
                                OF_ORGANISATION,
                                ID,
                                RECEIPT,
                                EXPENSE,
                                Annulments.COMPARISON))
                        .shownOn(PageContent.known(
                                "/contributions/{id}",
                                "SELECT '/actors/' || organisation FROM contribution WHERE id = :id",
                                "organisation"))
                        .shownOn(PageContent.known(
                                "/initiatives/{id}/funding",
                                "SELECT '/actors/' || organisation FROM contribution WHERE initiative = :id",
                                "organisation"))
                        .shownOn(PageContent.known(
                                "/projects/{id}",
                                "SELECT '/actors/' || organisation FROM contribution WHERE project = :id",
                                "organisation"))
                        .comparedBy(() -> exceptRemoved(comparisons()))
                        .comparedBy(() -> exceptRemoved(ContributionAuditComparisons.of(rows))),
                RecordType.withoutTable("resource-plan")
                        .readableBy(READERS)
                        .events(FinanceAuditEvents.RESOURCES_NEEDED));
    }

    private static PublishedEvents contributionEvents() {
        return PublishedEvents.of("contribution", "/contributions/{contribution}", "contribution", "receipt", "expense")
                .on("pledged", FinanceAuditEvents.CONTRIBUTION_RECORDED, FinanceAuditEvents.APPLICATION_AWARDED)
                .on("applied", FinanceAuditEvents.APPLICATION_RECORDED)
                .on("refused", FinanceAuditEvents.APPLICATION_REFUSED)
                .on(
                        "changed",
                        FinanceAuditEvents.CONTRIBUTION_CHANGED,
                        FinanceAuditEvents.CONTRIBUTION_AMENDED,
                        FinanceAuditEvents.CONTRIBUTION_CORRECTED,
                        SharedAuditEvents.CONTRIBUTION_RESCHEDULED,
                        FinanceAuditEvents.CONTRIBUTION_WRITTEN_OFF,
                        FinanceAuditEvents.CONTRIBUTION_WRITE_OFF_ANNULLED)
                .on("annulled", FinanceAuditEvents.CONTRIBUTION_ANNULLED)
                .on("movement-annulled", SharedAuditEvents.CONTRIBUTION_MOVEMENT_ANNULLED)
                .on("received", FinanceAuditEvents.CONTRIBUTION_RECEIVED)
                .on("refunded", FinanceAuditEvents.CONTRIBUTION_REFUNDED)
                .on("expense-recorded", SharedAuditEvents.CONTRIBUTION_SPENT)
                .on("withdrawn", FinanceAuditEvents.CONTRIBUTION_WITHDRAWN, FinanceAuditEvents.CONTRIBUTION_DROPPED)
                .visibleToTeam();
    }

    private static List<Comparison> exceptRemoved(List<Comparison> comparisons) {
        return comparisons.stream()
                .map(it -> it.amendedBy(AnnulledPledges.REMOVALS))
                .toList();
    }

    private List<Comparison> comparisons() {
        return List.of(
                new Comparison(
                                ID,
                                TERMS,
                                List.of(ID),
                                List.of(
                                        "amount",
                                        "currency",
                                        "purpose",
                                        "due",
                                        "from",
                                        "until",
                                        "promisedAt",
                                        "signed",
                                        "pledgedOn",
                                        "firstDue",
                                        "application",
                                        "decisionDue"),
                                LAST,
                                of("""
                                        SELECT id AS contribution, initiative, amount, currency, purpose, due, valid_from AS "from", until,
                                          promised_at AS "promisedAt", signed,
                                          pledged_on AS "pledgedOn", first_due AS "firstDue", application, decision_due AS "decisionDue"
                                        FROM contribution
                                        """))
                        .since("due", "from", "until", "promisedAt", "signed", "pledgedOn", "firstDue"),
                new Comparison(
                                ID,
                                TERMS,
                                List.of(ID),
                                List.of("organisation"),
                                COPY,
                                of("SELECT id AS contribution, initiative, organisation FROM contribution"),
                                new MergedOrganisationIds(jdbc))
                        .since("organisation"),
                new Comparison(
                        ID,
                        Set.of(
                                FinanceAuditEvents.CONTRIBUTION_RECORDED,
                                FinanceAuditEvents.CONTRIBUTION_WITHDRAWN,
                                FinanceAuditEvents.APPLICATION_RECORDED,
                                FinanceAuditEvents.CONTRIBUTION_DROPPED),
                        List.of(ID),
                        List.of(STATUS),
                        COPY,
                        of("""
                                SELECT id AS contribution, initiative, CASE WHEN withdrawn_at IS NOT NULL THEN 'WITHDRAWN' END AS status
                                FROM contribution
                                """),
                        (event, value) -> event.endsWith("-recorded") ? null : "WITHDRAWN"),
                new Comparison(
                                ID,
                                Set.of(
                                        FinanceAuditEvents.CONTRIBUTION_WITHDRAWN,
                                        FinanceAuditEvents.CONTRIBUTION_DROPPED),
                                List.of(ID),
                                List.of(ContributionAuditWriter.WITHDRAWN_AT),
                                COPY,
                                of("""
                                        SELECT id AS contribution, initiative, withdrawn_at AS "withdrawnAt" FROM contribution WHERE withdrawn_at IS NOT NULL
                                        """))
                        .since(ContributionAuditWriter.WITHDRAWN_AT),
                // includes receipts declared in the pledge's own form, which have no audit entry
                new Comparison(
                                ID,
                                Set.of(
                                        FinanceAuditEvents.CONTRIBUTION_RECORDED,
                                        FinanceAuditEvents.CONTRIBUTION_CHANGED,
                                        FinanceAuditEvents.CONTRIBUTION_RECEIVED,
                                        FinanceAuditEvents.CONTRIBUTION_AMENDED,
                                        FinanceAuditEvents.APPLICATION_RECORDED,
                                        SharedAuditEvents.CONTRIBUTION_SPENT,
                                        FinanceAuditEvents.CONTRIBUTION_REFUNDED,
                                        SharedAuditEvents.CONTRIBUTION_MOVEMENT_ANNULLED),
                                List.of(ID),
                                List.of("received", "project"),
                                LAST,
                                of("""
                                        SELECT c.id AS contribution, c.initiative, c.project,
                                          (SELECT coalesce(sum(m.amount), 0) FROM contribution_movement m
                                           WHERE m.contribution = c.id AND m.kind = 'RECEIVED' AND NOT m.undone AND %s) AS received
                                        FROM contribution c
                                        """.formatted(Annulments.notAnnulled(LedgerEntry.TYPE, "m.id"))))
                        .since("received", "project")
                        .listedBy(ID),
                new Comparison(
                                ID,
                                TERMS,
                                List.of(ID),
                                List.of("contributionSource", "inKind", "receivedAs", "receivedBy"),
                                COPY,
                                of("""
                                        SELECT c.id AS contribution, c.initiative, c.source AS "contributionSource", c.in_kind AS "inKind",
                                          coalesce(told.movements, '[]') AS "receivedAs:json", coalesce(told.people, '[]') AS "receivedBy:json"
                                        FROM contribution c CROSS JOIN LATERAL (
                                          SELECT jsonb_agg(jsonb_strip_nulls(jsonb_build_object('day', m.day, 'concept', m.concept, 'payee', m.payee))
                                              ORDER BY m.day, m.recorded_at, m.id) AS movements,
                                            jsonb_agg(coalesce(m.recorded_by::text, '') ORDER BY m.day, m.recorded_at, m.id) AS people
                                          FROM contribution_movement m
                                          WHERE m.contribution = c.id AND NOT m.undone AND m.told_by NOT IN ('%s', '%s', '%s')) told
                                        """.formatted(
                                                MovementRecorder.form(Movement.Kind.RECEIVED),
                                                MovementRecorder.form(Movement.Kind.SPENT),
                                                Refunds.FORM)))
                        .since("contributionSource", "inKind", "receivedAs", "receivedBy"),
                new Comparison(ID, TERMS, List.of(ID), GIVEN_IN_KIND, COPY, of("""
                                        SELECT id AS contribution, initiative, quantity, unit, valuation, to_jsonb(evidence)::text AS "documents:json"
                                        FROM contribution
                                        """))
                        .since(GIVEN_IN_KIND.toArray(String[]::new)),
                new Comparison(
                                "needs",
                                Set.of(FinanceAuditEvents.RESOURCES_NEEDED),
                                List.of(),
                                List.of("amount", "currency", "years", "toldAt"),
                                LAST,
                                rows.of(
                                        "/initiatives/{id}/funding",
                                        "initiative",
                                        "SELECT initiative, yearly_budget AS amount, currency, years, told_at AS \"toldAt\" FROM resource_plan"))
                        .since("amount", "currency", "years", "toldAt"),
                new Comparison(
                                RECEIPT,
                                Set.of(FinanceAuditEvents.CONTRIBUTION_RECEIVED),
                                List.of(ID),
                                List.of(
                                        "moved",
                                        "day",
                                        "concept",
                                        "payee",
                                        "documents",
                                        RECORDED,
                                        AUTHOR,
                                        ContributionAuditWriter.ADDITIONAL),
                                EACH,
                                movements(Movement.Kind.RECEIVED))
                        .since("documents", RECORDED, ContributionAuditWriter.ADDITIONAL)
                        .listedBy(RECEIPT),
                new Comparison(
                                EXPENSE,
                                Set.of(SharedAuditEvents.CONTRIBUTION_SPENT),
                                List.of(ID),
                                List.of(
                                        "moved",
                                        "day",
                                        "concept",
                                        "payee",
                                        "documents",
                                        RECORDED,
                                        AUTHOR,
                                        "contractNumber",
                                        "invoiceNumber",
                                        "budgetLine",
                                        ExpenseActions.AUDITED),
                                EACH,
                                movements(Movement.Kind.SPENT))
                        .since(
                                "payee",
                                "documents",
                                RECORDED,
                                "contractNumber",
                                "invoiceNumber",
                                "budgetLine",
                                ExpenseActions.AUDITED)
                        .listedBy(EXPENSE),
                new Comparison(
                                RECEIPT,
                                Set.of(FinanceAuditEvents.CONTRIBUTION_REFUNDED),
                                List.of(ID),
                                List.of(
                                        "moved",
                                        "day",
                                        "concept",
                                        "payee",
                                        "documents",
                                        RECORDED,
                                        AUTHOR,
                                        ContributionAuditWriter.TRANSFER),
                                EACH,
                                movements(Movement.Kind.RECEIVED, Refunds.FORM))
                        .listedBy(RECEIPT));
    }

    /** Excludes receipts declared in the pledge's own form, which have no audit entry. */
    private Rows movements(Movement.Kind kind) {
        return movements(kind, MovementRecorder.form(kind));
    }

    private Rows movements(Movement.Kind kind, String form) {
        return of("""
                SELECT m.contribution, c.initiative, m.amount AS moved, m.day, m.concept, m.payee, m.recorded_at AS "recordedAt", m.recorded_by AS actor,
                  m.contract_number AS "contractNumber", m.invoice_number AS "invoiceNumber", m.budget_line AS "budgetLine",
                  to_jsonb(m.evidence)::text AS "documents:json", m.action AS "paidAction", m.transfer_receipt AS "transferReceipt", m.additional,
                  m.id AS receipt, m.id AS expense
                FROM contribution_movement m JOIN contribution c ON c.id = m.contribution
                WHERE m.kind = '%s' AND m.told_by = '%s' AND NOT m.undone ORDER BY m.recorded_at, m.id
                """.formatted(kind, form));
    }

    private Rows of(String query) {
        return rows.of("/contributions/{id}", ID, query);
    }
}
