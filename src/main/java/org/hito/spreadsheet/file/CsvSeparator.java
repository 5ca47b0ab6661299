package org.hito.spreadsheet.file;

import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.regex.Pattern;

/** Detects the separator of a text file from many lines, so that a title or decimal commas do not decide it. */
final class CsvSeparator {

    private static final int SAMPLE = 200_000;
    private static final Pattern QUOTED = Pattern.compile("(?<![^\\t;,|\\r\\n\"])\"[^\"]*+\"");

    /** The weight of a line in which the character cannot be punctuation or a decimal sign. */
    private static final int CERTAIN = 4;

    private CsvSeparator() {}

    static char of(String text) {
        List<String> lines = QUOTED.matcher(text.substring(0, Math.min(text.length(), SAMPLE)))
                .replaceAll("x")
                .lines()
                .filter(it -> !it.isBlank())
                .toList();
        char best = ';';
        int most = 0;
        for (char candidate : "\t;,|".toCharArray()) {
            IntSummaryStatistics weights =
                    lines.stream().mapToInt(it -> weight(it, candidate)).summaryStatistics();
            // a list with a single column may have commas in its names, but not in its heading
            if (weights.getSum() > most && (weights.getMax() == CERTAIN || weight(lines.get(0), candidate) > 0)) {
                best = candidate;
                most = (int) weights.getSum();
            }
        }
        return best;
    }

    private static int weight(String line, char candidate) {
        int weight = 0;
        for (int at = line.indexOf(candidate); at >= 0; at = line.indexOf(candidate, at + 1)) {
            char before = at == 0 ? candidate : line.charAt(at - 1);
            char after = at + 1 == line.length() ? candidate : line.charAt(at + 1);
            boolean decimal = candidate == ',' && Character.isDigit(before) && Character.isDigit(after);
            if (candidate == '\t' || after != ' ' && !decimal) {
                return CERTAIN;
            }
            weight = 1;
        }
        return weight;
    }
}
