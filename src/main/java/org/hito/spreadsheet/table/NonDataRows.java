package org.hito.spreadsheet.table;

import java.util.List;
import java.util.regex.Pattern;
import org.hito.spreadsheet.table.Sheet.Line;

/** Recognises totals and notes, in Spanish and English. A doubtful row counts as data, so that the preview shows it. */
final class NonDataRows {

    private static final Pattern TOTAL =
            Pattern.compile("(?i)\\P{L}*+((sub ?|gran |grand )?total(es|s)?|suma?|promedio|average)"
                    + "(\\P{L}++(de )?(general|empresas|actores|organizaciones|registros|personas|invitados|funcionarios"
                    + "|firms|organisations|records|people|persons))?\\P{L}*+");
    private static final Pattern IDENTIFIER = Pattern.compile("@|\\d{3}[.,]?\\d{3}-\\d$");
    private static final Pattern WORDS = Pattern.compile("\\p{L}\\D*+");
    private static final Pattern LABELLED_NOTE =
            Pattern.compile("(?iu)\\P{L}{0,4}(fuentes?|notas?|sources?|notes?|observaci[oó]n(es)?"
                    + "|elabor[oó]|revis[oó]|aprob[oó]|elaboraci[oó]n|c[aá]lculos|convenciones|(elaborado|revisado|aprobado) por"
                    + "|(fecha de |[uú]ltima )?(corte|actualizaci[oó]n|consulta|publicaci[oó]n)|actualizado"
                    + "|(prepared|reviewed|approved) by|(last )?updated|data from database)( ?\\d{1,2})? ?:");
    private static final Pattern MARKED_NOTE =
            Pattern.compile("(?iu)[*†¹²³©]|(\\(\\w{1,2}\\)|\\d{1,2}/) |(pr?|e|n\\.?d\\.?|\\.{2,3}) ?[:=]"
                    + "|(pr? |cifras? |datos? ){1,2}(provisional|preliminar)|(actualizado|generado|descargado|consultado) (el|a|en|del?|desde) |(downloaded|retrieved) (from|on) "
                    + "|elaborado por |elaboraci[oó]n propia|(fuente|nota|source|note)s?(\\.|$)"
                    + "|\\(?(cifras|valores|montos|figures|values|amounts)( expresad[oa]s)? [ei]n |\\(?[ei]n (miles|mill|thousands|pesos|d[oó]l)"
                    + "|(moneda|escala|unidad|currency|scale|unit) ?:");
    private static final Pattern SENTENCE_END = Pattern.compile(" (\\p{Ll}{5,}|\\d{4})\\.$");
    private static final int WORDS_IN_SENTENCE = 6;

    /** It surrounds a table that was copied from a chat. */
    private static final String CODE_FENCE = "```";

    private NonDataRows() {}

    /** A firm may be called Total. Its row has a tax id, an address or words, while a total has numbers and perhaps their unit. */
    static boolean isTotal(Line row) {
        if (!TOTAL.matcher(row.words()).matches()) {
            return false;
        }
        List<String> others = row.typedCells()
                .skip(row.firstColumn() + 1L)
                .filter(it -> !it.blank() && !it.copy())
                .map(Cell::text)
                .toList();
        long words = others.stream().filter(WORDS.asMatchPredicate()).count();
        return others.stream().noneMatch(IDENTIFIER.asPredicate()) && (words == 0 || words == 1 && others.size() > 1);
    }

    /** A note or a subtitle anywhere in the table: one text that is labelled as a note or merged across all columns. */
    static boolean isNote(Line row, int width) {
        int first = row.firstColumn();
        boolean across = width - first > 1
                && row.typed(width - 1).copy()
                && row.cell(width - 1).equals(row.cell(first));
        return (across || isLabelledNote(row) || row.words().startsWith(CODE_FENCE))
                && row.hasOwnValue(first)
                && row.filled() == 1;
    }

    static boolean isLabelledNote(Line row) {
        return LABELLED_NOTE.matcher(row.words()).lookingAt();
    }

    /** The index of the first of the footnotes that end the rows, or their number if there are none. */
    static int startOfFootnotes(List<Line> rows) {
        int start = rows.size();
        for (int i = rows.size() - 1; i > 0; i--) {
            Line row = rows.get(i);
            Line previous = rows.get(i - 1);
            boolean afterGap = previous.number() + 1 < row.number();
            if (isFootnote(row, afterGap, row.filled() < rows.get(0).filled())) {
                // unmarked rows below a note continue it only in a separate block: otherwise they may be names
                if (start == i + 1 || afterGap && previous.filled() > 1) {
                    start = i;
                }
            } else if (row.filled() > 1) {
                break;
            }
        }
        return start;
    }

    private static boolean isFootnote(Line row, boolean afterGap, boolean shorterThanData) {
        String text = row.words();
        if (LABELLED_NOTE.matcher(text).lookingAt()) {
            return afterGap || shorterThanData || row.filled() == 1 || text.endsWith(":");
        }
        boolean sentence = afterGap
                && text.split(" ").length >= WORDS_IN_SENTENCE
                && SENTENCE_END.matcher(text).find();
        return row.filled() == 1
                && (sentence
                        || (afterGap || shorterThanData)
                                && MARKED_NOTE.matcher(text).lookingAt());
    }
}
