package org.hito.creation.map;

import java.util.List;
import org.hito.creation.map.MapContent.Component;
import org.hito.platform.print.Lettering;

/**
 * A component's box with its wrapped name. A wide box has its quantity and quality beside the name, and a narrow one
 * below it.
 */
record Card(Component component, Area area, List<String> lines) {

    static final Lettering TEXT = new Lettering(8.25, false);
    static final Lettering STRONG = new Lettering(8.25, true);
    static final double LINE = 10;
    static final int PADDING = 6;

    /** The narrowest box that has room beside its name. */
    private static final int WIDE = 138;

    /** The widths of the quality's dots, of the words that mark a missing component, and of a digit with its share of separators. */
    private static final int DOTS = 20;

    private static final int MARK = 38;
    private static final double DIGIT = 6.2;

    /** Wraps the name, and returns the lowest box that holds it, not yet placed. */
    static Card sized(Component component, int width) {
        boolean wide = width >= WIDE;
        List<String> lines = TEXT.wrap(component.name(), width - 2 * PADDING - (wide ? factsWidth(component) + 4 : 0));
        double text = wide ? Math.max(2, lines.size()) * LINE : (lines.size() + 1) * LINE + 2;
        return new Card(component, new Area(0, 0, width, RoutingGrid.roundUp(text + 8)), lines);
    }

    private static double factsWidth(Component component) {
        Integer quantity = component.quantity();
        return Math.max(
                component.missing() ? MARK : DOTS,
                quantity == null ? 0 : quantity.toString().length() * DIGIT);
    }

    Card at(int x, int y, int height) {
        return new Card(component, new Area(x, y, area.width(), height), lines);
    }

    boolean wide() {
        return area.width() >= WIDE;
    }

    boolean breaksAWord() {
        return !String.join(" ", lines).equals(component.name());
    }
}
