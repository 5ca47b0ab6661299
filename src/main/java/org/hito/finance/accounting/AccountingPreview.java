package org.hito.finance.accounting;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.finance.accounting.AccountingReport.ReportedRow;
import org.hito.finance.accounting.AccountingReport.RowOutcome;
import org.hito.finance.ledger.Movement;
import org.hito.finance.ledger.Spendings;
import org.hito.platform.problem.ApiWarning;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.ImportWarning;
import org.hito.spreadsheet.mapping.Question;
import org.jspecify.annotations.Nullable;

/** The report on an accounting file, with the questions that its page asks and the figures that lead it. */
public record AccountingPreview(AccountingReport report, List<Question> questions, Answers answers, String titles) {

    private static final int LARGEST = 3;

    /** Warnings that money may be missing, foreign, misdated or without its action. */
    private static final Set<String> URGENT = Set.of(
            "OTHER_TABLE",
            "SHEET",
            "HIDDEN_ROW",
            "SCALED",
            UnusedContent.GROUPS,
            UnusedContent.AMOUNTS,
            UnusedContent.COMMENTS,
            UnusedContent.FOOTNOTE,
            SmallExpenses.CODE,
            RowActions.Result.ACTION_KEPT.name(),
            RowActions.Result.ACTION_UNKNOWN.name(),
            RowActions.Result.ACTION_YEAR_CLOSED.name());

    /** Warnings whose subject has a part of the page to itself. */
    private static final Set<String> SHOWN_ELSEWHERE = Set.of(
            FileCheck.BALANCE,
            FileCheck.TOTAL,
            Question.OPEN,
            "NOT_AN_ENTRY",
            "ENTRY_ANNULLED",
            "TOTAL",
            "FOOTNOTE",
            "REPEATED_HEADING");

    /** By currency and group. Groups without money are left out, except that of the new rows, and the sum of all comes last. */
    public Map<String, Map<String, CashTotal>> totals() {
        Map<String, Map<String, CashTotal>> all = new LinkedHashMap<>(Map.of(Spendings.CURRENCY, report.totals()));
        all.putAll(report.otherCurrencies());
        all.replaceAll((currency, groups) -> {
            Map<String, CashTotal> shown = new LinkedHashMap<>(groups);
            shown.entrySet()
                    .removeIf(it ->
                            it.getValue().equals(CashTotal.ZERO) && !it.getKey().equals(RowOutcome.NEW.name()));
            shown.put("ALL", groups.values().stream().reduce(CashTotal.ZERO, CashTotal::plus));
            return shown;
        });
        return all;
    }

    /** The largest new receipts, and then the largest new expenses. */
    public List<ReportedRow> largest() {
        return Stream.of(Movement.Kind.RECEIVED, Movement.Kind.SPENT)
                .flatMap(kind -> report.with(RowOutcome.NEW).stream()
                        .filter(it -> values(it).kind() == kind)
                        .sorted(Comparator.comparing(
                                        (ReportedRow it) -> values(it).amount())
                                .reversed())
                        .limit(LARGEST))
                .toList();
    }

    /** The new rows that are not among the largest. */
    public List<ConceptTotal> otherConcepts() {
        List<ReportedRow> named = largest();
        return ConceptTotal.of(report.with(RowOutcome.NEW).stream()
                .filter(it -> !named.contains(it))
                .map(AccountingPreview::values)
                .toList());
    }

    private static EntryValues values(ReportedRow row) {
        return Objects.requireNonNull(row.values());
    }

    public List<Question> open() {
        return questions.stream().filter(Question::open).toList();
    }

    public List<Question> answered() {
        return questions.stream().filter(it -> !it.open()).toList();
    }

    public List<ImportWarning> alerts() {
        return report.warnings().stream()
                .filter(it -> URGENT.contains(it.code()))
                .toList();
    }

    public List<ImportWarning> notes() {
        Set<String> ofRows = report.rows().stream()
                .flatMap(it -> it.doubts().stream())
                .map(ApiWarning::code)
                .collect(Collectors.toSet());
        return report.warnings().stream()
                .filter(it -> Stream.of(URGENT, SHOWN_ELSEWHERE, ofRows).noneMatch(codes -> codes.contains(it.code())))
                .toList();
    }

    /** How many recorded expenses get their action. */
    public int assigned() {
        return report.warnings().stream()
                .filter(it -> it.code().equals(RowActions.Result.ACTION_ASSIGNED.name()))
                .mapToInt(it -> it.rows().size())
                .sum();
    }

    public boolean remembered() {
        return answers.get(RememberedAnswers.KEY) != null;
    }

    /** The answer that brings a row back. Null for a row without money. */
    public @Nullable String restoring(AccountingReport.LeftOutRow row) {
        return switch (row.code()) {
            case "BY_HAND" -> RowDecision.AUTO.name();
            case "ANNULLED" -> RowDecision.OTHER_PAYMENT.name();
            case "OTHER_SOURCE", "OTHER_TABLE" -> null;
            default -> row.received().add(row.spent()).signum() == 0 ? null : RowDecision.ENTRY.name();
        };
    }
}
