package org.hito.organisation.sheet;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.organisation.register.ActorKind;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.ChoiceWords;
import org.hito.spreadsheet.mapping.ColumnChoice;
import org.hito.spreadsheet.mapping.ImportSchema;
import org.hito.spreadsheet.mapping.ImportTarget;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.table.Workbook;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * The columns of a file of organisations. A file without a column for the kind of organisation needs one kind for all its
 * rows.
 */
@Component
class OrganisationSchema implements ImportSchema {

    static final String KIND = "kind";

    private final OrganisationSheetLabels sheetLabels;
    private final OrganisationColumns columns;

    OrganisationSchema(OrganisationSheetLabels sheetLabels, OrganisationColumns columns) {
        this.sheetLabels = sheetLabels;
        this.columns = columns;
    }

    @Override
    public List<ImportTarget> targets() {
        return List.of(columns.target());
    }

    @Override
    public Sheet sheet(Workbook workbook, @Nullable String name, @Nullable Integer headingRow) {
        Sheet sheet = workbook.sheet(this::knownHeadings, name, headingRow);
        if (startsAtDataRow(sheet)) {
            sheet = workbook.sheet(row -> 0, sheet.name(), headingRow);
        }
        return sheet.withoutNotes(it -> sheetLabels.is(it, OrganisationSheetLabels.Hint.ERRORS));
    }

    /**
     * "Empresa" is both a heading and a kind of organisation. Above other kinds it is data, and the real headings are
     * unknown.
     */
    private boolean startsAtDataRow(Sheet sheet) {
        return knownHeadings(sheet.header()) == 1
                && !sheet.lines().isEmpty()
                && IntStream.range(0, sheet.header().size())
                        .anyMatch(it -> sheetLabels.isKind(sheet.header().get(it))
                                && sheetLabels.isKind(sheet.lines().get(0).cell(it)));
    }

    @Override
    public List<@Nullable String> proposeColumns(ImportTarget target, Sheet sheet, Answers answers) {
        return columns.propose(target, sheet);
    }

    @Override
    public List<ColumnChoice> columnChoices(ImportTarget target, Sheet sheet, List<@Nullable String> proposed) {
        return columns.choices(target, sheet);
    }

    @Override
    public List<Question> questions(MappedSheet sheet) {
        List<Question> questions = new ArrayList<>(columns.taxIds(sheet).questions());
        if (!sheet.has(Column.KIND.name())) {
            List<Question.Option> kinds =
                    Stream.of(ActorKind.values()).map(Question.Option::of).toList();
            questions.add(Question.of(KIND, Message.of("actor.import.columns.kind"), kinds, sheet.answers()));
        }
        new ActivityCells(sheet).question().ifPresent(questions::add);
        return questions;
    }

    @Override
    public @Nullable ChoiceWords choices(ImportTarget target, String field) {
        return sheetLabels.choices(field);
    }

    @Override
    public boolean listsSeveral(ImportTarget target, String field) {
        return field.equals(Column.CHAIN_LINKS.name());
    }

    @Override
    public Set<String> rememberedQuestions() {
        return Set.of(KIND, TaxIdCells.OWNER);
    }
}
