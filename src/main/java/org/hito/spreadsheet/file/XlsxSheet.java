package org.hito.spreadsheet.file;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ExcelReaderException;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.SheetVisibility;
import org.hito.platform.file.OfficePackage;
import org.hito.platform.file.WrongFileType;
import org.hito.spreadsheet.table.CellError;
import org.hito.spreadsheet.table.Grid;
import org.hito.spreadsheet.table.Sheet;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ByteArrayResource;

/** The visible sheet of a workbook whose headings say most, row by row; of a formula the value that was last seen. */
final class XlsxSheet {

    private static final long MAX_UNPACKED = 64L << 20;
    private static final int MAX_COLUMNS = 100;
    private static final int LONGEST_NUMBER = 40;
    private static final int DECIMALS = 2;
    private static final ReadingOptions OPTIONS = new ReadingOptions(true, true);
    private static final ReadingOptions WITHOUT_FORMATS = new ReadingOptions(false, true);
    private static final String UNREADABLE = "#VALUE!";
    private static final int PERCENT = 2;

    /** Whoever attaches evidence may bring it in another kind of file; a list has to stay one. */
    private static final Map<String, String> OF_SHEETS = Map.of(
            "problem.file-content", SheetReader.BROKEN,
            "problem.file-macros", "problem.sheet-macros",
            "problem.file-old-office", "problem.sheet-old-office");

    private XlsxSheet() {}

    private interface Reading<T> {
        T of(List<org.dhatim.fastexcel.reader.Sheet> visible) throws IOException;
    }

    static List<Grid> all(String name, byte[] content) {
        return visible(name, content, sheets -> {
            List<Grid> all = new ArrayList<>();
            for (var sheet : sheets) {
                all.add(SheetReader.sheet(sheet.read().stream().map(XlsxSheet::line), sheet.getName()));
            }
            return all;
        });
    }

    private static <T> T visible(String name, byte[] content, Reading<T> reading) {
        checkPackage(name, content);
        try (ReadableWorkbook workbook = open(content)) {
            WorkbookBounds.check(name, content);
            return reading.of(workbook.getSheets()
                    .filter(it -> it.getVisibility() == SheetVisibility.VISIBLE)
                    .toList());
        } catch (IOException | ExcelReaderException | IllegalArgumentException | IndexOutOfBoundsException broken) {
            throw new WrongFileType(SheetReader.BROKEN, name);
        }
    }

    private static void checkPackage(String name, byte[] content) {
        try {
            OfficePackage.wrong(name, new ByteArrayResource(content), OfficePackage.WORKBOOK, MAX_UNPACKED)
                    .ifPresent(reason -> {
                        throw new WrongFileType(OF_SHEETS.getOrDefault(reason, reason), name);
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Formats are in a part of their own, which some programs leave out. */
    private static ReadableWorkbook open(byte[] content) throws IOException {
        try {
            return new ReadableWorkbook(new ByteArrayInputStream(content), OPTIONS);
        } catch (IOException | ExcelReaderException noFormats) {
            return new ReadableWorkbook(new ByteArrayInputStream(content), WITHOUT_FORMATS);
        }
    }

    /** The most that one of its first lines says; nothing where it is empty. */
    private static int says(org.dhatim.fastexcel.reader.Sheet sheet, ToIntFunction<List<String>> known)
            throws IOException {
        try (Stream<Row> rows = sheet.openStream()) {
            return rows.map(XlsxSheet::line)
                    .filter(it -> !it.blank())
                    .limit(Sheet.MOST_TITLES)
                    .mapToInt(it -> known.applyAsInt(it.cells()))
                    .max()
                    .orElse(0);
        }
    }

    private static Sheet.Line line(Row row) {
        List<String> cells = new ArrayList<>();
        for (int i = 0; i < Math.min(row.getCellCount(), MAX_COLUMNS); i++) {
            cells.add(text(row.getCell(i)));
        }
        return new Sheet.Line(row.getRowNum(), cells);
    }

    /**
     * Numbers as they are typed: a tax id of ten digits has no exponent, and three decimals, which would read as thousands, become
     * two. What is shown as 85 % is kept as 0.85 and comes as it is shown. An error comes as the spreadsheet writes it.
     */
    private static String text(@Nullable Cell cell) {
        if (cell != null && cell.getType() == CellType.ERROR) {
            String error = cell.getRawValue();
            return error != null && CellError.is(error) ? error : UNREADABLE;
        }
        if (cell == null || cell.getValue() == null) {
            return "";
        }
        if (!(cell.getValue() instanceof BigDecimal number) || Math.abs(number.scale()) > LONGEST_NUMBER) {
            return String.valueOf(cell.getValue());
        }
        String format = cell.getDataFormatString();
        return format != null && format.endsWith("%") ? typed(number.movePointRight(PERCENT)) + "%" : typed(number);
    }

    private static String typed(BigDecimal number) {
        return number.setScale(Math.min(number.scale(), DECIMALS), RoundingMode.HALF_UP)
                .stripTrailingZeros()
                .toPlainString();
    }
}
