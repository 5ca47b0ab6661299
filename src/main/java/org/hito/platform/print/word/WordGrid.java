package org.hito.platform.print.word;

import java.math.BigInteger;
import java.util.List;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTBody;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTHeight;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTRow;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTShd;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTTbl;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTTblGrid;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTTblPr;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTTblWidth;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTTc;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.STHeightRule;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.STShd;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.STTblLayoutType;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.STTblWidth;

/** A table across the text block with fixed column widths. Tables of data, figures and the cover are built on it. */
final class WordGrid {

    private final CTTbl table;
    private final List<Double> widths;

    /** @param shares the relative widths of the columns */
    WordGrid(CTBody body, WordStyle style, List<Integer> shares, boolean hasHeaderRow) {
        this(body, style, shares, hasHeaderRow, WordPage.TEXT_WIDTH);
    }

    WordGrid(CTBody body, WordStyle style, List<Integer> shares, boolean hasHeaderRow, int tableWidth) {
        double total = shares.stream().mapToInt(Integer::intValue).sum();
        widths = shares.stream().map(share -> tableWidth * share / total).toList();
        table = body.addNewTbl();
        CTTblPr properties = table.addNewTblPr();
        properties.addNewTblStyle().setVal(style.id());
        setLength(properties.addNewTblW(), tableWidth);
        properties.addNewTblLayout().setType(STTblLayoutType.FIXED);
        // a bit mask: 0x0600 turns banding off, and 0x0020 applies the style's first row
        properties.addNewTblLook().setVal(new byte[] {0x06, (byte) (hasHeaderRow ? 0x20 : 0)});
        CTTblGrid grid = table.addNewTblGrid();
        widths.forEach(width -> grid.addNewGridCol().setW(WordPage.twips(width)));
    }

    double width(int column) {
        return widths.get(column);
    }

    CTRow addRow() {
        CTRow row = table.addNewTr();
        row.addNewTrPr();
        return row;
    }

    CTTc addCell(CTRow row) {
        return addCell(row, width(row.sizeOfTcArray()));
    }

    CTTc addCellAcrossAllColumns(CTRow row) {
        CTTc cell = addCell(row, WordPage.TEXT_WIDTH);
        cell.getTcPr().addNewGridSpan().setVal(BigInteger.valueOf(widths.size()));
        return cell;
    }

    /** Writes at least one paragraph, because Word refuses a file with a cell that has none. */
    static void write(CTTc cell, WordStyle style, String text) {
        WordText.addParagraphs(cell::addNewP, style, text);
        if (cell.sizeOfPArray() == 0) {
            WordText.styled(cell.addNewP(), style);
        }
    }

    static void fill(CTTc cell, String colour) {
        CTShd shading = cell.getTcPr().addNewShd();
        shading.setVal(STShd.CLEAR);
        shading.setColor("auto");
        shading.setFill(colour);
    }

    static void setMinimumHeight(CTRow row, int points) {
        CTHeight height = row.getTrPr().addNewTrHeight();
        height.setVal(WordPage.twips(points));
        height.setHRule(STHeightRule.AT_LEAST);
    }

    static void keepWithNext(CTRow row) {
        row.getTcList()
                .forEach(cell -> cell.getPList().forEach(it -> it.getPPr().addNewKeepNext()));
    }

    static void setLength(CTTblWidth length, double points) {
        length.setW(WordPage.twips(points));
        length.setType(STTblWidth.DXA);
    }

    private static CTTc addCell(CTRow row, double width) {
        CTTc cell = row.addNewTc();
        setLength(cell.addNewTcPr().addNewTcW(), width);
        return cell;
    }
}
