package org.hito.onboarding.workbook;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.FieldError;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.form.HtmlFormDecoder;
import org.hito.form.RowRule;
import org.hito.onboarding.past.RowDecisions;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.table.Sheet;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts the sheets of an uploaded workbook into answers to the form that imports an initiative. It traces each
 * validation error back to its cell.
 */
final class WorkbookAnswers {

    private static final String PHASE = "phase";
    private static final Pattern EARLY_MILESTONE = Pattern.compile("(decided|decidedBy|minutes)M[123]|launchedOn");
    private static final Set<String> CONTRIBUTOR_FIELDS = Set.of("actor", "contributor");
    private static final String UNUSED_ROW = "UNUSED_ROW";
    private static final Pattern TOTAL = Pattern.compile("(?i)((sub|grand? )?total(e?s)?|suma?) ");

    /** @param index of the record in its list */
    private record Origin(
            SheetPart part,
            int index,
            String sheet,
            int row,
            @Nullable CellAnswer answer) {}

    private final InitiativeSchema schema;
    private final InitiativeImportExample example;
    private final WorkbookReport report;
    private final MultiValueMap<String, String> parameters = new LinkedMultiValueMap<>();
    private final Map<String, String> sheetOfPart = new HashMap<>();
    private final Map<String, Origin> origins = new LinkedHashMap<>();
    private final Set<String> reportedPaths = new HashSet<>();
    private final List<MappedSheet> sheets;
    private final boolean wholeExample;
    private final RowDecisions rowDecisions;

    WorkbookAnswers(
            List<MappedSheet> sheets,
            InitiativeSchema schema,
            InitiativeImportExample example,
            WorkbookReport report,
            RowDecisions rowDecisions) {
        this.sheets = sheets;
        this.schema = schema;
        this.example = example;
        this.report = report;
        wholeExample =
                sheets.stream().flatMap(it -> it.sheet().lines().stream()).anyMatch(it -> example.isTried(it.cells()));
        this.rowDecisions = rowDecisions;
    }

    /** Returns the answers, and reports the cells that could not be read. */
    ObjectNode read() {
        sheets.forEach(this::readSheet);
        if ("OPERATING".equals(parameters.getFirst(PHASE)) && !mentionsEarlyMilestones()) {
            parameters.putIfAbsent("undocumented", List.of("true"));
        }
        TaskForms.PreparedForm form = schema.form();
        ObjectNode data = HtmlFormDecoder.decode(form.schema(), parameters, form.initial());
        origins.forEach((path, origin) -> review(path, origin, data));
        return data;
    }

    private boolean mentionsEarlyMilestones() {
        return origins.entrySet().stream()
                .filter(it -> EARLY_MILESTONE.matcher(it.getKey()).matches())
                .flatMap(it -> Stream.ofNullable(it.getValue().answer()))
                .anyMatch(it -> it.filled() || it.error() != null);
    }

    private void readSheet(MappedSheet sheet) {
        SheetPart part = schema.part(sheet.target());
        String name = sheet.sheet().name();
        if (sheetOfPart.putIfAbsent(part.key(), name) != null) {
            report.fault(name, 0, part.name(), Message.of("creation.arrival.sheet.twice", part.name()), "");
            return;
        }
        int limit = part.isList() ? RowRule.MAX_ROWS : 1;
        int index = 0;
        for (List<FieldCell> cells : schema.records(sheet, it -> report.skip(UNUSED_ROW, name, it))) {
            Sheet.Line line = cells.get(0).line();
            if (rowDecisions.leavesOut(sheet.sheet(), line)) {
                continue;
            }
            List<CellAnswer> answers = CellAnswer.of(cells).stream()
                    .map(it -> withChosenName(sheet.sheet(), it))
                    .toList();
            if (answers.stream().noneMatch(CellAnswer::filled)) {
                // The form drops such a row, which would shift the rows of its errors.
                report.skip(UNUSED_ROW, name, line);
                answers.forEach(it -> reportError(name, it));
            } else if (part.isList() && isTotal(line, cells)) {
                report.skip("TOTAL", name, line);
            } else if (!wholeExample && example.untouched(part, answers)) {
                report.skip("EXAMPLE_ROW", name, line);
            } else if (index == limit) {
                String key = part.isList() ? "creation.arrival.sheet.rows" : "creation.arrival.sheet.one";
                report.fault(name, line.number(), "", Message.of(key, limit), "");
                return;
            } else {
                add(part, index++, name, answers);
            }
        }
    }

    private CellAnswer withChosenName(Sheet sheet, CellAnswer answer) {
        return CONTRIBUTOR_FIELDS.contains(answer.source().field().key())
                ? new CellAnswer(
                        answer.source(),
                        answer.values().stream()
                                .map(it -> rowDecisions.contributor(sheet, it))
                                .toList(),
                        answer.error(),
                        answer.note())
                : answer;
    }

    /** The reader keeps "Total aportes", which could be a firm. A real row, however, has something in its choice columns. */
    private static boolean isTotal(Sheet.Line line, List<FieldCell> cells) {
        return TOTAL.matcher(line.words()).lookingAt()
                && cells.stream()
                        .noneMatch(it -> it.field().type().isChoice()
                                && !it.cell().blank()
                                && !it.text().equals(line.words()));
    }

    private void add(SheetPart part, int index, String sheet, List<CellAnswer> answers) {
        Origin withoutCell =
                new Origin(part, index, sheet, answers.get(0).source().line().number(), null);
        part.fields().forEach(it -> origins.put(part.path(index, it.key()), withoutCell));
        for (CellAnswer answer : answers) {
            String path = part.path(index, answer.source().field().key());
            origins.put(
                    path, new Origin(part, index, sheet, answer.source().line().number(), answer));
            if (!answer.values().isEmpty()) {
                parameters.put(path, answer.values());
            }
        }
    }

    private void review(String path, Origin origin, ObjectNode data) {
        CellAnswer answer = origin.answer();
        if (answer == null) {
            return;
        }
        JsonNode record =
                origin.part().isList() ? data.path(origin.part().list()).path(origin.index()) : data;
        if (record instanceof ObjectNode values && answer.source().field().isHiddenBy(values)) {
            if (answer.filled() || answer.error() != null) {
                report.note(CellAnswer.Note.NOT_APPLICABLE, origin.sheet(), answer.source());
            }
        } else if (reportError(origin.sheet(), answer)) {
            reportedPaths.add(path);
        } else if (answer.note() != null) {
            report.note(answer.note(), origin.sheet(), answer.source());
        }
    }

    /** Returns whether the cell has an error. */
    private boolean reportError(String sheet, CellAnswer answer) {
        FieldCell cell = answer.source();
        String error =
                !wholeExample && example.invented(cell.text()) ? "creation.arrival.sheet.example" : answer.error();
        if (error != null) {
            report.fault(sheet, cell.line().number(), cell.heading(), Message.of(error, cell.text()), cell.text());
        }
        return error != null;
    }

    /** Reports the errors that the form finds, at most one for each cell. */
    void locate(List<FieldError> errors, MessageSource texts) {
        boolean phaseKnown = errors.stream().noneMatch(it -> it.field().equals(PHASE));
        for (FieldError error : errors) {
            FormField field = schema.form().schema().field(error.field()).orElse(null);
            // Which milestone dates are required depends on the phase.
            boolean premature = !phaseKnown
                    && field != null
                    && field.hide().isPresent()
                    && field.key().equals(error.field());
            if (!premature && reportedPaths.add(error.field())) {
                locate(error.field(), field, Message.text(error.message(texts, LocaleContextHolder.getLocale())));
            }
        }
    }

    private void locate(String path, @Nullable FormField field, Message message) {
        SheetPart part = schema.part(path);
        Origin origin = origins.getOrDefault(
                path, new Origin(part, 0, sheetOfPart.getOrDefault(part.key(), part.name()), 0, null));
        CellAnswer answer = origin.answer();
        String label = field == null ? path : field.label();
        String written = answer == null ? "" : answer.source().text();
        report.fault(
                origin.sheet(),
                origin.row(),
                answer == null ? label : answer.source().heading(),
                field == null || field.options().isEmpty() ? message : listOptions(field, written),
                written);
    }

    /** A spreadsheet does not show the options as a page does, so the message lists them. */
    private static Message listOptions(FormField field, String written) {
        String options = field.options().stream().map(FormOption::label).collect(Collectors.joining("; "));
        return written.isEmpty()
                ? Message.of("creation.arrival.sheet.choose", options)
                : Message.of("creation.arrival.sheet.option", written, options);
    }
}
