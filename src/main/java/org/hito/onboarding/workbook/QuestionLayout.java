package org.hito.onboarding.workbook;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.spreadsheet.mapping.ImportField;
import org.hito.spreadsheet.mapping.ImportTarget;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.mapping.Vocabulary;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.DateColumn;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;

/** The layout of the initiative's sheet that has the questions in one column and their answers in another. */
final class QuestionLayout {

    private static final String QUESTION = "question";
    private static final String ANSWER = "answer";
    /** Row numbers or section names may precede the questions. */
    private static final int COLUMNS_SEARCHED = 3;

    private final Vocabulary<FormField> labels;
    private final FormVocabulary vocabulary;
    private final ImportTarget target;

    QuestionLayout(SheetPart part, FormVocabulary vocabulary, MessageSource texts) {
        Map<String, FormField> byKey = part.fields().stream().collect(Collectors.toMap(FormField::key, it -> it));
        this.vocabulary = vocabulary;
        labels = vocabulary.labels(part).map(byKey::get);
        List<ImportField> fields = Stream.of(QUESTION, ANSWER)
                .map(it -> ImportField.of(it, Message.of("creation.arrival.sheet." + it), ImportField.Type.TEXT)
                        .asRequired())
                .toList();
        Vocabulary<String> headings = new Vocabulary<>();
        fields.forEach(
                it -> headings.add(it.key(), Vocabulary.words(texts, it.label().key() + ".also")));
        target = new ImportTarget("questions", Message.of("creation.arrival.sheet.questions"), fields, headings);
    }

    ImportTarget target() {
        return target;
    }

    /** The first column that names several fields. */
    OptionalInt questionColumn(List<Sheet.Line> rows) {
        return IntStream.range(0, COLUMNS_SEARCHED)
                .filter(column -> labels.count(rows.stream()
                                .limit(Sheet.MOST_TITLES)
                                .map(it -> it.cell(column))
                                .toList())
                        > 1)
                .findFirst();
    }

    List<@Nullable String> proposeColumns(Sheet sheet) {
        List<@Nullable String> keys = new ArrayList<>(target.recognise(sheet));
        int question = questionColumn(sheet.lines()).orElse(0);
        if (question + 1 < keys.size()) {
            keys.set(question, QUESTION);
            if (!keys.contains(ANSWER)) {
                keys.set(question + 1, ANSWER);
            }
        }
        return keys;
    }

    List<Question> questions(MappedSheet sheet) {
        return sheet.has(ANSWER) ? sheet.dateQuestions(sheet.columns(ANSWER), dates(sheet)) : List.of();
    }

    /** @param unused receives the rows with an unknown or repeated question */
    List<FieldCell> cells(MappedSheet sheet, Consumer<Sheet.Line> unused) {
        DateColumn dates = dates(sheet);
        Map<String, FieldCell> cells = new LinkedHashMap<>();
        for (Sheet.Line line : sheet.sheet().lines()) {
            FormField field = field(sheet, line);
            if (field == null || cells.containsKey(field.key()) || !sheet.has(ANSWER)) {
                unused.accept(line);
            } else {
                cells.put(
                        field.key(),
                        new FieldCell(
                                field,
                                line,
                                sheet.columns(ANSWER).get(0),
                                sheet.cell(line, QUESTION).text(),
                                () -> sheet.numbers(ANSWER),
                                () -> dates,
                                () -> vocabulary.choices(field)));
            }
        }
        return List.copyOf(cells.values());
    }

    private DateColumn dates(MappedSheet sheet) {
        List<Cell> cells = new ArrayList<>();
        for (Sheet.Line line : sheet.sheet().lines()) {
            FormField field = field(sheet, line);
            if (field != null && field.type() == FieldType.DATE) {
                cells.add(sheet.cell(line, ANSWER));
            }
        }
        return sheet.dates(sheet.columns(ANSWER), "", cells);
    }

    private @Nullable FormField field(MappedSheet sheet, Sheet.Line line) {
        return labels.find(sheet.cell(line, QUESTION).text());
    }
}
