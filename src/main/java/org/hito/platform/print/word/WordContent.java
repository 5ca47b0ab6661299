package org.hito.platform.print.word;

import java.text.Normalizer;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text and tables of a Word file in reading order, with its tracked changes accepted. */
public record WordContent(List<Part> parts) {

    private static final Pattern SPACES = Pattern.compile("\\h+");

    public sealed interface Part {}

    /** Text outside tables, including that of headers and footers. */
    public record Paragraph(String text) implements Part {}

    /** @param opensTable whether it is the first row of its table */
    public record Row(boolean opensTable, List<TableCell> cells) implements Part {}

    /**
     * @param column where it starts in the grid of its table
     * @param text with a line for each paragraph
     * @param merged whether it continues the cell above, and repeats its text
     */
    public record TableCell(int column, String text, boolean merged) {}

    /** Something that belongs to the preceding part, but not to its text. */
    public record Aside(Kind kind, String text) implements Part {

        public enum Kind {
            COMMENT,
            FOOTNOTE,
            TEXT_BOX,
            PICTURE,
            STRUCK_OUT
        }
    }

    /** All of its text. */
    public String text() {
        return parts.stream()
                .flatMap(part -> switch (part) {
                    case Paragraph paragraph -> Stream.of(paragraph.text());
                    case Row row ->
                        row.cells().stream().filter(it -> !it.merged()).map(TableCell::text);
                    case Aside aside -> Stream.of(aside.text());
                })
                .collect(Collectors.joining("\n"));
    }

    /** Removes the differences that writing a text to a file, and saving it with an editor, can cause. */
    public static String comparable(String text) {
        return WordText.lines(Normalizer.normalize(text, Normalizer.Form.NFC)).stream()
                .map(line ->
                        SPACES.matcher(WordText.oneLine(line)).replaceAll(" ").strip())
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n"));
    }
}
