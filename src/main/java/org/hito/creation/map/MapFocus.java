package org.hito.creation.map;

import java.util.Objects;
import java.util.function.IntFunction;
import org.hito.platform.print.Drawing;
import org.jspecify.annotations.Nullable;

/**
 * Makes a map on a page interactive.
 *
 * @param chosen the number of the component that stands out with its neighbours, or null
 * @param path gives the path of the page that chooses a component
 */
public record MapFocus(@Nullable Integer chosen, IntFunction<String> path) {

    Drawing.Group component(Drawing.Group group, MapContent.Component component, MapContent content) {
        int number = component.number();
        int focused = Objects.requireNonNullElse(chosen, number);
        boolean current = chosen != null && focused == number;
        boolean faded = focused != number
                && content.connections().stream().noneMatch(it -> it.joins(focused) && it.joins(number));
        Drawing.Link link = new Drawing.Link("component-" + number, path.apply(number), component.name(), current);
        return new Drawing.Group(group.shapes(), group.labels(), link, faded);
    }

    Drawing.Group connection(Drawing.Group group, MapContent.Connection connection) {
        return new Drawing.Group(group.shapes(), group.labels(), null, chosen != null && !connection.joins(chosen));
    }
}
