package org.hito.finance.statement;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.annulment.Annulments;
import org.hito.audit.Comparison;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.RetentionClass;
import org.hito.finance.FinanceAuditEvents;
import org.springframework.stereotype.Component;

/**
 * Declares the record type (entity metadata) for funders' issued statements. One can cover several initiatives, so its audit
 * entries are in the system log, which only auditors read.
 */
@Component
class StatementRecords implements RecordDeclaration {

    static final String ID = "issuedStatement";
    static final String NUMBER = "number";
    static final String FIGURES_HASH = "figuresHash";

    private static final String PAGE = "/actors/{id}/statement";
    private static final String ORGANISATION = "organisation";

    static final RecordType<IssuedStatement> TYPE = RecordType.<IssuedStatement>communityWide(
                    IssuedStatement.TYPE, "finance_statement")
            .parts("finance_statement_file")
            .readableBy(ReadRule.AUDITORS)
            .shownWithin(PAGE, ORGANISATION)
            .notSearchable("The statement page of its funder lists it")
            .events(FinanceAuditEvents.STATEMENT_ISSUED)
            .retainedAs(RetentionClass.MONEY)
            .identifiedBy(ID, IssuedStatement::id)
            .audited(NUMBER, NUMBER, IssuedStatement::number)
            .auditedOrganisation(ORGANISATION, ORGANISATION, IssuedStatement::organisation)
            .audited("from", "first_day", IssuedStatement::firstDay)
            .audited("until", "last_day", IssuedStatement::lastDay)
            .audited("coveredInitiatives", "array_to_string(initiatives, ', ')", it -> joined(it.initiatives()))
            .audited("chosenContributions", "array_to_string(chosen, ', ')", it -> joined(it.chosen()))
            .audited("pdfHash", "pdf_sha256", IssuedStatement::pdfSha256)
            .audited("xlsxHash", "xlsx_sha256", IssuedStatement::xlsxSha256)
            .audited("jsonHash", "json_sha256", IssuedStatement::jsonSha256)
            .audited("issuedAt", "at", IssuedStatement::at)
            .recordedBy("person");

    private static final String CONTENT = """
            SELECT s.id AS "issuedStatement", s.organisation, f.*,
              encode(sha256(convert_to(s.figures || s.reported, 'UTF8')), 'hex') AS "figuresHash"
            FROM finance_statement s CROSS JOIN LATERAL (
              SELECT min(encode(sha256(content), 'hex')) FILTER (WHERE format = 'PDF') AS "pdfHash",
                min(encode(sha256(content), 'hex')) FILTER (WHERE format = 'XLSX') AS "xlsxHash",
                min(encode(sha256(content), 'hex')) FILTER (WHERE format = 'JSON') AS "jsonHash"
              FROM finance_statement_file WHERE statement = s.id) f
            """;

    /** The page is the funder's, which a merge changes, so the statement alone identifies its annulment. */
    private static final String ANNULMENTS = """
            SELECT a.record AS annulled, s.organisation, a.grounds, a.at AS "annulledAt", a.person AS actor
            FROM annulment a JOIN finance_statement s ON s.id = a.record WHERE a.type = 'statement'
            """;

    private final AuditedRows rows;

    StatementRecords(AuditedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(
                TYPE.comparedBy(() -> List.of(content())),
                RecordType.withoutTable("statement-annulment")
                        .readableBy(ReadRule.AUDITORS)
                        .events(FinanceAuditEvents.STATEMENT_ANNULLED)
                        .retainedAs(RetentionClass.MONEY)
                        .comparedBy(() -> List.of(annulments())));
    }

    private Comparison content() {
        return new Comparison(
                IssuedStatement.TYPE,
                Set.of(FinanceAuditEvents.STATEMENT_ISSUED),
                List.of(ID),
                List.of("pdfHash", "xlsxHash", "jsonHash", FIGURES_HASH),
                Comparison.Match.LAST,
                rows.of(PAGE, ORGANISATION, CONTENT));
    }

    private Comparison annulments() {
        return new Comparison(
                Annulments.COMPARISON,
                Set.of(FinanceAuditEvents.STATEMENT_ANNULLED),
                List.of("annulled"),
                List.of("grounds", "annulledAt", Comparison.AUTHOR),
                Comparison.Match.LAST,
                rows.of(PAGE, ORGANISATION, ANNULMENTS),
                Comparison.Reading::unlessErased);
    }

    private static String joined(List<UUID> ids) {
        return ids.stream().map(UUID::toString).collect(Collectors.joining(", "));
    }
}
