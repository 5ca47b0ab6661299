package org.hito.organisation.overview;

import java.util.List;
import org.hito.organisation.register.AboutOrganisation.Figure;
import org.hito.organisation.register.AboutOrganisation.Other;
import org.hito.organisation.register.AboutOrganisation.Section;
import org.hito.organisation.register.AboutOrganisation.Topic;

/**
 * A firm at a glance.
 *
 * @param rows one of each topic, also where there is nothing to say
 * @param years along which the rows draw what happened
 */
public record Glance(List<Row> rows, List<Year> years) {

    /** Whether there is anything to draw. */
    public boolean drawn() {
        return rows.stream().anyMatch(it -> !it.marks().isEmpty());
    }

    /**
     * @param figures most telling of the sections
     * @param others with whom it has most to do in whatever it does, where the row is about that
     * @param more how many others there are beside those
     * @param marks what happened, the earliest first
     */
    public record Row(
            Topic topic, List<Figure> figures, List<Other> others, int more, List<Mark> marks, List<Section> sections) {

        /** Whether there is nothing to unfold. */
        public boolean silent() {
            return sections.isEmpty();
        }
    }

    /**
     * One month in which something happened.
     *
     * @param at per cent of the way from the first year to today
     * @param size radius in pixels
     */
    public record Mark(double at, int size) {}

    /**
     * @param at where it begins, in per cent
     * @param named whether there is room to write it
     */
    public record Year(int year, double at, boolean named) {}
}
