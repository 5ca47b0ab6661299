package org.hito.platform.print;

import static org.hito.platform.print.Outline.number;

import java.util.Base64;
import java.util.List;

/**
 * A drawing for the PDF renderer, which has no SVG: its shapes as an image, and its labels as text above the image.
 *
 * @param size CSS declarations
 * @param image a data URL
 */
public record PaperDrawing(String size, String image, List<Text> texts) {

    private static final double MOST_WIDTH = 500;
    private static final double MOST_HEIGHT = 560;

    /** The height of a line and the depth of its baseline, as multiples of the font size. They are Figtree's own. */
    private static final double LINE = 1.2;

    private static final double ASCENT = 0.95;

    /** @param style CSS declarations */
    public record Text(String text, String style) {}

    /** The factor, at most 1, that makes a drawing of this size fit on a page. */
    public static double scale(double width, double height) {
        return Math.min(1, Math.min(MOST_WIDTH / width, MOST_HEIGHT / height));
    }

    public static PaperDrawing of(Drawing drawing, double scale) {
        List<Drawing.Group> shapes = drawing.groups().stream()
                .map(it -> new Drawing.Group(it.shapes(), List.of()))
                .toList();
        byte[] png = DrawingPng.of(new Drawing(drawing.width(), drawing.height(), "", shapes, drawing.brand()));
        return new PaperDrawing(
                "width: %spt; height: %spt;"
                        .formatted(number(drawing.width() * scale), number(drawing.height() * scale)),
                "data:image/png;base64," + Base64.getEncoder().encodeToString(png),
                drawing.labels().stream()
                        .map(it -> text(it, drawing.colour(it.ink()), scale))
                        .toList());
    }

    private static Text text(Drawing.Label label, String colour, double scale) {
        double size = label.lettering().size() * scale;
        return new Text(
                label.text(),
                "left: %spt; top: %spt; width: %spt; font-size: %spt; line-height: %s; font-weight: %s; color: %s;"
                        .formatted(
                                number(label.x() * scale),
                                number(label.y() * scale - ASCENT * size),
                                number(label.width() * scale + size),
                                number(size),
                                LINE,
                                label.lettering().weight(),
                                colour));
    }
}
