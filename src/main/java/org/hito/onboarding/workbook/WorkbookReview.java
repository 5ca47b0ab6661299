package org.hito.onboarding.workbook;

import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.onboarding.past.HistoricalDataSchema;
import org.hito.onboarding.past.RowDecisions;
import org.hito.platform.text.NameNormaliser;
import org.hito.results.importing.GroupChoice;
import org.hito.results.indicator.Indicator;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.mapping.Remark;
import org.hito.spreadsheet.table.Sheet;

/** Compares the rows of a workbook with each other, asks about the doubtful ones and applies the answers. */
final class WorkbookReview implements RowDecisions {

    private static final String NEW = "NEW";

    /** The doubts of one sheet by row number, its questions about contributors by the name as written, and those about several rows. */
    private record Findings(Map<Integer, RowDoubt> doubts, Map<String, Question> names, List<Question> shared) {}

    private final IdentityHashMap<Sheet, Findings> findings = new IdentityHashMap<>();
    private final List<WorkbookRow> rows;
    private final Set<String> formContributors;

    /** @param registered the names of the organisations that the initiative already has */
    WorkbookReview(
            List<WorkbookRow> rows, List<String> registered, List<Indicator> indicators, HistoricalDataSchema past) {
        this.rows = rows;
        rows.stream().filter(it -> it.line().struckOut()).forEach(it -> add(RowDoubt.of(it, "STRUCK_OUT_ROW")));
        askAboutNames(registered);
        kept().collect(Collectors.groupingBy(WorkbookRow::sheetNumber))
                .values()
                .forEach(it -> askAboutGroups(it, past.groupColumns(it.get(0).mapped())));
        OtherUnits.in(kept().toList(), indicators)
                .forEach((question, same) ->
                        of(same.get(0).mapped().sheet()).shared().add(question));
        formContributors = kept().filter(it -> it.isPledge() && !it.isIn(WorkbookRow.PLEDGES))
                .map(this::contributorKey)
                .collect(Collectors.toSet());
        pledgesByContributor().forEach(it -> RepeatedPledges.identical(it).forEach(this::add));
        pledgesByContributor().forEach(it -> RepeatedPledges.sums(it).forEach(this::add));
        pledgesByContributor().forEach(it -> RepeatedPledges.acrossSheets(it).forEach(this::add));
        SmallAmounts.in(kept().toList()).forEach(this::add);
    }

    private void add(RowDoubt doubt) {
        of(doubt.row().mapped().sheet())
                .doubts()
                .merge(doubt.row().line().number(), doubt, (first, next) -> next.certain() ? next : first);
    }

    private void askAboutGroups(List<WorkbookRow> ofSheet, List<Integer> columns) {
        if (columns.isEmpty()) {
            return;
        }
        WorkbookRow first = ofSheet.get(0);
        GroupChoice groups = new GroupChoice(
                GroupChoice.KEY + "." + first.sheetNumber(),
                ofSheet.stream().map(it -> it.groupedBy(columns)).toList(),
                first.mapped().answers());
        groups.question().ifPresent(of(first.mapped().sheet()).shared()::add);
        ofSheet.stream()
                .filter(it -> groups.skips(it.groupedBy(columns)))
                .forEach(it -> add(RowDoubt.of(it, "OTHER_GROUP").asCertain()));
    }

    private void askAboutNames(List<String> registered) {
        KnownNames known = new KnownNames();
        registered.forEach(known::add);
        kept().filter(it -> it.isIn(FormVocabulary.ACTORS)).forEach(it -> known.add(it.text("name")));
        for (WorkbookRow row : kept().filter(it -> !it.contributor().isEmpty()).toList()) {
            List<String> candidates = known.candidates(row.contributor());
            if (candidates.isEmpty()) {
                known.add(row.contributor());
            } else {
                of(row.mapped().sheet()).names().putIfAbsent(row.contributor(), nameQuestion(row, candidates));
            }
        }
    }

    private static Question nameQuestion(WorkbookRow row, List<String> candidates) {
        String key = "organisation." + row.sheetNumber() + "." + row.line().number();
        return new Question(
                        key,
                        Message.of("past.review.name", row.contributor()),
                        Stream.concat(
                                        candidates.stream()
                                                .map(it -> new Question.Option(
                                                        NameNormaliser.of(it).replace(' ', '-'), Message.text(it))),
                                        Stream.of(new Question.Option(NEW, Message.of("past.review.name.new"))))
                                .toList(),
                        row.mapped().answers().get(key))
                .inRows(List.of(row.line().number()));
    }

    private Collection<List<WorkbookRow>> pledgesByContributor() {
        return kept().filter(it -> it.isPledge() && it.amount("amount").signum() > 0)
                .collect(Collectors.groupingBy(it -> it.currency("amount") + contributorKey(it)))
                .values();
    }

    private Stream<WorkbookRow> kept() {
        return rows.stream().filter(it -> !leavesOut(it.mapped().sheet(), it.line()));
    }

    Stream<Question> questions(Sheet sheet) {
        return Stream.of(
                        of(sheet).names().values().stream(),
                        of(sheet).shared().stream(),
                        of(sheet).doubts().values().stream()
                                .filter(it -> !it.certain())
                                .map(RowDoubt::question))
                .flatMap(it -> it);
    }

    Stream<Remark> leftOut(Sheet sheet) {
        return of(sheet).doubts().values().stream().filter(RowDoubt::leavesOut).map(RowDoubt::leftOut);
    }

    boolean asksAbout(String name) {
        return findings.values().stream().anyMatch(it -> it.names().containsKey(name));
    }

    @Override
    public boolean leavesOut(Sheet sheet, Sheet.Line line) {
        RowDoubt doubt = of(sheet).doubts().get(line.number());
        return (doubt != null && doubt.leavesOut())
                || of(sheet).shared().stream().anyMatch(it -> it.leavesOut(line.number()));
    }

    @Override
    public String contributor(Sheet sheet, String written) {
        return Optional.ofNullable(of(sheet).names().get(written))
                .flatMap(Question::chosen)
                .filter(it -> !it.value().equals(NEW))
                .map(it -> it.label().key())
                .orElse(written);
    }

    @Override
    public boolean isComparedWithForm(String contributor) {
        return formContributors.contains(NameNormaliser.withoutLegalForm(contributor));
    }

    private String contributorKey(WorkbookRow row) {
        return NameNormaliser.withoutLegalForm(contributor(row.mapped().sheet(), row.contributor()));
    }

    private Findings of(Sheet sheet) {
        return findings.computeIfAbsent(
                sheet, it -> new Findings(new TreeMap<>(), new LinkedHashMap<>(), new ArrayList<>()));
    }
}
