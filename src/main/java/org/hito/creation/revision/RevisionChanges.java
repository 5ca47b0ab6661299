package org.hito.creation.revision;

import java.util.List;
import org.hito.council.comparison.ValueDifference;
import org.hito.form.FormValue;
import org.hito.platform.print.Drawing;
import org.jspecify.annotations.Nullable;

/**
 * What a revision changes, in the reader's language.
 *
 * @param unchanged the titles of the chosen steps that stay as they are
 */
public record RevisionChanges(String grounds, List<Step> steps, List<String> unchanged) {

    /**
     * @param first whether no council has approved this step before, so that all its answers are shown
     * @param changes the differences from the answers in force; empty if there were none to compare with
     * @param mapBefore null unless the map changes, and there was one
     * @param mapAfter null unless the map changes
     */
    public record Step(
            String form,
            String title,
            boolean first,
            List<ValueDifference> changes,
            List<FormValue> values,
            @Nullable Drawing mapBefore,
            @Nullable Drawing mapAfter) {}
}
