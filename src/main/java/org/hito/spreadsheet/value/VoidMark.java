package org.hito.spreadsheet.value;

import java.util.regex.Pattern;
import org.hito.spreadsheet.table.Sheet;

/**
 * Recognises a spreadsheet row that is marked as void by a cell such as "Anulado". "Cancelado" does not count, because
 * in Colombia it also means paid.
 */
public final class VoidMark {

    private static final String MARK = "((anulad|reversad)[oa]|void(ed)?|annulled)";

    /** The word alone, after the name of a document, or set apart from the rest of its cell. */
    private static final Pattern WORDS = Pattern.compile(
            "(?is)((documento|comprobante|pago|cheque|recibo|factura|registro|movimiento|document|payment|che(que|ck)) )?%1$s|[*#<(\\[=_-]+ ?%1$s ?[*#>)\\]=_-]+.*|.*[*#<(\\[]+ ?%1$s ?[*#>)\\]]+|%1$s ?[:-] .*"
                    .formatted(MARK));

    private VoidMark() {}

    public static boolean isIn(Sheet.Line row) {
        return row.cells().stream().anyMatch(WORDS.asMatchPredicate());
    }
}
