package org.hito.onboarding.workbook;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.creation.importing.ImportInitiativeCommand;
import org.hito.finance.accounting.AccountingField;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.onboarding.past.HistoricalSheetColumn;
import org.hito.onboarding.past.PastSheet;
import org.hito.platform.download.Workbooks;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.table.NamedCurrency;
import org.hito.workflow.task.command.FormCommands;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/** Writes the workbook template for importing an initiative. It contains a fictitious example to overwrite. */
@Component
public class InitiativeImportTemplate {

    /** The lists of the form whose place the dated pledges and the annual plans take. They are still imported. */
    private static final Set<String> OMITTED_LISTS = Set.of(WorkbookRow.CASH, "actions");

    private static final List<String> CURRENCIES =
            Stream.of(NamedCurrency.values()).map(Enum::name).toList();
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
    private final HistoricalExamples historicalExamples;

    InitiativeImportTemplate(
            InitiativeImportExample example,
            MessageSource texts,
            FormCommands forms,
            HistoricalExamples historicalExamples) {
        this.example = example;
        this.texts = texts;
        this.forms = forms;
        this.historicalExamples = historicalExamples;
    }

    public byte[] write() {
        List<TemplateSheet> sheets = new ArrayList<>();
        SheetPart.of(forms.form(ImportInitiativeCommand.class, null).schema(), text("creation.arrival.sheet")).stream()
                .filter(it -> !OMITTED_LISTS.contains(it.list()))
                .forEach(it -> sheets.add(formSheet(it)));
        Stream.of(PastSheet.values()).forEach(it -> sheets.add(historicalSheet(it)));
        sheets.add(new TemplateSheet(
                text("ledger.title"),
                LEDGER_COLUMNS.stream()
                        .map(it -> new TemplateSheet.Column(Message.of(it).in(texts), options(it)))
                        .toList(),
                List.of(historicalExamples.ledgerRow())));
        return Workbooks.bytes(workbook -> TemplateSheet.write(workbook, sheets, text("creation.arrival.sheet.words")));
    }

    private TemplateSheet formSheet(SheetPart part) {
        JsonNode answers = example.today();
        Stream<JsonNode> rows = part.isList() ? answers.path(part.list()).valueStream() : Stream.of(answers);
        return new TemplateSheet(
                part.name(),
                part.fields().stream()
                        .map(it -> new TemplateSheet.Column(it.label(), options(it)))
                        .toList(),
                rows.map(row -> part.fields().stream()
                                .map(it -> cell(it, row.path(it.key())))
                                .toList())
                        .toList());
    }

    private TemplateSheet historicalSheet(PastSheet kind) {
        return new TemplateSheet(
                Message.of(kind).in(texts),
                kind.columns().stream()
                        .map(it -> new TemplateSheet.Column(kind.label(it).in(texts), options(it)))
                        .toList(),
                List.of(historicalExamples.row(kind)));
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

    private List<String> options(FormField field) {
        return field.type() == FieldType.CHECKBOX
                ? yesOrNo()
                : field.options().stream().map(FormOption::label).toList();
    }

    private List<String> options(HistoricalSheetColumn column) {
        return switch (column.key()) {
            case "currency" -> CURRENCIES;
            case "signed" -> yesOrNo();
            default ->
                column.options().stream().map(it -> Message.of(it).in(texts)).toList();
        };
    }

    private List<String> options(AccountingField field) {
        return switch (field) {
            case TYPE -> List.of(text("EntrySide.INCOME"), text("EntrySide.EXPENSE"));
            case CURRENCY -> CURRENCIES;
            default -> List.of();
        };
    }

    private List<String> yesOrNo() {
        return List.of(text("creation.arrival.sheet.yes"), text("creation.arrival.sheet.no"));
    }

    private String text(String key) {
        return texts.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}
