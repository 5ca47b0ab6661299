package org.hito.creation.dossier.layout;

import java.util.List;
import org.hito.creation.dossier.DossierView;
import org.jspecify.annotations.Nullable;

/**
 * A dossier in the order in which it is read.
 *
 * @param summary the director's summary, or null until she has written it
 * @param chapters the other steps
 * @param contents everything that has a main heading, from the summary to the hash
 */
public record DossierLayout(@Nullable Chapter summary, List<Chapter> chapters, List<Entry> contents) {

    /** @param essential whether a page shows its answers without being asked */
    public record Chapter(
            String anchor, String title, boolean essential, DossierView.Section section, List<AnswerBlock> blocks) {}

    public record Entry(String anchor, String title) {}
}
