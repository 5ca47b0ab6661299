package org.hito.council.item;

import java.util.List;

/** Lets the module that submitted a matter say what it asks for, where the matter's stored text is not enough. */
public interface ItemSummarySource {

    /** A few lines in the current language, with the amounts. Empty for another module's matter. Callers check access. */
    List<String> summary(Item item);
}
