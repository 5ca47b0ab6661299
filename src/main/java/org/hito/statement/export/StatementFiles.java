package org.hito.statement.export;

import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.dhatim.fastexcel.Workbook;
import org.hito.finance.statement.IssuedStatement;
import org.hito.finance.statement.StatementFormat;
import org.hito.finance.statement.StatementScope;
import org.hito.identity.community.Logos;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.download.Workbooks;
import org.hito.platform.download.XlsxSheet;
import org.hito.platform.print.PdfPrinter;
import org.hito.platform.print.PdfSheet;
import org.hito.platform.text.NameNormaliser;
import org.hito.statement.export.StatementLayout.Content;
import org.hito.statement.export.StatementTable.Column;
import org.hito.statement.funder.FunderStatement;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Writes a funder's statement (the report on how its contributions were used) as a PDF, a workbook or JSON. */
@Component
public class StatementFiles {

    private final StatementLayout layout;
    private final StatementText text;
    private final PdfPrinter printer;
    private final CommunityProfile community;
    private final CommunityCalendar calendar;
    private final Logos logos;
    private final Clock clock;
    private final JsonMapper json;

    StatementFiles(
            StatementLayout layout,
            StatementText text,
            PdfPrinter printer,
            CommunityProfile community,
            CommunityCalendar calendar,
            Logos logos,
            Clock clock,
            JsonMapper json) {
        this.layout = layout;
        this.text = text;
        this.printer = printer;
        this.community = community;
        this.calendar = calendar;
        this.logos = logos;
        this.clock = clock;
        this.json = json;
    }

    /** A file name without extension. */
    public String name(FunderStatement statement) {
        return NameNormaliser.of(text.get("statement.of", statement.funder().name()))
                        .replace(' ', '-') + "-" + Objects.requireNonNullElse(statement.to(), calendar.today());
    }

    /** The name of an issued file. */
    public String name(IssuedStatement statement, StatementFormat format) {
        return NameNormaliser.of(text.get("statement.title")).replace(' ', '-') + "-" + statement.number() + "."
                + format.extension();
    }

    public Map<StatementFormat, byte[]> all(FunderStatement statement, StatementScope scope) {
        return Map.of(
                StatementFormat.PDF, pdf(statement, scope),
                StatementFormat.XLSX, xlsx(statement, scope),
                StatementFormat.JSON, json.writeValueAsBytes(statement));
    }

    public byte[] pdf(FunderStatement statement, StatementScope scope) {
        Locale language = LocaleContextHolder.getLocale();
        Map<String, Object> values = Map.of(
                "language", language.getLanguage(),
                "colour", community.onPaper().hex(),
                "owner", community.name(),
                "logo", logos.asDataUrl(community.logo()),
                "sheet", layout.of(statement, scope));
        return printer.print(
                new PdfSheet("statement/statement-paper", values, language, UUID.randomUUID(), clock.instant()));
    }

    public byte[] xlsx(FunderStatement statement, StatementScope scope) {
        Content content = layout.of(statement, scope);
        return Workbooks.bytes(workbook -> {
            String title = text.get("statement.title");
            XlsxSheet cover = new XlsxSheet(
                    workbook.newWorksheet(title), calendar.zone(), List.of(title, text.get("statement.detail")));
            for (var fact : content.facts().entrySet()) {
                cover.add(List.of(fact.getKey(), fact.getValue()));
            }
            cover.finish(content.warning());
            for (StatementTable table : content.sheets()) {
                write(table, workbook);
            }
        });
    }

    private void write(StatementTable table, Workbook workbook) throws IOException {
        XlsxSheet sheet = new XlsxSheet(
                workbook.newWorksheet(table.title()),
                calendar.zone(),
                table.columns().stream().map(Column::heading).toList());
        for (int i = 0; i < table.size(); i++) {
            int row = i;
            sheet.add(table.columns().stream()
                    .map(it -> it.cells().get(row).value())
                    .toList());
        }
        sheet.finish(table.note());
    }
}
