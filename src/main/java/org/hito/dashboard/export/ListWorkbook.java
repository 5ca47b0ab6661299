package org.hito.dashboard.export;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.hito.platform.BadInput;
import org.hito.platform.web.ListExport;
import org.hito.platform.web.XlsxText;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.MessageSourceResolvable;

/** Writes lists as an XLSX workbook. Text is always stored as text, so it is never a formula. */
final class ListWorkbook {

    static final int MAX_ROWS = 100_000;

    private static final int MAX_CELL_LENGTH = 32_767;
    private static final int ROWS_IN_MEMORY = 500;
    private static final int MIN_WIDTH = 18;
    private static final int MAX_WIDTH = 60;
    private static final int FILTER_BUTTON_WIDTH = 4;

    private final MessageSource texts;
    private final Locale locale;
    private final ZoneId zone;

    ListWorkbook(MessageSource texts, Locale locale, ZoneId zone) {
        this.texts = texts;
        this.locale = locale;
        this.zone = zone;
    }

    /** @param warning written below each list */
    byte[] write(List<ListExport<?>> lists, @Nullable String warning) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (Workbook workbook = new Workbook(file, "Hito", "1.0")) {
            for (ListExport<?> list : lists) {
                Worksheet sheet = workbook.newWorksheet(text(list.title()));
                int lastRow = fill(sheet, list);
                if (warning != null) {
                    sheet.inlineString(lastRow + 2, 0, warning);
                }
                sheet.finish();
            }
        }
        return file.toByteArray();
    }

    private int fill(Worksheet sheet, ListExport<?> list) throws IOException {
        int[] widths = new int[list.headings().size()];
        Arrays.fill(widths, MIN_WIDTH);
        writeRow(sheet, 0, list.headings(), widths);
        sheet.range(0, 0, 0, widths.length - 1).style().bold().set();
        sheet.freezePane(0, 1);
        int row = 0;
        for (Iterator<List<@Nullable Object>> rows = list.cells().iterator(); rows.hasNext(); ) {
            if (++row > MAX_ROWS) {
                throw new BadInput("problem.export-too-long", MAX_ROWS);
            }
            writeRow(sheet, row, rows.next(), widths);
            if (row % ROWS_IN_MEMORY == 0) {
                sheet.flush();
            }
        }
        sheet.setAutoFilter(0, 0, row, widths.length - 1);
        return row;
    }

    private void writeRow(Worksheet sheet, int row, List<?> cells, int[] widths) {
        for (int column = 0; column < cells.size(); column++) {
            Object cell = cells.get(column);
            Object value = cell instanceof OffsetDateTime time ? time.toInstant() : cell;
            if (value instanceof Number number) {
                sheet.value(row, column, number);
                sheet.style(row, column)
                        .format(number.doubleValue() % 1 == 0 ? "#,##0" : "#,##0.00##")
                        .set();
            } else if (value instanceof LocalDate day) {
                sheet.value(row, column, day);
                sheet.style(row, column).format("yyyy-mm-dd").set();
            } else if (value instanceof Instant time) {
                sheet.value(row, column, LocalDateTime.ofInstant(time, zone));
                sheet.style(row, column).format("yyyy-mm-dd hh:mm").set();
            } else if (value != null) {
                String text = text(value);
                sheet.inlineString(
                        row, column, XlsxText.escape(text.substring(0, Math.min(text.length(), MAX_CELL_LENGTH))));
                widths[column] = Math.max(widths[column], Math.min(MAX_WIDTH, text.length() + FILTER_BUTTON_WIDTH));
                sheet.width(column, widths[column]);
            }
        }
    }

    private String text(Object value) {
        if (value instanceof MessageSourceResolvable message) {
            return texts.getMessage(message, locale);
        }
        if (value instanceof Enum<?> constant) {
            String type = constant.getDeclaringClass().getSimpleName();
            return text(ListExport.text(type + "." + constant.name(), "status." + constant.name()));
        }
        if (value instanceof Boolean yes) {
            return text(ListExport.text(yes ? "export.yes" : "export.no"));
        }
        if (value instanceof Collection<?> several) {
            return several.stream().map(this::text).collect(Collectors.joining("; "));
        }
        return value.toString();
    }
}
