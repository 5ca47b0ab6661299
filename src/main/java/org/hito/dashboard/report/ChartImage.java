package org.hito.dashboard.report;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.Shape;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Line2D;
import java.awt.geom.Path2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;
import javax.imageio.ImageIO;
import org.hito.platform.Colour;
import org.hito.platform.Rendering;
import org.hito.results.reading.IndicatorChart;

/** Draws an indicator chart as a PNG, because the PDF renderer has no SVG. The template adds the labels, so no system font is needed. */
final class ChartImage {

    private static final int WIDTH = 960;
    private static final int HEIGHT = 360;

    /** The template aligns its labels with this margin. */
    private static final int MARGIN = 18;

    private static final int RADIUS = 9;
    private static final Color GRID = new Color(0xdde2e3);
    private static final Color PLANNED = new Color(0x5a6468);
    private static final Color NEW_BASELINE = new Color(0xa8480c);
    private static final BasicStroke DASHED =
            new BasicStroke(3, BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND, 1, new float[] {12, 10}, 0);

    private ChartImage() {}

    static String dataUrl(IndicatorChart chart, Colour colour) {
        return "data:image/png;base64," + Base64.getEncoder().encodeToString(Rendering.run(() -> png(chart, colour)));
    }

    private static byte[] png(IndicatorChart chart, Colour colour) throws IOException {
        BufferedImage image = new BufferedImage(WIDTH, HEIGHT, BufferedImage.TYPE_INT_RGB);
        Graphics2D graphics = image.createGraphics();
        draw(graphics, chart, new Color(colour.red(), colour.green(), colour.blue()));
        graphics.dispose();
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(image, "png", png);
        return png.toByteArray();
    }

    private static void draw(Graphics2D graphics, IndicatorChart chart, Color brand) {
        graphics.setColor(Color.WHITE);
        graphics.fillRect(0, 0, WIDTH, HEIGHT);
        graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
        graphics.setColor(GRID);
        graphics.setStroke(new BasicStroke(2));
        chart.values().forEach(it -> graphics.draw(new Line2D.Double(MARGIN, y(it.y()), WIDTH - MARGIN, y(it.y()))));
        graphics.setStroke(DASHED);
        graphics.setColor(NEW_BASELINE);
        chart.breaks().forEach(it -> graphics.draw(new Line2D.Double(x(it), MARGIN, x(it), HEIGHT - MARGIN)));
        graphics.setColor(PLANNED);
        chart.planned().forEach(it -> graphics.draw(polyline(it)));
        graphics.setColor(brand);
        graphics.setStroke(new BasicStroke(6, BasicStroke.CAP_ROUND, BasicStroke.JOIN_ROUND));
        chart.measured().forEach(it -> graphics.draw(polyline(it)));
        for (IndicatorChart.Mark mark : chart.marks()) {
            boolean target = mark.kind().equals("target");
            graphics.setColor(target ? PLANNED : brand);
            graphics.fill(target ? diamond(x(mark.x()), y(mark.y())) : dot(x(mark.x()), y(mark.y())));
        }
    }

    /** @param points in the syntax of SVG */
    private static Shape polyline(String points) {
        double[] numbers = Arrays.stream(points.split("[ ,]", -1))
                .mapToDouble(Double::parseDouble)
                .toArray();
        Path2D line = new Path2D.Double();
        line.moveTo(x(numbers[0]), y(numbers[1]));
        for (int i = 2; i < numbers.length; i += 2) {
            line.lineTo(x(numbers[i]), y(numbers[i + 1]));
        }
        return line;
    }

    private static Shape dot(double x, double y) {
        return new Ellipse2D.Double(x - RADIUS, y - RADIUS, 2.0 * RADIUS, 2.0 * RADIUS);
    }

    private static Shape diamond(double x, double y) {
        double reach = 1.4 * RADIUS;
        Path2D diamond = new Path2D.Double();
        diamond.moveTo(x, y - reach);
        diamond.lineTo(x + reach, y);
        diamond.lineTo(x, y + reach);
        diamond.lineTo(x - reach, y);
        return diamond;
    }

    private static double x(double svg) {
        return MARGIN
                + (svg - IndicatorChart.LEFT) / (IndicatorChart.RIGHT - IndicatorChart.LEFT) * (WIDTH - 2 * MARGIN);
    }

    private static double y(double svg) {
        return MARGIN
                + (svg - IndicatorChart.TOP) / (IndicatorChart.BOTTOM - IndicatorChart.TOP) * (HEIGHT - 2 * MARGIN);
    }
}
