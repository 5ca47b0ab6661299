package org.hito.platform.print;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.geom.Path2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import javax.imageio.ImageIO;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/** Writes a drawing as a PNG on white. The same drawing gives the same bytes, and no system font is needed. */
public final class DrawingPng {

    /** 288 pixels per inch. */
    private static final double PIXELS_PER_POINT = 4;

    /** Bounds the memory for a very large drawing, which then gets fewer pixels per point. */
    private static final double MOST_PIXELS = 9_000_000;

    private static final SharedRenderings<Drawing> WRITTEN = new SharedRenderings<>();

    private DrawingPng() {}

    public static byte[] of(Drawing drawing) {
        return WRITTEN.get(drawing, () -> encode(paint(drawing)));
    }

    private static BufferedImage paint(Drawing drawing) {
        double scale = Math.min(PIXELS_PER_POINT, Math.sqrt(MOST_PIXELS / (drawing.width() * drawing.height())));
        BufferedImage image = new BufferedImage(
                (int) Math.ceil(drawing.width() * scale),
                (int) Math.ceil(drawing.height() * scale),
                BufferedImage.TYPE_3BYTE_BGR);
        Graphics2D graphics = image.createGraphics();
        graphics.setColor(Color.WHITE);
        graphics.fillRect(0, 0, image.getWidth(), image.getHeight());
        graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
        graphics.setRenderingHint(RenderingHints.KEY_STROKE_CONTROL, RenderingHints.VALUE_STROKE_PURE);
        graphics.scale(scale, scale);
        drawing.groups().forEach(group -> group.shapes().forEach(it -> paint(graphics, drawing, it)));
        for (Drawing.Label label : drawing.labels()) {
            graphics.setColor(Color.decode(drawing.colour(label.ink())));
            graphics.fill(label.lettering().glyphs(label.text(), label.x(), label.y()));
        }
        graphics.dispose();
        return image;
    }

    private static void paint(Graphics2D graphics, Drawing drawing, Drawing.Shape shape) {
        Path2D path = shape.outline().path();
        if (shape.fill() != Ink.NONE) {
            graphics.setColor(Color.decode(drawing.colour(shape.fill())));
            graphics.fill(path);
        }
        if (shape.stroke() != Ink.NONE) {
            float[] dashes = shape.dash() == 0 ? null : new float[] {(float) shape.dash(), (float) shape.gap()};
            graphics.setColor(Color.decode(drawing.colour(shape.stroke())));
            graphics.setStroke(new BasicStroke(
                    (float) shape.weight(), BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND, 1, dashes, 0));
            graphics.draw(path);
        }
    }

    private static byte[] encode(BufferedImage image) throws IOException {
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        try (ImageOutputStream inMemory = new MemoryCacheImageOutputStream(png)) {
            ImageIO.write(image, "png", inMemory);
        }
        return png.toByteArray();
    }
}
