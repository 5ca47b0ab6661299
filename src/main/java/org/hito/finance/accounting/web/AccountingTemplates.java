package org.hito.finance.accounting.web;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.dhatim.fastexcel.Worksheet;
import org.hito.finance.accounting.AccountingField;
import org.hito.finance.accounting.AccountingImporter;
import org.hito.platform.Ids;
import org.hito.platform.download.Csv;
import org.hito.platform.download.Workbooks;
import org.hito.platform.download.XlsxSheet;
import org.hito.platform.past.TodayOnly;
import org.hito.spreadsheet.mapping.Message;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** Serves empty CSV and Excel templates for importing receipts and expenses, with headings in the user's language. */
@Controller
class AccountingTemplates {

    private static final String PATH = "/initiatives/{id}/movements/imports/template";
    private static final int COLUMN_WIDTH = 22;
    private static final List<AccountingField> COLUMNS = List.of(
            AccountingField.DAY,
            AccountingField.TYPE,
            AccountingField.AMOUNT,
            AccountingField.CONTRIBUTOR,
            AccountingField.PURPOSE,
            AccountingField.PROJECT,
            AccountingField.CONCEPT,
            AccountingField.PAYEE,
            AccountingField.INVOICE,
            AccountingField.CONTRACT,
            AccountingField.BUDGET_LINE,
            AccountingField.CATEGORY);

    private final AccountingImporter importer;
    private final MessageSource texts;

    AccountingTemplates(AccountingImporter importer, MessageSource texts) {
        this.importer = importer;
        this.texts = texts;
    }

    @TodayOnly
    @GetMapping({PATH + ".csv", "/api" + PATH + ".csv"})
    @Operation(summary = "Download the CSV template for importing receipts and expenses")
    void csv(@PathVariable String id, HttpServletResponse response) throws IOException {
        String line = "\ufeff" + Csv.downloadLine(headings(id).toArray());
        begin("text/csv;charset=UTF-8", "csv", response).write(line.getBytes(StandardCharsets.UTF_8));
    }

    @TodayOnly
    @GetMapping({PATH + ".xlsx", "/api" + PATH + ".xlsx"})
    @Operation(summary = "Download the workbook template for importing receipts and expenses")
    void xlsx(@PathVariable String id, HttpServletResponse response) throws IOException {
        List<String> headings = headings(id);
        byte[] file = Workbooks.bytes(workbook -> {
            Worksheet sheet = workbook.newWorksheet(Message.of("ledger.title").in(texts));
            for (int column = 0; column < headings.size(); column++) {
                sheet.value(0, column, headings.get(column));
                sheet.style(0, column).bold().set();
                sheet.width(column, COLUMN_WIDTH);
            }
        });
        begin(XlsxSheet.CONTENT_TYPE, "xlsx", response).write(file);
    }

    private List<String> headings(String initiative) {
        importer.authorised(Ids.ofInitiative(initiative));
        return COLUMNS.stream().map(it -> Message.of(it).in(texts)).toList();
    }

    private static OutputStream begin(String mediaType, String extension, HttpServletResponse response)
            throws IOException {
        response.setContentType(mediaType);
        response.setHeader("Content-Disposition", "attachment; filename=\"accounting-template." + extension + "\"");
        return response.getOutputStream();
    }
}
