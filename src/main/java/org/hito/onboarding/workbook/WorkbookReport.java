package org.hito.onboarding.workbook;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.onboarding.past.HistoricalDataProblems;
import org.hito.onboarding.workbook.WorkbookPreview.Fault;
import org.hito.platform.problem.ConfirmationRequired;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.ImportWarning;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.ProblemGroup;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.mapping.Remark;
import org.hito.spreadsheet.mapping.RowRanges;
import org.hito.spreadsheet.table.Sheet;
import org.springframework.context.MessageSource;

/** Collects the errors and warnings found while an initiative is imported from a workbook. */
final class WorkbookReport implements HistoricalDataProblems {

    static final String CONFIRM = "confirm.";

    private record Subject(String code, String sheet, String heading) {}

    private final MessageSource texts;
    private final Answers answers;
    private final List<Fault> faults = new ArrayList<>();
    private final List<ProblemGroup.Occurrence> occurrences = new ArrayList<>();
    private final List<Remark> remarks;
    private final Map<Subject, List<Integer>> notedRows = new LinkedHashMap<>();

    WorkbookReport(Mapping mapping, MessageSource texts) {
        this.texts = texts;
        answers = mapping.answers();
        remarks = new ArrayList<>(mapping.remarks());
        mapping.problems().forEach(it -> fault("", 0, "", it, ""));
        mapping.sheets()
                .forEach(mapped -> mapped.openQuestions()
                        .forEach(it -> fault(
                                mapped.sheet().name(),
                                it.rows().stream().min(Integer::compare).orElse(0),
                                "",
                                it.problem(),
                                "")));
    }

    @Override
    public void fault(String sheet, int row, String column, Message message, String cell) {
        String text = message.in(texts);
        faults.add(new Fault(sheet, row, column, text));
        occurrences.add(new ProblemGroup.Occurrence(
                row, column.isEmpty() || column.equals(sheet) ? sheet : sheet + " · " + column, text, cell));
    }

    void skip(String code, String sheet, Sheet.Line line) {
        note(code, sheet, "", line.number());
    }

    void note(CellAnswer.Note note, String sheet, FieldCell cell) {
        note(note.name(), sheet, cell.heading(), cell.line().number());
    }

    @Override
    public void note(String code, String sheet, String column, int row) {
        notedRows
                .computeIfAbsent(new Subject(code, sheet, column), it -> new ArrayList<>())
                .add(row);
    }

    @Override
    public void remark(Remark remark) {
        remarks.add(remark);
    }

    boolean hasFaults() {
        return !faults.isEmpty();
    }

    /** What a form would have to confirm is a question here. */
    void warn(String code, String text) {
        Question.Option accept = new Question.Option(Question.ENTRY, Message.of("import.question.rows.import"));
        Question question = Question.of(CONFIRM + code, Message.text(text), List.of(accept), answers)
                .withCode(code);
        if (ConfirmationRequired.CODES.contains(code) && question.open()) {
            fault("", 0, "", question.problem(), "");
            remarks.add(question.unanswered());
        } else {
            remarks.add(Remark.of(code, Message.text(text)));
        }
    }

    List<Fault> faults() {
        return faults;
    }

    List<ProblemGroup> problems() {
        return ProblemGroup.of(occurrences.stream());
    }

    List<ImportWarning> warnings() {
        Stream<Remark> notes = notedRows.entrySet().stream().map(it -> remark(it.getKey(), it.getValue()));
        return Stream.concat(remarks.stream(), notes).map(it -> it.in(texts)).toList();
    }

    private static Remark remark(Subject subject, List<Integer> rows) {
        Message text = Message.of("creation.arrival.warning." + subject.code(), RowRanges.of(rows), subject.heading());
        return Remark.of(subject.code(), text).inSheet(subject.sheet()).inRows(rows);
    }
}
