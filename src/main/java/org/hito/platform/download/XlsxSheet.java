package org.hito.platform.download;

import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.dhatim.fastexcel.HyperLink;
import org.dhatim.fastexcel.Worksheet;
import org.hito.platform.print.WordSymbols;
import org.hito.platform.text.Excerpts;
import org.jspecify.annotations.Nullable;

/** Writes typed rows to a worksheet and keeps few of them in memory. Text is always stored as text, so it is never a formula. */
public final class XlsxSheet {

    public static final String CONTENT_TYPE = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    private static final int MAX_CELL_LENGTH = 32_767;
    private static final int ROWS_IN_MEMORY = 500;
    private static final int MIN_WIDTH = 18;
    private static final int MAX_WIDTH = 60;
    private static final int FILTER_BUTTON_WIDTH = 4;

    private final Worksheet sheet;
    private final ZoneId zone;
    private final int[] widths;
    private final int headingRow;
    private int row;

    public XlsxSheet(Worksheet sheet, ZoneId zone, List<String> headings) {
        this(sheet, zone, null, headings);
    }

    /** @param title written above the headings */
    public XlsxSheet(Worksheet sheet, ZoneId zone, @Nullable String title, List<String> headings) {
        this.sheet = sheet;
        this.zone = zone;
        this.widths = new int[headings.size()];
        Arrays.fill(widths, MIN_WIDTH);
        if (title != null) {
            sheet.inlineString(row++, 0, title);
        }
        headingRow = row;
        write(headings);
        sheet.range(0, 0, headingRow, widths.length - 1).style().bold().set();
        sheet.freezePane(0, headingRow + 1);
    }

    public void add(Collection<?> cells) throws IOException {
        row++;
        write(cells);
        if (row % ROWS_IN_MEMORY == 0) {
            sheet.flush();
        }
    }

    /** @param note written below the rows */
    public void finish(@Nullable String note) throws IOException {
        sheet.setAutoFilter(headingRow, 0, row, widths.length - 1);
        if (note != null) {
            sheet.inlineString(row + 2, 0, note);
        }
        sheet.finish();
    }

    private void write(Collection<?> cells) {
        int column = 0;
        for (Object cell : cells) {
            write(column++, cell instanceof OffsetDateTime time ? time.toInstant() : cell);
        }
    }

    private void write(int column, @Nullable Object value) {
        if (value instanceof Integer countOrYear) {
            sheet.value(row, column, countOrYear);
        } else if (value instanceof Number number) {
            sheet.value(row, column, number);
            sheet.style(row, column)
                    .format(number.doubleValue() % 1 == 0 ? "#,##0" : "#,##0.00##")
                    .set();
        } else if (value instanceof Boolean flag) {
            sheet.value(row, column, flag);
        } else if (value instanceof LocalDate day) {
            sheet.value(row, column, day);
            sheet.style(row, column).format("yyyy-mm-dd").set();
        } else if (value instanceof Instant time) {
            sheet.value(row, column, LocalDateTime.ofInstant(time, zone));
            sheet.style(row, column).format("yyyy-mm-dd hh:mm").set();
        } else if (value instanceof URI link) {
            sheet.hyperlink(row, column, new HyperLink(link.toString(), link.toString()));
            sheet.width(column, MAX_WIDTH);
        } else if (value != null) {
            String text = WordSymbols.toStandard(value.toString());
            sheet.inlineString(row, column, XlsxText.escape(Excerpts.within(text, MAX_CELL_LENGTH)));
            widths[column] = Math.max(widths[column], Math.min(MAX_WIDTH, text.length() + FILTER_BUTTON_WIDTH));
            sheet.width(column, widths[column]);
        }
    }
}
