package org.hito.briefing.slides;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.platform.print.Drawing;
import org.hito.platform.print.Lettering;
import org.hito.platform.print.PaperDrawing;
import org.jspecify.annotations.Nullable;

/**
 * One screen of 1280 by 720 pixels. Its text is already broken into lines, so that a browser and a PDF show the same.
 *
 * @param cover whether it is filled with the chamber's colour
 */
public record Slide(boolean cover, List<Part> parts) {

    /** The room between the margins, the header and the footer. {@code projector.css} has the same measures. */
    static final int WIDTH = 1184;

    static final int HEIGHT = 572;

    /** The pixels above the content of a cover, which is centred vertically. */
    public int indent() {
        return cover ? (HEIGHT - parts.stream().mapToInt(Part::height).sum()) / 2 : 0;
    }

    /** Sizes are in pixels. The gap follows the last line. */
    public enum Style {
        /** A result, or the progress of a vote. */
        HERO(84, 100, 16, true, 0),
        TITLE(52, 60, 20, true, 0),
        HEADING(38, 46, 14, true, 0),
        FIGURE(52, 60, 14, true, 0),
        LEAD(34, 44, 14, false, 0),
        /** Leaves room for a bold label at its beginning. */
        TEXT(30, 40, 16, false, 24),
        ITEM(30, 40, 8, false, 32),
        /** Has an aside at its right. */
        ROW(30, 38, 18, false, 340),
        LABEL(28, 36, 0, true, 0),
        DETAIL(28, 36, 16, false, 0),
        /** A detail with a note directly below it. */
        ANNOTATED(28, 36, 0, false, 0),
        NOTE(26, 34, 16, false, 0),
        SPACE(24, 24, 0, false, 0);

        public final int size;
        public final int line;
        public final int gap;
        public final boolean bold;
        private final int reserved;

        Style(int size, int line, int gap, boolean bold, int reserved) {
            this.size = size;
            this.line = line;
            this.gap = gap;
            this.bold = bold;
            this.reserved = reserved;
        }

        public String token() {
            return "slide-" + name().toLowerCase(Locale.ROOT);
        }

        Part of(String text) {
            return of(text, Integer.MAX_VALUE);
        }

        Part of(String text, int mostLines) {
            return new Part(this, new Lettering(size, bold).wrap(text, WIDTH - reserved, mostLines), "", null);
        }
    }

    /** A paragraph, or a picture that is as wide as the slide. */
    public record Part(
            Style style,
            List<String> lines,
            String aside,
            @Nullable Drawing picture) {

        private static final double POINTS_PER_PIXEL = 0.75;
        private static final Pattern LABEL = Pattern.compile("\\p{Lu}[^.:]{1,40}:(?= )");

        /** A picture's shapes are printed as an image, which would be needlessly large at full size. */
        private static final double IMAGE_SCALE = 0.4;

        static Part of(Drawing picture) {
            return new Part(Style.SPACE, List.of(), "", picture.scaled(WIDTH / picture.width()));
        }

        Part withAside(String text) {
            return new Part(style, lines, text, picture);
        }

        Part slice(int from, int to) {
            return from == 0
                    ? new Part(style, lines.subList(from, to), aside, null)
                    : new Part(style == Style.ITEM ? Style.TEXT : style, lines.subList(from, to), "", null);
        }

        int height() {
            return picture == null ? lines.size() * style.line + style.gap : (int) Math.ceil(picture.height());
        }

        /** The label with which a paragraph begins, such as "Objetivo:", or an empty string. */
        public String label() {
            Matcher label = LABEL.matcher(lines.getFirst());
            return style == Style.TEXT && label.lookingAt() ? label.group() : "";
        }

        public String afterLabel() {
            return text().substring(label().length());
        }

        public String text() {
            return String.join("\n", lines);
        }

        public PaperDrawing onPaper(String colour) {
            return PaperDrawing.of(
                    Objects.requireNonNull(picture).withBrand(colour).scaled(IMAGE_SCALE),
                    POINTS_PER_PIXEL / IMAGE_SCALE);
        }
    }
}
