package org.hito.platform.print;

import static org.hito.platform.print.Outline.number;

import java.util.Base64;
import org.springframework.web.util.HtmlUtils;

/** Writes a drawing as an SVG file on white. It embeds its font, and has no script, link or external resource. */
public final class DrawingSvg {

    private static final String FILE = """
            <?xml version="1.0" encoding="UTF-8"?>
            <svg xmlns="http://www.w3.org/2000/svg" width="%1$spt" height="%2$spt" viewBox="0 0 %1$s %2$s" role="img" \
            font-family="Figtree, Helvetica, Arial, sans-serif" stroke-linejoin="round">
            <title>%3$s</title>
            <style>%4$stext{font-kerning:none;font-variant-ligatures:none;text-rendering:geometricPrecision}</style>
            <rect width="%1$s" height="%2$s" fill="#ffffff"/>
            %5$s</svg>
            """;

    private final Drawing drawing;

    private DrawingSvg(Drawing drawing) {
        this.drawing = drawing;
    }

    public static String of(Drawing drawing) {
        return new DrawingSvg(drawing).file();
    }

    private String file() {
        StringBuilder body = new StringBuilder();
        for (Drawing.Group group : drawing.groups()) {
            body.append("<g>");
            group.shapes().forEach(it -> body.append(path(it)));
            group.labels().forEach(it -> body.append(text(it)));
            body.append("</g>\n");
        }
        return FILE.formatted(
                number(drawing.width()),
                number(drawing.height()),
                escaped(Lettering.printable(drawing.description())),
                fontFace(new Lettering(1, false)) + fontFace(new Lettering(1, true)),
                body);
    }

    private static String fontFace(Lettering lettering) {
        return "@font-face{font-family:Figtree;font-weight:" + lettering.weight() + ";src:url(data:font/ttf;base64,"
                + Base64.getEncoder().encodeToString(lettering.font().bytes()) + ")}";
    }

    private String path(Drawing.Shape shape) {
        return "<path d=\"%s\" fill=\"%s\" stroke=\"%s\" stroke-width=\"%s\" stroke-dasharray=\"%s\"/>"
                .formatted(
                        shape.outline().data(),
                        drawing.colour(shape.fill()),
                        drawing.colour(shape.stroke()),
                        number(shape.weight()),
                        shape.dashes());
    }

    /** The fallback fonts are too large to embed. A line that needs one is drawn as shapes, under invisible text. */
    private String text(Drawing.Label label) {
        Lettering lettering = label.lettering();
        if (!lettering.needsFallback(label.text())) {
            return text(label, label.ink());
        }
        Outline glyphs = Outline.of(lettering.glyphs(label.text(), label.x(), label.y()));
        return path(Drawing.Shape.filled(glyphs, label.ink())) + text(label, Ink.NONE);
    }

    /** The text's length is given, so that it also fits in a program that ignores the embedded font. */
    private String text(Drawing.Label label, Ink ink) {
        return ("<text x=\"%s\" y=\"%s\" font-size=\"%s\" font-weight=\"%s\" fill=\"%s\" textLength=\"%s\""
                        + " lengthAdjust=\"spacingAndGlyphs\">%s</text>")
                .formatted(
                        number(label.x()),
                        number(label.y()),
                        number(label.lettering().size()),
                        label.lettering().weight(),
                        drawing.colour(ink),
                        number(label.width()),
                        escaped(label.text()));
    }

    private static String escaped(String text) {
        return HtmlUtils.htmlEscape(text, "UTF-8");
    }
}
