package org.hito.organisation.sheet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.organisation.register.ActorKind;
import org.hito.platform.PlainName;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.table.Sheet;
import org.hito.workflow.task.GridRows;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/** Reads a spreadsheet into the rows of a form's list. It accepts the form's labels and the words of the register's import. */
@Component
public class OrganisationRowsReader {

    private static final String NAME = "name";
    private static final String KIND = "kind";
    private static final String CHAIN_LINK = "chainLink";
    private static final int MOST_WARNINGS = 20;

    private final SheetReader reader;
    private final SheetWords words;
    private final MessageSource messages;

    OrganisationRowsReader(SheetReader reader, SheetWords words, MessageSource messages) {
        this.reader = reader;
        this.words = words;
        this.messages = messages;
    }

    /** Without a header line, the columns are in the order of the list's fields. */
    public GridRows.Imported read(FormField list, JsonNode existing, String fileName, byte[] content) {
        List<FormField> fields = FormField.flatten(list.children());
        // Every line scores at least 1, so that no line is skipped as a title unless a header follows it.
        Sheet sheet = reader.read(
                        fileName, content, cells -> 1 + header(fields, cells).size())
                .withoutSums(words::sum);
        Map<Integer, FormField> columns = new TreeMap<>(header(fields, sheet.header()));
        List<Sheet.Line> lines = new ArrayList<>(sheet.lines());
        List<String> warnings = new ArrayList<>();
        if (columns.isEmpty()) {
            fields.forEach(it -> columns.put(columns.size(), it));
            lines.add(0, new Sheet.Line(1, sheet.header()));
        } else {
            sheet.mustHaveLines();
            IntStream.range(0, sheet.header().size())
                    .filter(it ->
                            !columns.containsKey(it) && !sheet.header().get(it).isBlank())
                    .forEach(it -> warnings.add(
                            text("grid.unused-column", sheet.header().get(it))));
        }
        Set<String> names = new HashSet<>();
        existing.forEach(it -> names.add(PlainName.of(it.path(NAME).asString(""))));
        boolean asksKind = fields.stream().anyMatch(it -> it.key().equals(KIND));
        List<Map<String, String>> rows = new ArrayList<>();
        for (Sheet.Line line : lines) {
            Map<String, String> row = row(columns, line.withoutErrors(), warnings);
            String name = row.getOrDefault(NAME, "");
            if (!name.isEmpty() && !names.add(PlainName.of(name))) {
                warnings.add(text("grid.duplicate", name));
            } else if (!row.isEmpty()) {
                if (asksKind) {
                    row.putIfAbsent(KIND, ActorKind.FIRM.name());
                }
                rows.add(row);
            }
        }
        return new GridRows.Imported(rows, shortened(warnings));
    }

    /** The fields by column, or none if the line is data. "Empresa" alone in a later column is a kind, not a heading. */
    private Map<Integer, FormField> header(List<FormField> fields, List<String> cells) {
        Map<Integer, FormField> columns = new HashMap<>();
        for (FormField field : fields) {
            IntStream.range(0, cells.size())
                    .filter(it -> isHeadingOf(field, cells.get(it)))
                    .findFirst()
                    .ifPresent(it -> columns.put(it, field));
        }
        return columns.containsKey(0) || columns.size() > 1 || words.known(cells) > 1 ? columns : Map.of();
    }

    private boolean isHeadingOf(FormField field, String cell) {
        Column column = words.column(cell);
        return PlainName.of(cell).equals(PlainName.of(field.label()))
                || (column != null && field.key().equals(column == Column.CHAIN_LINKS ? CHAIN_LINK : column.field()));
    }

    private Map<String, String> row(Map<Integer, FormField> columns, Sheet.Line line, List<String> warnings) {
        Map<String, String> row = new HashMap<>();
        columns.forEach((column, field) -> {
            String cell = line.cell(column);
            if (!cell.isEmpty()) {
                Optional<String> value = value(field, cell);
                row.put(field.key(), value.orElse(""));
                if (value.isEmpty()) {
                    warnings.add(text("grid.unknown-value", row.getOrDefault(NAME, line.words()), field.label(), cell));
                }
            }
        });
        return row;
    }

    private Optional<String> value(FormField field, String cell) {
        return switch (field.type()) {
            case CHECKBOX -> Optional.ofNullable(words.answer(cell)).map(String::valueOf);
            case SELECT, RADIO -> option(field, cell);
            default -> Optional.of(cell);
        };
    }

    /** The option with this code or label, or else the only one whose label contains these words. */
    private Optional<String> option(FormField field, String cell) {
        List<String> codes = List.of(words.kind(cell), words.size(cell), String.join(",", words.links(cell)));
        String typed = PlainName.of(cell);
        List<FormOption> partial = field.options().stream()
                .filter(it -> (" " + PlainName.of(it.label()) + " ").contains(" " + typed + " "))
                .toList();
        return field.options().stream()
                .filter(it ->
                        codes.contains(it.value()) || PlainName.of(it.label()).equals(typed))
                .findFirst()
                .or(() -> partial.size() == 1 ? Optional.of(partial.get(0)) : Optional.empty())
                .map(FormOption::value);
    }

    private List<String> shortened(List<String> warnings) {
        if (warnings.size() <= MOST_WARNINGS) {
            return warnings;
        }
        List<String> first = new ArrayList<>(warnings.subList(0, MOST_WARNINGS));
        first.add(text("grid.more-warnings", warnings.size() - MOST_WARNINGS));
        return first;
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
