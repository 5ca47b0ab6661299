package org.hito.organisation.sheet;

import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.dhatim.fastexcel.Worksheet;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.FirmSize;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationFilter;
import org.hito.organisation.register.Organisations;
import org.hito.platform.download.Csv;
import org.hito.platform.download.Workbooks;
import org.hito.platform.download.XlsxText;
import org.hito.platform.print.Rendering;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/**
 * Exports the register of organisations as a CSV or XLSX file that can be imported again, and writes the empty import
 * template.
 */
@Component
public class RegisterExport {

    private static final List<Column> COLUMNS = Arrays.stream(Column.values())
            .filter(it -> it != Column.CHECK_DIGIT)
            .toList();
    private static final int NARROW = 18;
    private static final int WIDE = 44;

    private final Organisations organisations;
    private final OrganisationSheetLabels sheetLabels;
    private final MessageSource texts;

    RegisterExport(Organisations organisations, OrganisationSheetLabels sheetLabels, MessageSource texts) {
        this.organisations = organisations;
        this.sheetLabels = sheetLabels;
        this.texts = texts;
    }

    /** Writes all organisations that match the filter and that the user may see. */
    public void write(SheetFormat format, OrganisationFilter filter, Locale locale, Rendering.Download to)
            throws IOException {
        write(format, locale, to, filter);
    }

    /** Writes the template with the recognised columns. A workbook also lists the allowed values. */
    public void template(SheetFormat format, Locale locale, Rendering.Download to) throws IOException {
        write(format, locale, to, null);
    }

    private void write(SheetFormat format, Locale locale, Rendering.Download to, @Nullable OrganisationFilter filter)
            throws IOException {
        if (format == SheetFormat.CSV) {
            Writer out = new OutputStreamWriter(to.start(), StandardCharsets.UTF_8);
            out.write('\ufeff');
            out.write(Csv.downloadLine(headings(locale).toArray()));
            for (Organisation it : found(filter)) {
                out.write(Csv.downloadLine(cells(it, locale).toArray()));
            }
            out.flush();
            return;
        }
        Workbooks.send(to, workbook -> {
            Worksheet sheet = workbook.newWorksheet(text("actor.register.title", locale));
            int[] row = {0};
            line(sheet, row, headings(locale));
            sheet.range(0, 0, 0, COLUMNS.size() - 1).style().bold().set();
            for (int i = 0; i < COLUMNS.size(); i++) {
                sheet.width(i, COLUMNS.get(i) == Column.NAME || COLUMNS.get(i) == Column.CHAIN_LINKS ? WIDE : NARROW);
            }
            sheet.freezePane(0, 1);
            for (Organisation it : found(filter)) {
                line(sheet, row, cells(it, locale));
            }
            if (filter == null) {
                vocabulary(workbook.newWorksheet(text("actor.import.words", locale)), locale);
            }
        });
    }

    private void vocabulary(Worksheet sheet, Locale locale) {
        int column = 0;
        for (Enum<?>[] choices : List.<Enum<?>[]>of(ActorKind.values(), FirmSize.values(), ChainLink.values())) {
            Column about = choices[0] instanceof ActorKind
                    ? Column.KIND
                    : choices[0] instanceof FirmSize ? Column.SIZE : Column.CHAIN_LINKS;
            sheet.value(0, column, sheetLabels.word(about, locale));
            sheet.style(0, column).bold().set();
            sheet.width(column, WIDE);
            for (int i = 0; i < choices.length; i++) {
                sheet.value(i + 1, column, sheetLabels.word(choices[i], locale));
            }
            column++;
        }
    }

    private Iterable<Organisation> found(@Nullable OrganisationFilter filter) {
        return filter == null
                ? List.of()
                : PageOf.all(after -> organisations.page(filter, after, PageLimit.MAX))::iterator;
    }

    /** Everything is text, so that nothing is a formula and no number loses a digit. */
    private static void line(Worksheet sheet, int[] row, List<String> cells) {
        for (int i = 0; i < cells.size(); i++) {
            if (!cells.get(i).isEmpty()) {
                sheet.inlineString(row[0], i, XlsxText.escape(cells.get(i)));
            }
        }
        row[0]++;
    }

    private List<String> headings(Locale locale) {
        return COLUMNS.stream().map(it -> sheetLabels.word(it, locale)).toList();
    }

    private List<String> cells(Organisation it, Locale locale) {
        return COLUMNS.stream().map(column -> cell(it, column, locale)).toList();
    }

    /** Returns the text of one cell. */
    String cell(Organisation it, Column column, Locale locale) {
        return switch (column) {
            case NAME -> it.name();
            case TAX_ID -> it.taxId() == null ? "" : it.taxId().toString();
            case KIND -> sheetLabels.word(it.kind(), locale);
            case SIZE -> sheetLabels.word(it.size(), locale);
            case CHAIN_LINKS ->
                it.chainLinks().stream()
                        .map(link -> sheetLabels.word(link, locale))
                        .collect(Collectors.joining("; "));
            case ANCHOR -> it.anchor() ? sheetLabels.word(true, locale) : "";
            case CONSTITUTED -> sheetLabels.word(it.constituted(), locale);
            case MUNICIPALITY -> it.municipality() == null ? "" : it.municipality();
            case CHECK_DIGIT -> "";
        };
    }

    private String text(String code, Locale locale) {
        return String.valueOf(texts.getMessage(code, null, locale));
    }
}
