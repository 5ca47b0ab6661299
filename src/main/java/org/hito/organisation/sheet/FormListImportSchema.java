package org.hito.organisation.sheet;

import java.util.List;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.ImportField;
import org.hito.spreadsheet.mapping.ImportSchema;
import org.hito.spreadsheet.mapping.ImportTarget;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Vocabulary;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.table.Workbook;
import org.jspecify.annotations.Nullable;

/**
 * Maps spreadsheet columns to the fields of a repeating list in a form. Without headings, the columns are in the order of
 * the list's fields.
 */
final class FormListImportSchema implements ImportSchema {

    static final String CHAIN_LINK = "chainLink";

    private final OrganisationSheetLabels sheetLabels;
    private final ImportTarget target;

    FormListImportSchema(FormField list, OrganisationSheetLabels sheetLabels) {
        this.sheetLabels = sheetLabels;
        List<FormField> fields = FormField.flatten(list.children());
        List<String> keys = fields.stream().map(FormField::key).toList();
        Vocabulary<String> headings = sheetLabels
                .columns()
                .map(it -> it == Column.CHAIN_LINKS ? CHAIN_LINK : it.field())
                .map(it -> keys.contains(it) ? it : null);
        fields.forEach(it -> headings.add(it.key(), List.of(it.label())));
        target = new ImportTarget(
                list.key(),
                Message.text(list.label()),
                fields.stream().map(FormListImportSchema::field).toList(),
                headings);
    }

    private static ImportField field(FormField field) {
        ImportField.Type type = field.type() == FieldType.DATE ? ImportField.Type.DATE : ImportField.Type.TEXT;
        return ImportField.of(field.key(), Message.text(field.label()), type);
    }

    @Override
    public List<ImportTarget> targets() {
        return List.of(target);
    }

    /** "Empresa" alone in a later column is a kind of organisation, not a heading. */
    @Override
    public int knownHeadings(List<String> row) {
        int known = Math.max(target.headings().count(row), sheetLabels.columns().count(row));
        boolean kindOnly = known == 1
                && target.headings().find(row.get(0)) == null
                && row.stream().anyMatch(sheetLabels::isKind);
        return kindOnly ? 0 : known;
    }

    @Override
    public Sheet sheet(Workbook workbook, @Nullable String name, @Nullable Integer headingRow) {
        Sheet sheet = workbook.sheet(this::knownHeadings, name, headingRow);
        boolean headed = sheet.headingRows().stream().anyMatch(it -> knownHeadings(it.cells()) > 0);
        return headed ? sheet : workbook.sheet(this::knownHeadings, name, 0);
    }

    @Override
    public List<@Nullable String> proposeColumns(ImportTarget target, Sheet sheet, Answers answers) {
        return sheet.headingRow() == 0
                ? target.fields().stream()
                        .<@Nullable String>map(ImportField::key)
                        .toList()
                : sheetLabels.recognise(target, sheet);
    }
}
