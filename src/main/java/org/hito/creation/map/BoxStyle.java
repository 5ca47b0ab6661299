package org.hito.creation.map;

import org.hito.creation.map.MapContent.Component;
import org.hito.platform.print.Drawing.Shape;
import org.hito.platform.print.Ink;
import org.hito.platform.print.Outline;

/** How a component's box looks. Fill and border tell the styles apart without colour. */
enum BoxStyle {
    HIGH(Ink.BRAND, Ink.BRAND, Ink.ON_BRAND, Ink.ON_BRAND, 0.9, 0),
    LOW(Ink.SURFACE, Ink.BRAND, Ink.TEXT, Ink.BRAND, 0.9, 0),
    ABSENT(Ink.NONE, Ink.FAINT, Ink.QUIET, Ink.QUIET, 0.7, 2),
    TO_CREATE(Ink.WARM_SOFT, Ink.WARM, Ink.TEXT, Ink.WARM, 1.3, 4);

    final Ink name;
    final Ink facts;
    private final Ink fill;
    private final Ink border;
    private final double weight;
    private final double dash;

    BoxStyle(Ink fill, Ink border, Ink name, Ink facts, double weight, double dash) {
        this.fill = fill;
        this.border = border;
        this.name = name;
        this.facts = facts;
        this.weight = weight;
        this.dash = dash;
    }

    static BoxStyle of(Component component, MapState state) {
        if (component.missing()) {
            return state == MapState.AS_IS ? ABSENT : TO_CREATE;
        }
        return component.low() ? LOW : HIGH;
    }

    Shape shape(Outline outline) {
        return new Shape(outline, fill, border, weight, dash);
    }
}
