package org.hito.spreadsheet.file;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.poi.EncryptedDocumentException;
import org.apache.poi.hssf.OldExcelFormatException;
import org.apache.poi.hssf.record.BOFRecord;
import org.apache.poi.hssf.record.CellValueRecordInterface;
import org.apache.poi.hssf.record.MulBlankRecord;
import org.apache.poi.hssf.record.RecordFactoryInputStream;
import org.apache.poi.hssf.record.RowRecord;
import org.apache.poi.hssf.usermodel.HSSFCell;
import org.apache.poi.hssf.usermodel.HSSFSheet;
import org.apache.poi.hssf.usermodel.HSSFWorkbook;
import org.apache.poi.poifs.filesystem.DirectoryNode;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;
import org.apache.poi.poifs.storage.BATBlock;
import org.apache.poi.poifs.storage.HeaderBlock;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.usermodel.FormulaError;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.usermodel.SheetVisibility;
import org.hito.platform.problem.TooLarge;

/** Reads an Excel 97-2003 workbook with Apache POI, which holds all of it in memory. */
final class XlsParser {

    static final String TOO_OLD = "problem.sheet-old-office";

    private static final int MAX_BYTES = 5 << 20;
    private static final long MAX_MEMORY = 300L << 20;
    private static final int COLUMNS = 256;

    /** How far the size that the header declares may exceed the real size. POI allocates the declared size. */
    private static final long SIZE_SLACK = 8L << 20;

    private XlsParser() {}

    static void parse(String name, byte[] content, WorkbookBuilder book) throws IOException {
        if (BATBlock.calculateMaximumSize(new HeaderBlock(new ByteArrayInputStream(content)))
                > content.length + SIZE_SLACK) {
            throw book.rejected(SheetReader.BROKEN);
        }
        try (POIFSFileSystem file = new POIFSFileSystem(new ByteArrayInputStream(content))) {
            DirectoryNode root = file.getRoot();
            if (root.hasEntryCaseInsensitive("EncryptedPackage")) {
                throw book.rejected(SheetReader.LOCKED);
            }
            if (root.hasEntryCaseInsensitive("_VBA_PROJECT_CUR")) {
                throw book.rejected(SheetReader.MACROS);
            }
            if (!root.hasEntryCaseInsensitive("Workbook")) {
                throw book.rejected(root.hasEntryCaseInsensitive("Book") ? TOO_OLD : SheetReader.UNSUPPORTED);
            }
            long memory = content.length > MAX_BYTES ? Long.MAX_VALUE : memoryFor(root, book);
            if (memory > MAX_MEMORY) {
                throw new TooLarge("problem.sheet-xls-size", name, TooLarge.megabytes(MAX_BYTES));
            }
            book.reserveForParser(memory);
            try (HSSFWorkbook workbook = new HSSFWorkbook(root, true)) {
                read(workbook, book);
            }
        } catch (EncryptedDocumentException locked) {
            throw book.rejected(SheetReader.LOCKED);
        } catch (OldExcelFormatException old) {
            throw book.rejected(TOO_OLD);
        }
    }

    /**
     * Estimates the bytes that POI will take. The size of the file does not tell, because POI allocates every sheet up
     * to its last row, and every row up to its last column.
     */
    private static long memoryFor(DirectoryNode root, WorkbookBuilder book) throws IOException {
        try (InputStream in = root.createDocumentInputStream(root.getEntryCaseInsensitive("Workbook"))) {
            RecordFactoryInputStream records = new RecordFactoryInputStream(in, false);
            long bytes = 0;
            int row = -1;
            for (var next = records.nextRecord(); next != null; next = records.nextRecord()) {
                bytes += 200;
                if (next instanceof BOFRecord start) {
                    if (start.getType() == BOFRecord.TYPE_WORKBOOK && start.getVersion() != BOFRecord.VERSION) {
                        throw book.rejected(TOO_OLD);
                    }
                    bytes += 500_000;
                    row = -1;
                } else if (next instanceof RowRecord declared) {
                    bytes += 4L * Math.abs(declared.getLastCol());
                } else if (next instanceof MulBlankRecord blanks) {
                    bytes += 100L * blanks.getNumColumns() + 12L * Math.abs(blanks.getLastColumn());
                } else if (next instanceof CellValueRecordInterface cell
                        && (cell.getRow() != row || cell.getColumn() >= COLUMNS)) {
                    bytes += 12L * Math.max(COLUMNS, cell.getColumn());
                    row = cell.getRow();
                }
            }
            return bytes;
        }
    }

    private static void read(HSSFWorkbook workbook, WorkbookBuilder book) {
        Map<Integer, CellFormat> formats = new HashMap<>();
        workbook.getInternalWorkbook()
                .getFormats()
                .forEach(it -> formats.put(it.getIndexCode(), CellFormat.of(it.getFormatString())));
        for (int index = 0; index < workbook.getNumberOfSheets(); index++) {
            HSSFSheet sheet = workbook.getSheetAt(index);
            GridBuilder grid =
                    book.sheet(sheet.getSheetName(), workbook.getSheetVisibility(index) != SheetVisibility.VISIBLE);
            IntStream.range(0, COLUMNS).filter(sheet::isColumnHidden).forEach(it -> grid.hideColumns(it, it));
            sheet.getMergedRegions().forEach(grid::merge);
            for (Row row : sheet) {
                if (row.getZeroHeight()) {
                    grid.hideRow(row.getRowNum());
                }
                for (Cell cell : row) {
                    if (cell.getCellType() != CellType.BLANK) {
                        read((HSSFCell) cell, workbook, formats, grid);
                    }
                }
            }
        }
    }

    private static void read(HSSFCell cell, HSSFWorkbook workbook, Map<Integer, CellFormat> formats, GridBuilder grid) {
        int row = cell.getRowIndex();
        int column = cell.getColumnIndex();
        switch (cell.getCellType() == CellType.FORMULA ? cell.getCachedFormulaResultType() : cell.getCellType()) {
            case NUMERIC -> {
                int id = cell.getCellStyle().getDataFormat();
                CellFormat format = formats.computeIfAbsent(id, it -> CellFormat.of(it, Map.of()));
                boolean from1904 = workbook.getInternalWorkbook().isUsing1904DateWindowing();
                grid.number(row, column, Double.toString(cell.getNumericCellValue()), format, from1904);
            }
            case BOOLEAN -> grid.text(row, column, String.valueOf(cell.getBooleanCellValue()));
            case ERROR ->
                grid.text(
                        row,
                        column,
                        FormulaError.forInt(cell.getErrorCellValue()).getString());
            default -> grid.text(row, column, cell.getStringCellValue());
        }
        if (cell.getCellStyle().getFont(workbook).getStrikeout()) {
            grid.strikeOut(row, column);
        }
    }
}
