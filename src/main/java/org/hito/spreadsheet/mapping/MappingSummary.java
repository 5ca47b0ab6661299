package org.hito.spreadsheet.mapping;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.context.MessageSource;

/**
 * The summary of a {@link Mapping} that the preview shows. It is stored with the upload, so that a preview need not parse
 * the file again.
 */
public record MappingSummary(List<SheetSummary> sheets, List<Remark> remarks) {

    public record SheetSummary(String name, List<Entry> entries) {}

    /** Columns with their field, or a question with its answer. */
    public record Entry(Message subject, Message meaning) {}

    public static MappingSummary of(Mapping mapping) {
        return new MappingSummary(
                mapping.sheets().stream()
                        .map(it -> new SheetSummary(it.sheet().name(), entries(it, it.questions())))
                        .toList(),
                mapping.remarks());
    }

    private static List<Entry> entries(MappedSheet sheet, List<Question> questions) {
        Stream<Entry> columns = sheet.target().fields().stream()
                .filter(it -> sheet.has(it.key()))
                .sorted(Comparator.comparing(it -> sheet.columns(it.key()).get(0)))
                .map(it -> new Entry(Message.text(sheet.span(sheet.columns(it.key()))), it.label()));
        Stream<Entry> answers = questions.stream()
                .flatMap(question -> question.allChosen().stream().map(it -> new Entry(question.text(), it.label())));
        return Stream.concat(columns, answers).toList();
    }

    public List<ImportWarning> warnings(MessageSource texts) {
        return remarks.stream().map(it -> it.in(texts)).toList();
    }
}
