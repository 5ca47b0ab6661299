package org.hito.creation.arrival.workbook;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.stream.Collectors;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.hito.creation.arrival.BringInInitiativeStart;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.workflow.task.FormCommands;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The workbook to fill in, with an invented initiative as an example, which is overwritten. */
@Component
public class ArrivalTemplate {

    private static final int WIDE = 30;

    private final ArrivalExample example;
    private final MessageSource texts;
    private final FormCommands forms;

    ArrivalTemplate(ArrivalExample example, MessageSource texts, FormCommands forms) {
        this.example = example;
        this.texts = texts;
        this.forms = forms;
    }

    public void write(OutputStream to) throws IOException {
        ObjectNode example = this.example.today();
        try (Workbook workbook = new Workbook(to, "Hito", "1.0")) {
            List<SheetPart> parts = SheetPart.of(
                    forms.form(BringInInitiativeStart.class, null).schema(), text("creation.arrival.sheet"));
            for (SheetPart part : parts) {
                Worksheet sheet = workbook.newWorksheet(part.name());
                headings(sheet, part.fields());
                int row = 1;
                for (JsonNode it : part.list().isEmpty() ? List.<JsonNode>of(example) : example.path(part.list())) {
                    line(sheet, row++, part.fields(), it);
                }
            }
            words(workbook.newWorksheet(text("creation.arrival.sheet.words")), parts);
        }
    }

    private static void headings(Worksheet sheet, List<FormField> fields) {
        for (int i = 0; i < fields.size(); i++) {
            sheet.inlineString(0, i, fields.get(i).label());
            sheet.width(i, WIDE);
        }
        sheet.range(0, 0, 0, Math.max(0, fields.size() - 1))
                .style()
                .bold()
                .wrapText(true)
                .set();
        sheet.freezePane(0, 1);
    }

    /** Everything is text, so that nothing is a formula and no number loses a digit. */
    private void line(Worksheet sheet, int row, List<FormField> fields, JsonNode answers) {
        for (int i = 0; i < fields.size(); i++) {
            String cell = cell(fields.get(i), answers.path(fields.get(i).key()));
            if (!cell.isEmpty()) {
                sheet.inlineString(row, i, cell);
            }
        }
    }

    private String cell(FormField field, JsonNode answer) {
        if (answer.isArray()) {
            return answer.valueStream().map(it -> label(field, it.asString(""))).collect(Collectors.joining("; "));
        }
        if (field.type() == FieldType.CHECKBOX) {
            return answer.asBoolean(false) ? text("creation.arrival.sheet.yes") : "";
        }
        return label(field, answer.asString(""));
    }

    private static String label(FormField field, String value) {
        return field.options().stream()
                .filter(it -> it.value().equals(value))
                .findFirst()
                .map(FormOption::label)
                .orElse(value);
    }

    /** What can be chosen in each column. */
    private static void words(Worksheet sheet, List<SheetPart> parts) {
        int column = 0;
        for (SheetPart part : parts) {
            for (FormField field : part.fields()) {
                if (!field.options().isEmpty()) {
                    sheet.inlineString(0, column, part.name() + ": " + field.label());
                    sheet.style(0, column).bold().wrapText(true).set();
                    sheet.width(column, WIDE);
                    for (int i = 0; i < field.options().size(); i++) {
                        sheet.inlineString(i + 1, column, field.options().get(i).label());
                    }
                    column++;
                }
            }
        }
    }

    private String text(String key) {
        return texts.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}
