package org.hito.finance.accounting;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.finance.accounting.AccountingReport.BalanceCheck;
import org.hito.finance.accounting.AccountingReport.LeftOutRow;
import org.hito.finance.accounting.AccountingReport.ReportedRow;
import org.hito.finance.accounting.AccountingReport.RowOutcome;
import org.hito.finance.ledger.Spendings;
import org.hito.platform.problem.ApiWarning;
import org.hito.spreadsheet.mapping.ImportWarning;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.upload.Upload;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.util.StringUtils;

/** Puts every row of an accounting file into exactly one group, and writes the report. */
final class AccountingOutcome {

    private static final String LEFT_OUT = "LEFT_OUT";

    private final AccountingFileReader file;
    private final LedgerWriter.Written written;
    private final MessageSource texts;
    private final Map<String, Map<String, CashTotal>> totals = new TreeMap<>();
    private final List<LeftOutRow> leftOut = new ArrayList<>();
    private final List<FileCheck> checks;

    AccountingOutcome(AccountingFileReader file, LedgerWriter.Written written, MessageSource texts) {
        this.file = file;
        this.written = written;
        this.texts = texts;
        Map<Integer, RowOutcome> outcomes =
                written.rows().stream().collect(Collectors.toMap(ReportedRow::row, ReportedRow::outcome));
        Map<Integer, String> currencies = file.rows().stream()
                .collect(Collectors.toMap(
                        AccountingRow::number, it -> it.values().currency()));
        CashTotal belonging = CashTotal.ZERO;
        for (FileRow row : file.sheet().rows().all()) {
            RowOutcome outcome = outcomes.get(row.number());
            String currency = currencies.getOrDefault(row.number(), row.currency());
            if (!row.cash().equals(CashTotal.ZERO)) {
                totals.computeIfAbsent(currency, it -> emptyGroups())
                        .merge(outcome == null ? LEFT_OUT : outcome.name(), row.cash(), CashTotal::plus);
            }
            if (outcome == null) {
                leaveOut(row, currency);
            } else if (currency.equals(Spendings.CURRENCY)) {
                belonging = belonging.plus(row.cash());
            }
        }
        checks = new ArrayList<>(file.sheet().checks());
        checks.addAll(AccountantsTotal.compare(file.sheet().cells().sheet().answers(), belonging));
    }

    private void leaveOut(FileRow row, String currency) {
        Message reason = file.leftOut().getOrDefault(row.number(), Message.of("accounting.left-out.ANNULLED"));
        leftOut.add(new LeftOutRow(
                row.number(),
                row.text(),
                row.cash().received(),
                row.cash().spent(),
                currency,
                StringUtils.unqualify(reason.key()),
                reason.in(texts)));
    }

    private static Map<String, CashTotal> emptyGroups() {
        Map<String, CashTotal> groups = new LinkedHashMap<>();
        Stream.of(RowOutcome.values()).forEach(it -> groups.put(it.name(), CashTotal.ZERO));
        groups.put(LEFT_OUT, CashTotal.ZERO);
        return groups;
    }

    /** Those that the preview asks. */
    List<Question> questions() {
        Stream<Question> aboutInvalid = file.sheet().rows().all().stream()
                .filter(it -> file.problems().containsKey(it.number()))
                .flatMap(it -> file.sheet().doubt(it).stream())
                .filter(Question::open);
        return Stream.of(file.sourceQuestions().stream(), written.doubts().stream(), aboutInvalid)
                .flatMap(it -> it)
                .distinct()
                .toList();
    }

    /** @param batch null in a preview, and if nothing was recorded */
    AccountingReport report(Upload upload, @Nullable UUID batch) {
        List<ImportWarning> warnings = new ArrayList<>(upload.mapping().warnings(texts));
        Stream.of(
                        file.remarks().stream(),
                        SmallExpenses.among(
                                file.rows(),
                                written.added().stream().map(ReportedRow::row).collect(Collectors.toSet())),
                        UnusedContent.of(file.sheet()),
                        written.annulledRemark().stream(),
                        written.aboutActions().stream(),
                        checks.stream().filter(it -> !it.agrees()).map(FileCheck::remark),
                        questions().stream().filter(Question::open).map(Question::unanswered))
                .flatMap(it -> it)
                .forEach(it -> warnings.add(it.in(texts)));
        for (ReportedRow row : written.rows().stream()
                .filter(it -> it.outcome() == RowOutcome.NEW)
                .toList()) {
            row.doubts()
                    .forEach(it -> warnings.add(new ImportWarning(
                            it.code(), it.text(), null, List.of(), List.of(row.row()), null, List.of())));
        }
        Map<String, Map<String, CashTotal>> others = new TreeMap<>(totals);
        others.remove(Spendings.CURRENCY);
        return new AccountingReport(
                upload.id(),
                digest(),
                batch == null ? 0 : written.added().size(),
                written.rows(),
                written.missing(),
                warnings,
                totals.getOrDefault(Spendings.CURRENCY, emptyGroups()),
                others,
                leftOut,
                checks.stream()
                        .map(it -> new BalanceCheck(
                                it.agrees(), it.row(), it.text().in(texts)))
                        .toList(),
                batch);
    }

    private String digest() {
        return DigestUtils.sha256Hex(written.added().stream()
                .map(it -> it.values() + " "
                        + it.doubts().stream().map(ApiWarning::code).toList())
                .collect(Collectors.joining("\n")));
    }
}
