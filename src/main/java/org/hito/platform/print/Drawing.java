package org.hito.platform.print;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A picture made of shapes and text. All lengths are in points, from the top left corner. {@code print/drawing.html} shows it on a page and
 * {@code print/drawing-paper.html} in a PDF. {@link DrawingPng} and {@link DrawingSvg} write it as a file.
 *
 * @param description the text alternative
 * @param groups from back to front; no shape may cover a label
 * @param brand the colour of {@link Ink#BRAND} in a file
 */
public record Drawing(double width, double height, String description, List<Group> groups, String brand) {

    public Drawing(double width, double height, String description, List<Group> groups) {
        this(width, height, description, groups, Ink.BRAND.colour());
    }

    /**
     * Shapes and labels that belong together.
     *
     * @param link where it leads on a page, or null
     * @param faded whether a page shows it in the background
     */
    public record Group(
            List<Shape> shapes,
            List<Label> labels,
            @Nullable Link link,
            boolean faded) {

        public Group(List<Shape> shapes, List<Label> labels) {
            this(shapes, labels, null, false);
        }

        private Group scaled(double by) {
            return new Group(
                    shapes.stream()
                            .map(it -> new Shape(
                                    it.outline().scaled(by), it.fill(), it.stroke(), it.weight() * by, it.dash() * by))
                            .toList(),
                    labels.stream()
                            .map(it -> new Label(
                                    it.x() * by,
                                    it.y() * by,
                                    it.text(),
                                    new Lettering(
                                            it.lettering().size() * by,
                                            it.lettering().bold()),
                                    it.ink()))
                            .toList(),
                    link,
                    faded);
        }
    }

    /**
     * @param id the id of its element on the page
     * @param path relative to the application's root
     * @param current whether it leads to the page that shows it
     */
    public record Link(String id, String path, String name, boolean current) {}

    /**
     * @param weight the width of the stroke
     * @param dash the length of a dash, or 0 for a solid stroke
     */
    public record Shape(Outline outline, Ink fill, Ink stroke, double weight, double dash) {

        public static Shape filled(Outline outline, Ink fill) {
            return new Shape(outline, fill, Ink.NONE, 0, 0);
        }

        public double gap() {
            return dash * 0.75;
        }

        /** In the syntax of SVG. */
        public String dashes() {
            return dash == 0 ? "none" : Outline.number(dash) + " " + Outline.number(gap());
        }
    }

    /** One line of text, which starts at {@code x} and has its baseline at {@code y}. */
    public record Label(double x, double y, String text, Lettering lettering, Ink ink) {

        public Label {
            text = Lettering.printable(text);
        }

        public double width() {
            return Math.round(lettering.width(text) * 100) / 100.0;
        }
    }

    /** The same drawing in a community's own colour, on which white text is readable. */
    public Drawing withBrand(String colour) {
        return new Drawing(width, height, description, groups, colour);
    }

    /** In the syntax of CSS. */
    String colour(Ink ink) {
        return ink == Ink.BRAND ? brand : ink.colour();
    }

    public List<Label> labels() {
        return groups.stream().flatMap(it -> it.labels().stream()).toList();
    }

    public boolean hasLinks() {
        return groups.stream().anyMatch(it -> it.link() != null);
    }

    public Drawing scaled(double factor) {
        return new Drawing(
                width * factor,
                height * factor,
                description,
                groups.stream().map(it -> it.scaled(factor)).toList(),
                brand);
    }

    public PaperDrawing onPaper() {
        return PaperDrawing.of(this, PaperDrawing.scale(width, height));
    }
}
