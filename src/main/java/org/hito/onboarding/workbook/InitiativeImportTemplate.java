package org.hito.onboarding.workbook;

import java.io.IOException;
import java.io.OutputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.hito.creation.importing.ImportInitiativeCommand;
import org.hito.finance.accounting.AccountingField;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.onboarding.past.PastSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.workflow.task.FormCommands;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes the workbook template for importing an initiative. It contains a fictitious example to overwrite. */
@Component
public class InitiativeImportTemplate {

    private static final int WIDE = 30;
    private static final List<AccountingField> LEDGER_COLUMNS = List.of(
            AccountingField.DAY,
            AccountingField.TYPE,
            AccountingField.AMOUNT,
            AccountingField.CURRENCY,
            AccountingField.CONTRIBUTOR,
            AccountingField.PURPOSE,
            AccountingField.PROJECT,
            AccountingField.CONCEPT,
            AccountingField.PAYEE,
            AccountingField.INVOICE,
            AccountingField.BUDGET_LINE,
            AccountingField.CATEGORY);

    private final InitiativeImportExample example;
    private final MessageSource texts;
    private final FormCommands forms;

    InitiativeImportTemplate(InitiativeImportExample example, MessageSource texts, FormCommands forms) {
        this.example = example;
        this.texts = texts;
        this.forms = forms;
    }

    public void write(OutputStream to) throws IOException {
        ObjectNode example = this.example.today();
        try (Workbook workbook = new Workbook(to, "Hito", "1.0")) {
            List<SheetPart> parts = SheetPart.of(
                    forms.form(ImportInitiativeCommand.class, null).schema(), text("creation.arrival.sheet"));
            for (SheetPart part : parts) {
                Worksheet sheet = workbook.newWorksheet(part.name());
                headings(sheet, part.fields().stream().map(FormField::label).toList());
                int row = 1;
                for (JsonNode it : part.list().isEmpty() ? List.<JsonNode>of(example) : example.path(part.list())) {
                    line(sheet, row++, part.fields(), it);
                }
            }
            for (PastSheet kind : PastSheet.values()) {
                headings(
                        workbook.newWorksheet(Message.of(kind).in(texts)),
                        kind.columns().stream()
                                .map(it -> kind.label(it).in(texts))
                                .toList());
            }
            headings(
                    workbook.newWorksheet(text("ledger.title")),
                    LEDGER_COLUMNS.stream().map(it -> Message.of(it).in(texts)).toList());
            writeOptions(workbook.newWorksheet(text("creation.arrival.sheet.words")), choices(parts));
        }
    }

    private static void headings(Worksheet sheet, List<String> headings) {
        for (int i = 0; i < headings.size(); i++) {
            sheet.inlineString(0, i, headings.get(i));
            sheet.width(i, WIDE);
        }
        sheet.range(0, 0, 0, Math.max(0, headings.size() - 1))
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

    /** The allowed options, by sheet and column. */
    private Map<String, List<String>> choices(List<SheetPart> parts) {
        Map<String, List<String>> choices = new LinkedHashMap<>();
        for (SheetPart part : parts) {
            part.fields()
                    .forEach(it -> choices.put(
                            part.name() + ": " + it.label(),
                            it.options().stream().map(FormOption::label).toList()));
        }
        for (PastSheet kind : PastSheet.values()) {
            kind.columns()
                    .forEach(it -> choices.put(
                            Message.of(kind).in(texts) + ": " + kind.label(it).in(texts), labels(it.options())));
        }
        choices.put(
                text("ledger.title") + ": " + text("AccountingField.TYPE"),
                List.of(text("EntrySide.INCOME"), text("EntrySide.EXPENSE")));
        choices.values().removeIf(List::isEmpty);
        return choices;
    }

    private List<String> labels(List<Enum<?>> options) {
        return options.stream().map(it -> Message.of(it).in(texts)).toList();
    }

    private static void writeOptions(Worksheet sheet, Map<String, List<String>> choices) {
        headings(sheet, List.copyOf(choices.keySet()));
        int column = 0;
        for (List<String> options : choices.values()) {
            for (int i = 0; i < options.size(); i++) {
                sheet.inlineString(i + 1, column, options.get(i));
            }
            column++;
        }
    }

    private String text(String key) {
        return texts.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}
