package org.hito.spreadsheet.mapping;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.table.Workbook;
import org.jspecify.annotations.Nullable;

/** Describes the sheets and columns that an importer expects. Implementations use no database. */
public interface ImportSchema {

    /** With one target, one sheet is read. With several, every visible sheet of every file is read. */
    List<ImportTarget> targets();

    /** How many cells of a row are known headings. The reader finds the heading row and the sheet with this. */
    default int knownHeadings(List<String> row) {
        return targets().stream().mapToInt(it -> it.headings().count(row)).max().orElse(0);
    }

    /** Selects the sheet, if there is one target. Override it to leave rows out or to accept files without headings. */
    default Sheet sheet(Workbook workbook, @Nullable String name, @Nullable Integer headingRow) {
        return workbook.sheet(this::knownHeadings, name, headingRow);
    }

    /** Whether stacked tables, such as one for each city, are alternatives. Otherwise they are parts of one list. */
    default boolean readsOneBlock() {
        return false;
    }

    /** Selects the sheets of a file, if there are several targets. */
    default List<Sheet> sheets(Workbook workbook) {
        return workbook.sheets(this::knownHeadings);
    }

    /** Proposes one of several targets: the one with the most known headings, at least two, and then the fewest fields. */
    default Optional<ImportTarget> proposeTarget(Sheet sheet) {
        return targets().stream()
                .filter(it -> it.headings().count(sheet.header()) > 1)
                .max(Comparator.comparingInt((ImportTarget it) -> it.headings().count(sheet.header()))
                        .thenComparingInt(it -> -it.fields().size()));
    }

    /** Proposes the field key of each column, or null. The user's corrections are applied afterwards. */
    default List<@Nullable String> proposeColumns(ImportTarget target, Sheet sheet, Answers answers) {
        return target.recognise(sheet);
    }

    /**
     * Names the fields that several columns could hold. The answer has the key {@code columnFor.<field>}.
     *
     * @param proposed the result of {@link #proposeColumns}, which applies as long as there is no answer
     */
    default List<ColumnChoice> columnChoices(ImportTarget target, Sheet sheet, List<@Nullable String> proposed) {
        return List.of();
    }

    /** The importer's own questions. Those about numbers, dates and choices are added automatically. */
    default List<Question> questions(MappedSheet sheet) {
        return List.of();
    }

    /** The words of a field that holds a choice, or null. Hito asks about doubtful ones. */
    default @Nullable ChoiceWords choices(ImportTarget target, String field) {
        return null;
    }

    /** Whether a cell of this choice may list several options. */
    default boolean listsSeveral(ImportTarget target, String field) {
        return false;
    }

    /** What is wrong with the choice of columns, apart from missing and repeated fields. */
    default List<Message> problems(MappedSheet sheet) {
        return List.of();
    }

    /**
     * Whether the numbers of a field are amounts to which a currency in its heading, or a scale in its heading or a title, applies.
     * Hito then asks about the scale.
     */
    default boolean holdsAmounts(ImportTarget target, String field) {
        return false;
    }

    /** Whether {@code 6.164} in this field may be about six, although the file is in the community's own notation. */
    default boolean mayHaveThreeDecimals(MappedSheet sheet, String field) {
        return false;
    }

    /** Whether the importer asks its own question about dates whose day and month were swapped. */
    default boolean restoresDates(ImportTarget target) {
        return false;
    }

    /** Whether the importer asks about each struck-out row itself. Otherwise one question covers them all. */
    default boolean reviewsStruckOutRows() {
        return false;
    }

    /** The keys of the questions whose answers also apply to the user's next file with the same headings. */
    default Set<String> rememberedQuestions() {
        return Set.of();
    }

    /** Whether an answer is given in the preview, and not with the columns. It stays when the columns are corrected. */
    default boolean isPreviewAnswer(String key) {
        return false;
    }
}
