package org.hito.firms.attendance;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.organisation.enrolment.BulkEnrolment;
import org.hito.organisation.sheet.Column;
import org.hito.organisation.sheet.OrganisationColumns;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.ColumnChoice;
import org.hito.spreadsheet.mapping.ImportField;
import org.hito.spreadsheet.mapping.ImportSchema;
import org.hito.spreadsheet.mapping.ImportTarget;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.mapping.Vocabulary;
import org.hito.spreadsheet.table.Sheet;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/** The columns of an attendance list: the firm, and optionally whether it came. */
@Component
class AttendanceSchema implements ImportSchema {

    static final String ATTENDED = "ATTENDED";

    private static final Set<String> OF_FIRM =
            Set.of(Column.NAME.name(), Column.TAX_ID.name(), Column.CHECK_DIGIT.name());

    private final OrganisationColumns columns;
    private final ImportTarget target;

    AttendanceSchema(OrganisationColumns columns, MessageSource texts) {
        this.columns = columns;
        ImportField attended = ImportField.of(ATTENDED, Message.of("attendance.column"), ImportField.Type.TEXT);
        target = new ImportTarget(
                AttendanceImporter.NAME,
                Message.of("import.kind.attendance"),
                Stream.concat(
                                columns.target().fields().stream().filter(it -> OF_FIRM.contains(it.key())),
                                Stream.of(attended))
                        .toList(),
                columns.target()
                        .headings()
                        .map(it -> it)
                        .add(ATTENDED, Vocabulary.words(texts, "attendance.column"))
                        .add(ATTENDED, Vocabulary.words(texts, "attendance.column.also")));
    }

    @Override
    public List<ImportTarget> targets() {
        return List.of(target);
    }

    @Override
    public List<@Nullable String> proposeColumns(ImportTarget target, Sheet sheet, Answers answers) {
        List<@Nullable String> keys = columns.propose(target, sheet);
        attended(sheet).stream().limit(1).forEach(it -> keys.set(it, ATTENDED));
        return keys;
    }

    @Override
    public List<ColumnChoice> columnChoices(ImportTarget target, Sheet sheet, List<@Nullable String> proposed) {
        return Stream.concat(
                        columns.choices(target, sheet).stream(),
                        Stream.of(ColumnChoice.between(ATTENDED, attended(sheet))))
                .toList();
    }

    private List<Integer> attended(Sheet sheet) {
        List<@Nullable String> known = target.recognise(sheet);
        return IntStream.range(0, known.size())
                .filter(it -> ATTENDED.equals(known.get(it)))
                .boxed()
                .toList();
    }

    @Override
    public List<Question> questions(MappedSheet sheet) {
        return columns.taxIds(sheet).questions();
    }

    @Override
    public List<Message> problems(MappedSheet sheet) {
        return sheet.sheet().lines().size() > BulkEnrolment.MAX_ORGANISATIONS
                ? List.of(Message.of("attendance.too-many", BulkEnrolment.MAX_ORGANISATIONS))
                : List.of();
    }

    @Override
    public Set<String> rememberedQuestions() {
        return OrganisationColumns.REMEMBERED;
    }
}
