package org.hito.onboarding.workbook;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.FormField;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.ChoiceWords;
import org.hito.spreadsheet.mapping.ImportField;
import org.hito.spreadsheet.mapping.ImportSchema;
import org.hito.spreadsheet.mapping.ImportTarget;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.mapping.Vocabulary;
import org.hito.spreadsheet.table.Grid;
import org.hito.spreadsheet.table.Sheet;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;

/**
 * Recognises the sheets and columns in the workbook from which an initiative is imported. They are derived from the
 * fields of the deployed import form.
 */
final class InitiativeSchema implements ImportSchema {

    private final TaskForms.PreparedForm form;
    private final FormVocabulary vocabulary;
    private final List<SheetPart> parts;
    private final QuestionLayout questionLayout;
    private final List<ImportTarget> targets;
    private final List<String> optionSheets;

    InitiativeSchema(TaskForms.PreparedForm form, FormVocabulary vocabulary, MessageSource texts) {
        this.form = form;
        this.vocabulary = vocabulary;
        parts = SheetPart.of(form.schema(), Message.of("creation.arrival.sheet").in(texts));
        questionLayout = new QuestionLayout(parts.get(0), vocabulary, texts);
        targets = Stream.concat(parts.stream().map(it -> target(it, vocabulary)), Stream.of(questionLayout.target()))
                .toList();
        optionSheets = Vocabulary.words(texts, "creation.arrival.sheet.words");
    }

    private static ImportTarget target(SheetPart part, FormVocabulary vocabulary) {
        List<ImportField> fields = part.fields().stream()
                .map(it -> ImportField.of(it.key(), Message.text(it.label()), type(it)))
                .toList();
        return new ImportTarget(part.key(), Message.text(part.name()), fields, vocabulary.headings(part));
    }

    private static ImportField.Type type(FormField field) {
        return switch (field.type()) {
            case NUMBER -> ImportField.Type.NUMBER;
            case DATE -> ImportField.Type.DATE;
            default -> ImportField.Type.TEXT;
        };
    }

    @Override
    public List<ImportTarget> targets() {
        return targets;
    }

    /** A sheet of questions and answers needs no headings. */
    Sheet table(Grid grid, ToIntFunction<List<String>> knownHeadings) {
        Sheet sheet = Sheet.of(grid, knownHeadings, null);
        return knownHeadings.applyAsInt(sheet.header()) < 2
                        && questionLayout.questionColumn(grid.rows()).isPresent()
                ? Sheet.of(grid, knownHeadings, 0)
                : sheet;
    }

    @Override
    public Optional<ImportTarget> proposeTarget(Sheet sheet) {
        return ImportSchema.super
                .proposeTarget(sheet)
                .filter(it -> !holdsQuestions(it) && isDistinctive(it, sheet))
                .or(() -> Optional.of(questionLayout.target())
                        .filter(it ->
                                questionLayout.questionColumn(sheet.lines()).isPresent()))
                .or(() -> targets.stream()
                        .filter(it -> part(it).name().equalsIgnoreCase(sheet.name())
                                && it.headings().count(sheet.header()) > 0)
                        .findFirst());
    }

    /** "Name" and "City" alone do not make a sheet a list of participants. */
    private boolean isDistinctive(ImportTarget target, Sheet sheet) {
        return !target.key().equals(FormVocabulary.ACTORS)
                || target.recognise(sheet).contains("kind")
                || vocabulary.labels(part(target)).count(sheet.header()) > 1;
    }

    /** A column with the form's own label takes precedence over one with a synonym. */
    @Override
    public List<@Nullable String> proposeColumns(ImportTarget target, Sheet sheet, Answers answers) {
        if (holdsQuestions(target)) {
            return questionLayout.proposeColumns(sheet);
        }
        Vocabulary<String> labels = vocabulary.labels(part(target));
        Set<String> labelled = sheet.header().stream()
                .map(labels::find)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
        List<@Nullable String> keys = new ArrayList<>(target.recognise(sheet));
        for (int column = 0; column < keys.size(); column++) {
            if (labelled.contains(keys.get(column))) {
                keys.set(column, labels.find(sheet.header().get(column)));
            }
        }
        return keys;
    }

    @Override
    public List<Question> questions(MappedSheet sheet) {
        return holdsQuestions(sheet.target()) ? questionLayout.questions(sheet) : List.of();
    }

    /** The cells of each record in a sheet. Rows that answer nothing are passed to {@code unused}. */
    List<List<FieldCell>> records(MappedSheet sheet, Consumer<Sheet.Line> unused) {
        if (holdsQuestions(sheet.target())) {
            List<FieldCell> cells = questionLayout.cells(sheet, unused);
            return cells.isEmpty() ? List.of() : List.of(cells);
        }
        SheetPart part = part(sheet.target());
        List<List<FieldCell>> records = new ArrayList<>();
        for (Sheet.Line line : sheet.sheet().lines()) {
            List<FieldCell> cells = FieldCell.of(part, sheet, line);
            if (cells.stream().allMatch(it -> it.cell().blank() || it.cell().copy())) {
                unused.accept(line);
            } else {
                records.add(cells);
            }
        }
        return records;
    }

    /** Whether this is the template's sheet of options, on which a person's name may look like a heading. */
    boolean listsOptions(String sheetName) {
        return optionSheets.contains(sheetName);
    }

    SheetPart part(ImportTarget target) {
        return part(target.key());
    }

    /** The list with this key, or else the part outside the lists. */
    SheetPart part(String key) {
        return parts.stream().filter(it -> it.list().equals(key)).findFirst().orElse(parts.get(0));
    }

    TaskForms.PreparedForm form() {
        return form;
    }

    @Override
    public @Nullable ChoiceWords choices(ImportTarget target, String field) {
        return field(target, field)
                .filter(it -> it.type().isChoice())
                .map(vocabulary::choices)
                .orElse(null);
    }

    @Override
    public boolean listsSeveral(ImportTarget target, String field) {
        return field(target, field).filter(FieldCell::listsSeveral).isPresent();
    }

    private Optional<FormField> field(ImportTarget target, String key) {
        return part(target).fields().stream()
                .filter(it -> !holdsQuestions(target) && it.key().equals(key))
                .findFirst();
    }

    private boolean holdsQuestions(ImportTarget target) {
        return target.key().equals(questionLayout.target().key());
    }

    @Override
    public boolean holdsAmounts(ImportTarget target, String field) {
        return field(target, field)
                .filter(it -> it.money() || field.equals("amount"))
                .isPresent();
    }
}
