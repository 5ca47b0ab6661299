package org.hito.organisation.sheet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.organisation.register.ActorKind;
import org.hito.platform.NameNormaliser;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.ImportWarning;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.mapping.ProblemGroup;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.CellError;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.upload.UploadedFile;
import org.hito.spreadsheet.value.NoValue;
import org.hito.spreadsheet.value.YesNo;
import org.hito.workflow.task.GridRows;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/**
 * Reads a spreadsheet into the rows of a list field in a form. It accepts the form's labels and the headings and values of
 * the organisation import.
 */
@Component
public class OrganisationRowsReader {

    private static final String NAME = "name";
    private static final String KIND = "kind";

    private final SheetReader reader;
    private final OrganisationSheetLabels sheetLabels;
    private final MessageSource messages;

    OrganisationRowsReader(SheetReader reader, OrganisationSheetLabels sheetLabels, MessageSource messages) {
        this.reader = reader;
        this.sheetLabels = sheetLabels;
        this.messages = messages;
    }

    /** Skips the organisations that are among the existing rows. */
    public GridRows.Imported read(FormField list, JsonNode existing, UploadedFile file) {
        Mapping mapping =
                Mapping.of(new FormListImportSchema(list, sheetLabels), List.of(file.open(reader)), Answers.NONE);
        mapping.requireValid(messages);
        List<FormField> fields = FormField.flatten(list.children());
        boolean asksKind = fields.stream().anyMatch(it -> it.key().equals(KIND));
        Set<String> names = new HashSet<>();
        existing.forEach(it -> names.add(NameNormaliser.of(it.path(NAME).asString(""))));
        List<Map<String, String>> rows = new ArrayList<>();
        List<ProblemGroup.Occurrence> problems = new ArrayList<>();
        for (Sheet.Line line : mapping.sheet().sheet().lines()) {
            String name = mapping.sheet().cell(line, NAME).text();
            if (!name.isEmpty() && !CellError.is(name) && !names.add(NameNormaliser.of(name))) {
                problems.add(new ProblemGroup.Occurrence(line.number(), "", "grid.duplicate", name));
                continue;
            }
            Map<String, String> row = row(fields, mapping.sheet(), line, problems);
            if (row.isEmpty()) {
                problems.add(new ProblemGroup.Occurrence(line.number(), "", "grid.no-data", line.words()));
                continue;
            }
            if (asksKind) {
                row.putIfAbsent(KIND, ActorKind.FIRM.name());
            }
            rows.add(row);
        }
        Stream<String> warnings = Stream.concat(
                mapping.warnings(messages).stream().map(ImportWarning::text),
                ProblemGroup.of(problems.stream()).stream().map(this::describe));
        return new GridRows.Imported(rows, warnings.toList());
    }

    /** A value that is not understood becomes an empty text, so that no default takes its place. */
    private Map<String, String> row(
            List<FormField> fields, MappedSheet sheet, Sheet.Line line, List<ProblemGroup.Occurrence> problems) {
        Map<String, String> row = new HashMap<>();
        for (FormField field : fields) {
            Cell cell = sheet.cell(line, field.key());
            if (cell.blank() || (!field.key().equals(NAME) && NoValue.is(cell))) {
                continue;
            }
            Optional<String> value = CellError.is(cell.text()) ? Optional.empty() : value(field, sheet, cell);
            if (value.isEmpty()) {
                value = firstOfSeveralLinks(field, cell);
                String key = value.isPresent() ? "grid.first-value" : "grid.unknown-value";
                problems.add(new ProblemGroup.Occurrence(line.number(), field.label(), key, cell.text()));
            }
            row.put(field.key(), value.orElse(""));
        }
        return row;
    }

    private Optional<String> value(FormField field, MappedSheet sheet, Cell cell) {
        return switch (field.type()) {
            case CHECKBOX -> Optional.ofNullable(YesNo.read(cell).value()).map(String::valueOf);
            case DATE ->
                Optional.ofNullable(sheet.dates(field.key()).read(cell).value())
                        .map(it -> it.last().toString());
            case SELECT, RADIO -> option(field, cell.text());
            default -> Optional.of(cell.text());
        };
    }

    /** The register's export lists all chain links of a firm, and a form takes one. */
    private Optional<String> firstOfSeveralLinks(FormField field, Cell cell) {
        return field.key().equals(FormListImportSchema.CHAIN_LINK)
                ? sheetLabels.links(cell.text()).stream().findFirst().flatMap(it -> option(field, it))
                : Optional.empty();
    }

    /** The option with this code or label, or else the only one whose label contains these words. */
    private Optional<String> option(FormField field, String cell) {
        List<String> codes =
                List.of(sheetLabels.kind(cell), sheetLabels.size(cell), String.join(",", sheetLabels.links(cell)));
        String typed = NameNormaliser.of(cell);
        List<FormOption> partial = field.options().stream()
                .filter(it -> (" " + NameNormaliser.of(it.label()) + " ").contains(" " + typed + " "))
                .toList();
        return field.options().stream()
                .filter(it -> codes.contains(it.value())
                        || NameNormaliser.of(it.label()).equals(typed))
                .findFirst()
                .or(() -> partial.size() == 1 ? Optional.of(partial.get(0)) : Optional.empty())
                .map(FormOption::value);
    }

    /** The group's message is a key here, because its text depends on the count. */
    private String describe(ProblemGroup group) {
        Object[] arguments = {group.count(), group.rowRanges(), group.examples().get(0), group.place()};
        return messages.getMessage(group.message(), arguments, LocaleContextHolder.getLocale());
    }
}
