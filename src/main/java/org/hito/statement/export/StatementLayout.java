package org.hito.statement.export;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.record.KnownDifferences;
import org.hito.finance.ledger.AccountComparisons;
import org.hito.finance.statement.StatementAccount;
import org.hito.finance.statement.StatementScope;
import org.hito.identity.People;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.CommunityProfile;
import org.hito.statement.funder.FunderStatement;
import org.hito.statement.funder.FunderStatement.Funder;
import org.hito.statement.funder.FunderStatement.Outcome;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Lays out a funder's statement as localised text: a heading that says what it covers, and its tables. */
@Component
public class StatementLayout {

    /**
     * @param facts values by label
     * @param warning null unless one of its records is known to differ from the audit log
     * @param tables in the order of reading
     * @param sheets the same tables in the order of the workbook
     */
    public record Content(
            String title,
            Map<String, String> facts,
            @Nullable String warning,
            List<StatementTable> tables,
            List<StatementTable> sheets) {

        /** The totals in cash and in kind, the differences from earlier statements, and the trials that are left out. */
        public List<StatementTable> summary() {
            return tables.subList(0, SUMMARY_TABLES);
        }
    }

    private static final int SUMMARY_TABLES = 4;

    private final StatementText text;
    private final CommunityProfile community;
    private final CommunityCalendar calendar;
    private final KnownDifferences differences;
    private final People people;
    private final TaxIdSetting taxId;
    private final AccountComparisons comparisons;

    StatementLayout(
            StatementText text,
            CommunityProfile community,
            CommunityCalendar calendar,
            KnownDifferences differences,
            TaxIdSetting taxId,
            People people,
            AccountComparisons comparisons) {
        this.text = text;
        this.community = community;
        this.calendar = calendar;
        this.differences = differences;
        this.taxId = taxId;
        this.people = people;
        this.comparisons = comparisons;
    }

    public Content of(FunderStatement statement, StatementScope scope) {
        Funder funder = statement.funder();
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put(
                text.get("statement.funder"),
                funder.name() + (funder.taxId() == null ? "" : " · NIT " + funder.taxId()));
        facts.put(text.get("statement.period"), period(scope));
        facts.put(text.get("statement.covers"), coverage(statement, scope));
        facts.put(
                text.get("statement.issuer"),
                text.get(
                        "statement.issued",
                        community.name() + (taxId.value().isEmpty() ? "" : " · NIT " + taxId.value()),
                        text.day(calendar.today())));
        if (statement.number() != null) {
            facts.put(text.get("statement.serial"), String.valueOf(statement.number()));
            facts.put(text.get("statement.responsible"), people.current().displayName());
        }
        comparisons
                .ofContributions(
                        statement.coveredInitiatives(),
                        statement.contributions().stream()
                                .map(StatementAccount::id)
                                .toList())
                .ifPresent(it -> facts.put(text.get("statement.compared"), it));
        StatementSections sections = new StatementSections(statement, text);
        return new Content(
                text.get("statement.of", funder.name()),
                facts,
                differs(statement) ? differences.warning() : null,
                sections.inReadingOrder(),
                sections.inSheetOrder());
    }

    private String period(StatementScope scope) {
        String end = scope.to() == null
                ? text.get("statement.period.open")
                : text.get("statement.period.to", text.day(scope.to()));
        return scope.from() == null
                ? text.get("statement.period.start", end)
                : text.get("statement.period.from", text.day(scope.from()), end);
    }

    private String coverage(FunderStatement statement, StatementScope scope) {
        if (statement.contributions().isEmpty()) {
            return text.get("statement.covers.none");
        }
        return text.get(
                scope.chosen().isEmpty() ? "statement.covers.listed" : "statement.covers.chosen",
                statement.initiatives().stream().map(Outcome::name).collect(Collectors.joining("; ")));
    }

    /** Any contribution of an initiative counts, because other funders' entries affect the shares. */
    private boolean differs(FunderStatement statement) {
        return Stream.of(
                        statement.contributions().stream().map(it -> "/contributions/" + it.id()),
                        statement.projects().stream().map(it -> "/projects/" + it.id()),
                        statement.initiatives().stream().map(it -> "/initiatives/" + it.id() + "/funding"),
                        statement.initiatives().stream()
                                .flatMap(it -> it.indicators().stream())
                                .map(it -> "/indicators/" + it.id()))
                .flatMap(pages -> pages)
                .anyMatch(page -> !differences.on(page).isEmpty());
    }
}
