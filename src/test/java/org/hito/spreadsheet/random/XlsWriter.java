package org.hito.spreadsheet.random;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import org.apache.poi.hssf.usermodel.HSSFCell;
import org.apache.poi.hssf.usermodel.HSSFCellStyle;
import org.apache.poi.hssf.usermodel.HSSFRow;
import org.apache.poi.hssf.usermodel.HSSFSheet;
import org.apache.poi.hssf.usermodel.HSSFWorkbook;
import org.apache.poi.ss.util.CellRangeAddress;

/** Writes an Excel 97 workbook. */
final class XlsWriter {

    private static final short PERCENT_FORMAT = 10;
    private static final short DATE_FORMAT = 14;

    private XlsWriter() {}

    static byte[] write(List<List<WrittenCell>> rows) throws IOException {
        try (HSSFWorkbook workbook = new HSSFWorkbook()) {
            HSSFSheet sheet = workbook.createSheet("Datos");
            for (int row = 0; row < rows.size(); row++) {
                HSSFRow target = sheet.createRow(row);
                for (int column = 0; column < rows.get(row).size(); column++) {
                    WrittenCell cell = rows.get(row).get(column);
                    fill(target.createCell(column), cell, workbook.createCellStyle());
                    if (cell.columns() * cell.rows() > 1) {
                        sheet.addMergedRegion(
                                new CellRangeAddress(row, row + cell.rows() - 1, column, column + cell.columns() - 1));
                    }
                }
            }
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            workbook.write(bytes);
            return bytes.toByteArray();
        }
    }

    private static void fill(HSSFCell target, WrittenCell cell, HSSFCellStyle style) {
        if (cell.stored() instanceof BigDecimal number) {
            target.setCellValue(number.doubleValue());
            style.setDataFormat(cell.percent() ? PERCENT_FORMAT : 0);
        } else if (cell.stored() instanceof LocalDate day) {
            target.setCellValue(day);
            style.setDataFormat(DATE_FORMAT);
        } else {
            target.setCellValue(cell.shown());
        }
        target.setCellStyle(style);
    }
}
