package org.hito.platform.print;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One part of a {@link PrintDocument}. All its texts are plain text, in which a line break starts a new paragraph. */
public sealed interface Block {

    /** The name of its fragment in {@code print/blocks.html}. */
    default String kind() {
        return getClass().getSimpleName();
    }

    /**
     * @param level 1 for a chapter, down to 3
     * @param anchor the target of links, unique in the document
     * @param note a short line below the heading, or empty
     * @param newPage whether it starts a page on paper
     */
    record Heading(int level, String anchor, String text, String note, boolean newPage) implements Block {}

    record Paragraph(Style style, String text) implements Block {

        public List<String> lines() {
            return text.lines().filter(it -> !it.isBlank()).toList();
        }
    }

    /** How a paragraph is set. */
    enum Style {
        BODY,
        /** A statement that stands out, such as a vision. */
        QUOTE,
        /** Small print, such as a source or a hint. */
        NOTE,
        /** Names what follows, and stays on its page. */
        LABEL
    }

    record Bullets(List<String> items) implements Block {}

    /** Large figures, usually three in a row. */
    record Figures(List<Figure> items) implements Block {

        /** Up to five figures without units share a row. Four others get two rows of two, so that none stands alone. */
        public List<List<Figure>> rows() {
            boolean narrow =
                    items.size() <= 5 && items.stream().allMatch(it -> it.unit().isEmpty());
            int size = narrow ? 5 : items.size() == 4 ? 2 : 3;
            return IntStream.iterate(0, it -> it < items.size(), it -> it + size)
                    .mapToObj(it -> items.subList(it, Math.min(items.size(), it + size)))
                    .toList();
        }
    }

    /** @param unit set smaller after the value, or empty */
    record Figure(String value, String unit, String label) {}

    /** The first cell of a row is its heading. */
    record Table(List<Column> columns, List<Row> rows) implements Block {

        private static final int SHORT_ROWS = 6;
        private static final int SHORT_CHARACTERS = 1000;

        /** Whether it is small enough to be kept on one page. */
        public boolean isShort() {
            int characters = rows.stream()
                    .flatMap(row -> Stream.concat(
                            row.cells().stream(), row.details().stream().map(Detail::text)))
                    .mapToInt(String::length)
                    .sum();
            return rows.size() <= SHORT_ROWS && characters <= SHORT_CHARACTERS;
        }
    }

    /** @param width a percentage; those of a table add up to 100 */
    record Column(String heading, int width, boolean numeric) {}

    /** @param details longer texts, which stand below the cells across the whole table */
    record Row(List<String> cells, List<Detail> details) {}

    /** @param label empty if the text explains itself */
    record Detail(String label, String text) {}

    /** Questions with a cell for each answer. Only a Word file shows them, on landscape pages. */
    record Questions(List<Question> items) implements Block {}

    /**
     * @param code empty if the answer cannot be written in the file
     * @param lines how much room the answer gets at least
     */
    record Question(String code, String label, String hint, String answer, int lines) {}

    /** Rows to change and add to, with their codes in the first column. It is shown like {@link Questions}. */
    record AnswerList(List<Column> columns, List<List<String>> rows) implements Block {}

    record Picture(Drawing drawing) implements Block {}

    /** Links to the headings of levels 1 and 2 that follow it. It has no page numbers. */
    record Contents(String title) implements Block {}
}
