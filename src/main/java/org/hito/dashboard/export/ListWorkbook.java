package org.hito.dashboard.export;

import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.Temporal;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import org.hito.platform.AsOfTime;
import org.hito.platform.download.ListExport;
import org.hito.platform.download.Workbooks;
import org.hito.platform.download.XlsxSheet;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;

/** Writes lists as an XLSX workbook. */
final class ListWorkbook {

    static final int MAX_ROWS = 100_000;
    private static final DateTimeFormatter AS_OF = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT);

    private final MessageSource texts;
    private final Locale locale;
    private final ZoneId zone;

    ListWorkbook(MessageSource texts, Locale locale, ZoneId zone) {
        this.texts = texts;
        this.locale = locale;
        this.zone = zone;
    }

    /** @param warning written below each list */
    byte[] write(List<ListExport<?>> lists, @Nullable String warning) {
        return Workbooks.bytes(workbook -> {
            for (ListExport<?> list : lists) {
                List<String> headings = list.headings().stream().map(this::text).toList();
                XlsxSheet sheet =
                        new XlsxSheet(workbook.newWorksheet(text(list.title())), zone, asOfTitle(list), headings);
                fill(sheet, list);
                sheet.finish(warning);
            }
        });
    }

    /** Null for current data. */
    private @Nullable String asOfTitle(ListExport<?> list) {
        Instant past = AsOfTime.read();
        return past == null
                ? null
                : texts.getMessage(
                        "export.as-of", new Object[] {list.title(), AS_OF.format(past.atZone(zone))}, locale);
    }

    private void fill(XlsxSheet sheet, ListExport<?> list) throws IOException {
        int row = 0;
        for (Iterator<List<@Nullable Object>> rows = list.cells().iterator(); rows.hasNext(); ) {
            if (++row > MAX_ROWS) {
                throw new BadInput("problem.export-too-long", MAX_ROWS);
            }
            sheet.add(rows.next().stream()
                    .map(it -> it == null || it instanceof Number || it instanceof Temporal || it instanceof URI
                            ? it
                            : text(it))
                    .toList());
        }
    }

    private String text(Object value) {
        return ListExport.translate(value, texts, locale);
    }
}
