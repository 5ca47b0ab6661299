package org.hito.spreadsheet.file;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.poi.hssf.record.BOFRecord;
import org.apache.poi.hssf.record.BoolErrRecord;
import org.apache.poi.hssf.record.BoundSheetRecord;
import org.apache.poi.hssf.record.CellValueRecordInterface;
import org.apache.poi.hssf.record.ColumnInfoRecord;
import org.apache.poi.hssf.record.DateWindow1904Record;
import org.apache.poi.hssf.record.EOFRecord;
import org.apache.poi.hssf.record.ExtendedFormatRecord;
import org.apache.poi.hssf.record.FilePassRecord;
import org.apache.poi.hssf.record.FontRecord;
import org.apache.poi.hssf.record.FormatRecord;
import org.apache.poi.hssf.record.FormulaRecord;
import org.apache.poi.hssf.record.LabelRecord;
import org.apache.poi.hssf.record.LabelSSTRecord;
import org.apache.poi.hssf.record.MergeCellsRecord;
import org.apache.poi.hssf.record.MulRKRecord;
import org.apache.poi.hssf.record.NumberRecord;
import org.apache.poi.hssf.record.RKRecord;
import org.apache.poi.hssf.record.RecordFactory;
import org.apache.poi.hssf.record.RecordInputStream;
import org.apache.poi.hssf.record.RowRecord;
import org.apache.poi.hssf.record.SSTRecord;
import org.apache.poi.hssf.record.StringRecord;
import org.apache.poi.hssf.record.common.UnicodeString;
import org.apache.poi.poifs.filesystem.DirectoryNode;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;
import org.apache.poi.poifs.storage.BATBlock;
import org.apache.poi.poifs.storage.HeaderBlock;
import org.apache.poi.ss.usermodel.FormulaError;
import org.jspecify.annotations.Nullable;

/** Streams an Excel 97-2003 workbook with Apache POI. Only the records that describe cells are decoded. */
final class XlsParser {

    static final String TOO_OLD = "problem.sheet-old-office";

    /** How far the size that the header declares may exceed the real size. POI allocates the declared size. */
    private static final long SIZE_SLACK = 8L << 20;

    /** The format skips this index when it numbers the fonts. */
    private static final int UNUSED_FONT = 4;

    private final WorkbookBuilder book;
    private final SharedStrings strings;
    private final Map<Integer, CellFormat> formats = new HashMap<>();
    private final List<Integer> formatIds = new ArrayList<>();
    private final Map<Integer, CellFormat> styles = new HashMap<>();
    private final NavigableMap<Integer, GridBuilder> sheetsByOffset = new TreeMap<>();
    private final BitSet struckFonts = new BitSet();
    private final BitSet struckStyles = new BitSet();
    private int fonts;
    private boolean from1904;

    /** The text result of a formula follows it in a record of its own. */
    private @Nullable FormulaRecord textFormula;

    private XlsParser(WorkbookBuilder book) {
        this.book = book;
        this.strings = new SharedStrings(book);
    }

    static void parse(byte[] content, WorkbookBuilder book) throws IOException {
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
            try (InputStream in = root.createDocumentInputStream(root.getEntryCaseInsensitive("Workbook"))) {
                new XlsParser(book).read(new RecordInputStream(in));
            }
        }
    }

    private void read(RecordInputStream in) {
        substream(in, () -> workbookRecord(in));
        for (GridBuilder grid : sheetsByOffset.values()) {
            substream(in, () -> sheetRecord(in, grid));
        }
    }

    /** Handles the records from a BOF to its EOF, and skips embedded charts. */
    private void substream(RecordInputStream in, Runnable handler) {
        int depth = 0;
        while (in.hasNextRecord()) {
            in.nextRecord();
            if (in.getSid() == BOFRecord.sid) {
                depth++;
            } else if (in.getSid() == EOFRecord.sid && --depth == 0) {
                return;
            }
            if (depth == 1) {
                handler.run();
            }
            in.readRemainder();
        }
        throw book.rejected(SheetReader.BROKEN);
    }

    private void workbookRecord(RecordInputStream in) {
        switch (in.getSid()) {
            case BOFRecord.sid -> {
                if (new BOFRecord(in).getVersion() != BOFRecord.VERSION) {
                    throw book.rejected(TOO_OLD);
                }
            }
            case FilePassRecord.sid -> throw book.rejected(SheetReader.LOCKED);
            case DateWindow1904Record.sid -> from1904 = new DateWindow1904Record(in).getWindowing() == 1;
            case FormatRecord.sid -> {
                FormatRecord format = new FormatRecord(in);
                formats.put(format.getIndexCode(), CellFormat.of(format.getFormatString()));
            }
            case FontRecord.sid -> {
                struckFonts.set(fonts < UNUSED_FONT ? fonts : fonts + 1, new FontRecord(in).isStruckout());
                fonts++;
            }
            case ExtendedFormatRecord.sid -> {
                ExtendedFormatRecord style = new ExtendedFormatRecord(in);
                struckStyles.set(formatIds.size(), struckFonts.get(Short.toUnsignedInt(style.getFontIndex())));
                formatIds.add((int) style.getFormatIndex());
            }
            case BoundSheetRecord.sid -> {
                BoundSheetRecord sheet = new BoundSheetRecord(in);
                sheetsByOffset.put(
                        sheet.getPositionOfBof(),
                        book.sheet(sheet.getSheetname(), sheet.isHidden() || sheet.isVeryHidden()));
            }
            case SSTRecord.sid -> sharedStrings(in);
            default -> {}
        }
    }

    /** Reads the texts one by one, because {@link SSTRecord} would keep several objects for each. */
    private void sharedStrings(RecordInputStream in) {
        in.readInt(); // how many cells use them
        for (int left = in.readInt(); left > 0; left--) {
            strings.add(new UnicodeString(in).getString());
        }
    }

    private void sheetRecord(RecordInputStream in, GridBuilder grid) {
        switch (in.getSid()) {
            case RowRecord.sid -> {
                RowRecord row = new RowRecord(in);
                if (row.getZeroHeight()) {
                    grid.hideRow(row.getRowNumber());
                }
            }
            case ColumnInfoRecord.sid -> {
                ColumnInfoRecord columns = new ColumnInfoRecord(in);
                if (columns.getHidden()) {
                    grid.hideColumns(columns.getFirstColumn(), columns.getLastColumn());
                }
            }
            case MergeCellsRecord.sid -> {
                MergeCellsRecord ranges = new MergeCellsRecord(in);
                IntStream.range(0, ranges.getNumAreas())
                        .mapToObj(ranges::getAreaAt)
                        .forEach(grid::merge);
            }
            default -> cellRecord(in, grid);
        }
    }

    private void cellRecord(RecordInputStream in, GridBuilder grid) {
        switch (in.getSid()) {
            case LabelSSTRecord.sid -> {
                LabelSSTRecord cell = new LabelSSTRecord(in);
                text(grid, cell, strings.get(cell.getSSTIndex()));
            }
            case LabelRecord.sid -> {
                LabelRecord cell = new LabelRecord(in);
                text(grid, cell, cell.getValue());
            }
            case NumberRecord.sid -> {
                NumberRecord cell = new NumberRecord(in);
                number(grid, cell, cell.getValue());
            }
            case RKRecord.sid -> {
                RKRecord cell = new RKRecord(in);
                number(grid, cell, cell.getRKNumber());
            }
            case MulRKRecord.sid ->
                Stream.of(RecordFactory.convertRKRecords(new MulRKRecord(in)))
                        .forEach(it -> number(grid, it, it.getValue()));
            case BoolErrRecord.sid -> {
                BoolErrRecord cell = new BoolErrRecord(in);
                text(grid, cell, cell.isError() ? error(cell.getErrorValue()) : String.valueOf(cell.getBooleanValue()));
            }
            case FormulaRecord.sid -> formula(grid, new FormulaRecord(in));
            case StringRecord.sid -> {
                if (textFormula != null) {
                    text(grid, textFormula, new StringRecord(in).getString());
                }
            }
            default -> {}
        }
    }

    private void formula(GridBuilder grid, FormulaRecord cell) {
        textFormula = null;
        switch (cell.getCachedResultTypeEnum()) {
            case NUMERIC -> number(grid, cell, cell.getValue());
            case BOOLEAN -> text(grid, cell, String.valueOf(cell.getCachedBooleanValue()));
            case ERROR -> text(grid, cell, error(cell.getCachedErrorValue()));
            default -> textFormula = cell;
        }
    }

    private void number(GridBuilder grid, CellValueRecordInterface cell, double value) {
        CellFormat format =
                styles.computeIfAbsent((int) cell.getXFIndex(), it -> CellFormat.of(formatIds.get(it), formats));
        grid.number(cell.getRow(), cell.getColumn(), Double.toString(value), format, from1904);
        markIfStruck(grid, cell);
    }

    private void text(GridBuilder grid, CellValueRecordInterface cell, String text) {
        grid.text(cell.getRow(), cell.getColumn(), text);
        markIfStruck(grid, cell);
    }

    private void markIfStruck(GridBuilder grid, CellValueRecordInterface cell) {
        if (struckStyles.get(Short.toUnsignedInt(cell.getXFIndex()))) {
            grid.strikeOut(cell.getRow(), cell.getColumn());
        }
    }

    private static String error(int code) {
        return FormulaError.forInt(code).getString();
    }
}
