package org.hito.publication.document;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.hito.platform.print.Block;
import org.hito.platform.print.Drawing;
import org.hito.platform.print.Ink;
import org.hito.platform.print.Lettering;
import org.hito.platform.print.Outline;

/** Draws the actions of a plan as bars over a calendar. A long plan gives several pictures, two of which fill a page. */
final class ScheduleChart {

    private static final double WIDTH = 500;
    private static final double MAX_HEIGHT = 310;
    private static final double NAMES = 206;
    private static final double HEADER = 28;
    private static final double PADDING = 5;
    private static final double LINE = 10.5;
    private static final double BAR = 8;
    private static final int MAX_COLUMNS = 14;
    private static final Lettering NAME = new Lettering(8.5, false);
    private static final Lettering MONTH = new Lettering(8, false);
    private static final Lettering YEAR = new Lettering(8.5, true);

    private record Bar(List<String> lines, LocalDate start, LocalDate end) {

        double height() {
            return lines.size() * LINE + 2 * PADDING;
        }
    }

    /** Columns of equally many months, from the first day of one. */
    private record Axis(LocalDate first, int months, int columns) {

        static Axis over(LocalDate start, LocalDate end) {
            for (int months = 1; ; months = months == 1 ? 3 : months * 2) {
                int offset = (start.getMonthValue() - 1) % Math.min(months, 12);
                LocalDate first = start.withDayOfMonth(1).minusMonths(offset);
                long columns = ChronoUnit.MONTHS.between(first, end) / months + 1;
                if (columns <= (months < 12 ? MAX_COLUMNS : MAX_COLUMNS - 4)) {
                    return new Axis(first, months, (int) columns);
                }
            }
        }

        LocalDate start(int column) {
            return first.plusMonths((long) column * months);
        }

        double x(LocalDate day) {
            return NAMES
                    + (WIDTH - NAMES)
                            * ChronoUnit.DAYS.between(first, day)
                            / ChronoUnit.DAYS.between(first, start(columns));
        }
    }

    private final DocumentText text;

    ScheduleChart(DocumentText text) {
        this.text = text;
    }

    /** An action without both dates is left out. */
    List<Block.Picture> pictures(List<PlanAction> actions) {
        List<Bar> bars = new ArrayList<>();
        for (PlanAction action : actions) {
            if (action.start() != null && action.end() != null && !action.end().isBefore(action.start())) {
                bars.add(new Bar(NAME.wrap(action.name(), NAMES - 10), action.start(), action.end()));
            }
        }
        if (bars.isEmpty()) {
            return List.of();
        }
        LocalDate start = Collections.min(bars.stream().map(Bar::start).toList());
        LocalDate end = Collections.max(bars.stream().map(Bar::end).toList());
        String description = text.get("schedule.picture", text.month(start), text.month(end));
        return pages(bars).stream()
                .map(it -> new Block.Picture(draw(it, Axis.over(start, end), description)))
                .toList();
    }

    private static List<List<Bar>> pages(List<Bar> bars) {
        List<List<Bar>> pages = new ArrayList<>();
        double height = MAX_HEIGHT;
        for (Bar bar : bars) {
            if (height + bar.height() > MAX_HEIGHT) {
                pages.add(new ArrayList<>());
                height = HEADER;
            }
            pages.getLast().add(bar);
            height += bar.height();
        }
        return pages;
    }

    private Drawing draw(List<Bar> bars, Axis axis, String description) {
        double height = HEADER + bars.stream().mapToDouble(Bar::height).sum() + 1;
        List<Drawing.Group> groups = new ArrayList<>(List.of(calendar(axis, height)));
        double top = HEADER;
        for (Bar bar : bars) {
            groups.add(row(bar, axis, top));
            top += bar.height();
        }
        return new Drawing(WIDTH, height, description, groups);
    }

    private Drawing.Group calendar(Axis axis, double height) {
        List<Drawing.Shape> shapes = new ArrayList<>();
        List<Drawing.Label> labels = new ArrayList<>();
        double free = 0;
        for (int column = 0; column < axis.columns(); column++) {
            LocalDate day = axis.start(column);
            double left = axis.x(day);
            double width = axis.x(axis.start(column + 1)) - left;
            if (column % 2 == 0) {
                shapes.add(
                        Drawing.Shape.filled(Outline.box(left, HEADER / 2, width, height - HEADER / 2, 0), Ink.PANEL));
            }
            if (column == 0 || day.getYear() != axis.start(column - 1).getYear()) {
                String year = String.valueOf(day.getYear());
                double x = Math.min(Math.max(left, free), WIDTH - YEAR.width(year));
                labels.add(new Drawing.Label(x, 10, year, YEAR, Ink.TEXT));
                free = x + YEAR.width(year) + 4;
            }
            if (axis.months() < 12) {
                String month = text.pattern("axis", day).replace(".", "");
                labels.add(new Drawing.Label(
                        left + (width - MONTH.width(month)) / 2, HEADER - 4, month, MONTH, Ink.MUTED));
            }
        }
        shapes.add(rule(HEADER, Ink.MUTED));
        return new Drawing.Group(shapes, labels);
    }

    private static Drawing.Group row(Bar bar, Axis axis, double top) {
        List<Drawing.Label> labels = new ArrayList<>();
        for (String line : bar.lines()) {
            labels.add(new Drawing.Label(0, top + PADDING + NAME.size() + labels.size() * LINE, line, NAME, Ink.TEXT));
        }
        double width = Math.max(BAR / 2, axis.x(bar.end().plusDays(1)) - axis.x(bar.start()));
        Outline outline = Outline.box(
                Math.min(axis.x(bar.start()), WIDTH - width), top + (bar.height() - BAR) / 2, width, BAR, 2);
        return new Drawing.Group(
                List.of(Drawing.Shape.filled(outline, Ink.BRAND), rule(top + bar.height(), Ink.FAINT)), labels);
    }

    private static Drawing.Shape rule(double y, Ink ink) {
        return Drawing.Shape.filled(Outline.box(0, y, WIDTH, 0.5, 0), ink);
    }
}
