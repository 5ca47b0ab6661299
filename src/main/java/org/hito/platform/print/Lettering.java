package org.hito.platform.print;

import java.awt.geom.AffineTransform;
import java.awt.geom.Path2D;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The size and weight of a text in a {@link Drawing}. It measures and wraps text with the bundled fonts.
 *
 * @param size in points
 */
public record Lettering(double size, boolean bold) {

    private static final Pattern SPACES = Pattern.compile("[\\s\\p{Z}\\p{Cc}]+");

    /** Soft hyphens, direction marks and the like, which each format would treat differently. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cf}\\x{FE00}-\\x{FE0F}]");

    private static final Pattern CHARACTER = Pattern.compile("\\X");

    /** Returns the text as it is drawn: on one line, and with U+FFFD for what no format can hold. */
    public static String printable(String text) {
        String visible = INVISIBLE.matcher(WordSymbols.toStandard(text)).replaceAll("");
        String line = SPACES.matcher(visible).replaceAll(" ").strip();
        return PdfCharacters.printable(Normalizer.normalize(line, Normalizer.Form.NFC));
    }

    public double width(String text) {
        return size
                * text.codePoints()
                        .mapToDouble(it -> font().glyph(it).advance())
                        .sum();
    }

    public int weight() {
        return bold ? 600 : 400;
    }

    /** Breaks a text between words. Only a word that is wider than a whole line is broken inside. */
    public List<String> wrap(String text, double width) {
        List<String> lines = new ArrayList<>();
        String line = "";
        for (String word : printable(text).split(" ", -1)) {
            String longer = line.isEmpty() ? word : line + " " + word;
            if (width(longer) <= width) {
                line = longer;
                continue;
            }
            if (!line.isEmpty()) {
                lines.add(line);
            }
            List<String> pieces = width(word) <= width ? List.of(word) : pieces(word, width);
            lines.addAll(pieces.subList(0, pieces.size() - 1));
            line = pieces.getLast();
        }
        lines.add(line);
        return List.copyOf(lines);
    }

    /** Like {@link #wrap}, but what exceeds the lines is replaced by an ellipsis. */
    public List<String> wrap(String text, double width, int mostLines) {
        List<String> lines = new ArrayList<>(wrap(text, width));
        if (lines.size() <= mostLines) {
            return lines;
        }
        lines.set(
                mostLines - 1,
                wrap(lines.get(mostLines - 1), width - width("…")).getFirst() + "…");
        return lines.subList(0, mostLines);
    }

    private List<String> pieces(String word, double width) {
        List<String> pieces = new ArrayList<>();
        int start = 0;
        for (Matcher next = CHARACTER.matcher(word); next.find(); ) {
            if (next.start() > start && width(word.substring(start, next.end())) > width) {
                pieces.add(word.substring(start, next.start()));
                start = next.start();
            }
        }
        pieces.add(word.substring(start));
        return pieces;
    }

    boolean needsFallback(String text) {
        return text.codePoints().anyMatch(it -> font().glyph(it).font() != font());
    }

    /** The glyphs of a text that starts at a point of its baseline. */
    Path2D glyphs(String text, double x, double y) {
        Path2D path = new Path2D.Double();
        double left = x;
        for (int character : text.codePoints().toArray()) {
            BundledFont.Glyph glyph = font().glyph(character);
            path.append(glyph.shape().getPathIterator(new AffineTransform(size, 0, 0, size, left, y)), false);
            left += glyph.advance() * size;
        }
        return path;
    }

    BundledFont font() {
        return bold ? BundledFont.SEMIBOLD : BundledFont.REGULAR;
    }
}
