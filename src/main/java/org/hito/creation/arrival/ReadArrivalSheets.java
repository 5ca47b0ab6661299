package org.hito.creation.arrival;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.creation.arrival.ReadSheets.Fault;
import org.hito.form.FieldError;
import org.hito.form.FormBody;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.platform.BadInput;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.table.CellError;
import org.hito.spreadsheet.table.Sheet;
import org.hito.workflow.task.FormCommands;
import org.hito.workflow.task.FormTextSource;
import org.hito.workflow.task.TaskForms;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

/**
 * Reads what an initiative brings from a workbook with a sheet for each part of the form, or from one file for each. What a sheet
 * holds is told by its headings. Nothing is taken in by this: it becomes the answers of the form.
 */
@Component
public class ReadArrivalSheets {

    private static final String PHASE = "phase";
    private static final Pattern ROW = Pattern.compile("(\\w+)\\[(\\d+)]\\.(.+)");

    /** A file as it was brought. */
    public record Brought(String name, byte[] content) {}

    private final BringInInitiativeStart start;
    private final SheetReader reader;
    private final ArrivalExample example;
    private final ChoiceWords words;
    private final FormTextSource formTexts;
    private final MessageSource texts;
    private final FormCommands forms;

    ReadArrivalSheets(
            BringInInitiativeStart start,
            SheetReader reader,
            ArrivalExample example,
            ChoiceWords words,
            FormTextSource formTexts,
            MessageSource texts,
            FormCommands forms) {
        this.start = start;
        this.reader = reader;
        this.example = example;
        this.words = words;
        this.formTexts = formTexts;
        this.texts = texts;
        this.forms = forms;
    }

    /** Where the answers come from: the sheet of each part, and the number of each of its lines. */
    private record Origin(String sheet, List<Integer> lines, Map<String, String> headings) {}

    public ReadSheets read(List<Brought> files) {
        TaskForms.Handed handed = forms.form(BringInInitiativeStart.class, null);
        List<SheetPart> parts = SheetPart.of(handed.schema(), text("creation.arrival.sheet"), languages(handed));
        MultiValueMap<String, String> typed = new LinkedMultiValueMap<>();
        Map<SheetPart, Sheet> sheets = new LinkedHashMap<>();
        List<Fault> faults = new ArrayList<>();
        List<String> unused = new ArrayList<>();
        for (Brought file : files) {
            for (Sheet it : reader.open(file.name(), file.content()).sheets(row -> most(parts, row))) {
                if (explains(it.name())) {
                    continue;
                }
                SheetPart part = SheetPart.meant(parts, it.header()).orElse(null);
                if (part == null) {
                    unused.add(it.name());
                } else if (sheets.containsKey(part)) {
                    faults.add(new Fault(it.name(), 0, part.name(), text("creation.arrival.sheet.twice", part.name())));
                } else {
                    sheets.put(part, it);
                }
            }
        }
        if (sheets.isEmpty()) {
            throw new BadInput("problem.arrival-sheet-unknown");
        }
        boolean tried = sheets.values().stream()
                .flatMap(it -> it.lines().stream())
                .anyMatch(it -> example.isTried(it.cells()));
        Map<String, Origin> origins = new HashMap<>();
        sheets.forEach((part, sheet) -> origins.put(part.list(), take(part, sheet, tried, typed, faults, unused)));
        handed.initial().properties().stream()
                .filter(it -> !typed.containsKey(it.getKey()) && it.getValue().isString())
                .forEach(it -> typed.add(it.getKey(), it.getValue().stringValue()));
        var data = FormBody.decode(handed.schema(), typed, handed.initial());
        Set<String> told = new HashSet<>();
        faults.forEach(it -> told.add(it.sheet() + it.row() + it.column()));
        List<FieldError> wrong = start.errors(handed, data);
        // while nobody knows the phase, nobody knows which days it has
        boolean standing = wrong.stream().noneMatch(it -> it.field().equals(PHASE));
        wrong.stream()
                .filter(it -> standing
                        || it.field().equals(PHASE)
                        || handed.schema()
                                .field(it.field())
                                .flatMap(FormField::hide)
                                .isEmpty()
                        || ROW.matcher(it.field()).matches())
                .map(it -> fault(it, parts, origins, handed.schema(), typed))
                .filter(it -> told.add(it.sheet() + it.row() + it.column()))
                .forEach(faults::add);
        return new ReadSheets(data, faults, unused);
    }

    /** The form as it was drawn, which is Spanish, and in English. */
    private List<FormSchema> languages(TaskForms.Handed handed) {
        return List.of(
                handed.form().schema(), handed.form().schema().localised(formTexts.of(handed.form(), Locale.ENGLISH)));
    }

    private static int most(List<SheetPart> parts, List<String> row) {
        return parts.stream().mapToInt(it -> it.says(row)).max().orElse(0);
    }

    private Origin take(
            SheetPart part,
            Sheet from,
            boolean tried,
            MultiValueMap<String, String> typed,
            List<Fault> faults,
            List<String> unused) {
        Sheet sheet = from;
        Map<String, Integer> columns = part.columns(sheet.header());
        Map<String, String> headings = new HashMap<>();
        columns.forEach(
                (key, place) -> headings.put(key, sheet.header().get(place).strip()));
        sheet.header().stream()
                .map(String::strip)
                .filter(it -> !it.isEmpty() && !headings.containsValue(it))
                .forEach(it -> unused.add(from.name() + ": " + it));
        List<Integer> lines = new ArrayList<>();
        for (Sheet.Line line : sheet.lines()) {
            if (columns.values().stream().allMatch(it -> line.cell(it).isEmpty())) {
                continue;
            }
            boolean sum = !part.list().isEmpty() && words.sum(part, line, columns);
            if (sum || !tried && example.untouched(part, read(part, line, columns))) {
                unused.add(
                        text("creation.arrival.sheet.left", from.name(), String.valueOf(line.number()), line.words()));
                continue;
            }
            if (part.list().isEmpty() && !lines.isEmpty()) {
                faults.add(new Fault(from.name(), line.number(), "", text("creation.arrival.sheet.one")));
                break;
            }
            for (FormField field : part.fields()) {
                Integer place = columns.get(field.key());
                String cell = place == null ? "" : line.cell(place);
                if (CellError.is(cell)) {
                    faults.add(new Fault(
                            from.name(),
                            line.number(),
                            headings.getOrDefault(field.key(), ""),
                            text("creation.arrival.sheet.error", cell)));
                } else if (!tried && example.invented(cell)) {
                    faults.add(new Fault(
                            from.name(),
                            line.number(),
                            headings.getOrDefault(field.key(), ""),
                            text("creation.arrival.sheet.example", cell)));
                }
            }
            read(part, line, columns).forEach((key, cell) -> typed.put(part.path(lines.size(), key), cell));
            lines.add(line.number());
        }
        return new Origin(from.name(), lines, headings);
    }

    /** What a line answers, as a page would have sent it. */
    private Map<String, List<String>> read(SheetPart part, Sheet.Line line, Map<String, Integer> columns) {
        Map<String, List<String>> read = new HashMap<>();
        for (FormField field : part.fields()) {
            Integer place = columns.get(field.key());
            String cell = place == null ? "" : line.cell(place);
            if (!cell.isEmpty() && !CellError.is(cell)) {
                read.put(field.key(), part.read(field, words.meant(field, cell)));
            }
        }
        return read;
    }

    private Fault fault(
            FieldError error,
            List<SheetPart> parts,
            Map<String, Origin> origins,
            FormSchema schema,
            MultiValueMap<String, String> typed) {
        Matcher row = ROW.matcher(error.field());
        boolean inList = row.matches();
        boolean whole = !inList && parts.stream().anyMatch(it -> it.list().equals(error.field()));
        String list = inList ? row.group(1) : whole ? error.field() : "";
        String key = inList ? row.group(3) : error.field();
        SheetPart part =
                parts.stream().filter(it -> it.list().equals(list)).findFirst().orElseThrow();
        Origin origin = origins.getOrDefault(list, new Origin(part.name(), List.of(), Map.of()));
        int at = inList ? Integer.parseInt(row.group(2)) : 0;
        String label = schema.field(error.field()).map(FormField::label).orElse(key);
        String written = typed.getFirst(error.field());
        FormField choice = part.fields().stream()
                .filter(it -> it.key().equals(key) && !it.options().isEmpty())
                .findFirst()
                .orElse(null);
        return new Fault(
                origin.sheet(),
                !whole && at < origin.lines().size() ? origin.lines().get(at) : 0,
                origin.headings().getOrDefault(key, label),
                // a page shows what can be chosen, a spreadsheet does not
                choice == null
                        ? error.message(texts, LocaleContextHolder.getLocale())
                        : written == null
                                ? text("creation.arrival.sheet.choose", ChoiceWords.possible(choice))
                                : text("creation.arrival.sheet.option", written, ChoiceWords.possible(choice)));
    }

    /** The template lists the words to choose from on a sheet of its own, and a person's name may read like a heading there. */
    private boolean explains(String sheet) {
        return Stream.of(Locale.forLanguageTag("es"), Locale.ENGLISH)
                .anyMatch(it -> sheet.equals(texts.getMessage("creation.arrival.sheet.words", null, it)));
    }

    private String text(String key, Object... args) {
        Locale locale = LocaleContextHolder.getLocale();
        return texts.getMessage(key, args, locale);
    }
}
