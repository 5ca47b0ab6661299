package org.hito.briefing.slides;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.hito.briefing.brief.Brief.Bar;
import org.hito.briefing.slides.Slide.Part;
import org.hito.platform.print.Drawing;
import org.hito.platform.print.Drawing.Group;
import org.hito.platform.print.Drawing.Label;
import org.hito.platform.print.Drawing.Shape;
import org.hito.platform.print.Ink;
import org.hito.platform.print.Lettering;
import org.hito.platform.print.Outline;

/** Draws the bars and the seats of slides. */
final class SlidePictures {

    private static final Lettering NAME = new Lettering(26, false);
    private static final Lettering VALUE = new Lettering(28, true);
    private static final int ROW = 54;
    private static final int BAR = 36;
    private static final int BASELINE = 34;
    private static final int LONGEST_NAME = 600;
    private static final int GAP = 18;

    private SlidePictures() {}

    /**
     * One picture for each bar, all to the same scale, so that a slide can end between two of them.
     *
     * @param whole the value of a full bar, unless another is larger
     * @param adverse the labels of the bars that get the warning colour
     */
    static List<Part> bars(List<Bar> bars, double whole, Set<String> adverse) {
        double left = GAP
                + Math.min(
                        LONGEST_NAME,
                        bars.stream()
                                .mapToDouble(it -> NAME.width(it.label()))
                                .max()
                                .orElse(0));
        double length = Slide.WIDTH
                - left
                - GAP
                - bars.stream().mapToDouble(it -> VALUE.width(it.text())).max().orElse(0);
        double largest =
                Math.max(whole, bars.stream().mapToDouble(Bar::value).max().orElse(0));
        return bars.stream()
                .map(it ->
                        bar(it, left, length, largest, whole > 0, adverse.contains(it.label()) ? Ink.WARM : Ink.BRAND))
                .toList();
    }

    private static Part bar(Bar bar, double left, double length, double largest, boolean track, Ink ink) {
        List<Shape> shapes = new ArrayList<>(
                List.of(Shape.filled(Outline.box(left, 6, track ? length : 2, BAR, 4), track ? Ink.PANEL : Ink.FAINT)));
        if (bar.value() > 0) {
            shapes.add(Shape.filled(Outline.box(left, 6, Math.max(4, length * bar.value() / largest), BAR, 4), ink));
        }
        List<Label> labels = List.of(
                new Label(0, BASELINE, NAME.wrap(bar.label(), LONGEST_NAME, 1).getFirst(), NAME, Ink.TEXT),
                new Label(Slide.WIDTH - VALUE.width(bar.text()), BASELINE, bar.text(), VALUE, Ink.TEXT));
        return Part.of(
                new Drawing(Slide.WIDTH, ROW, bar.label() + ": " + bar.text(), List.of(new Group(shapes, labels))));
    }

    /** A circle for each seat. The first ones are filled, so that none stands for a person. */
    static Part seats(int voted, int seats, String description) {
        double pitch = Math.min(ROW + 6, (double) Slide.WIDTH / Math.max(1, seats));
        List<Shape> circles = IntStream.range(0, seats)
                .mapToObj(it -> new Shape(
                        Outline.circle(pitch * (it + 0.4) + 2, 26, pitch * 0.38),
                        it < voted ? Ink.BRAND : Ink.NONE,
                        Ink.BRAND,
                        3,
                        0))
                .toList();
        return Part.of(new Drawing(Slide.WIDTH, ROW + GAP, description, List.of(new Group(circles, List.of()))));
    }
}
