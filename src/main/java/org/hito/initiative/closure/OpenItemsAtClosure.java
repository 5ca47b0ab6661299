package org.hito.initiative.closure;

import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists a module's items that are still open when an initiative is closed. The user who closes it decides what happens to
 * each.
 */
public interface OpenItemsAtClosure {

    List<OpenItem> openItems(UUID initiative);

    /**
     * One line of the list of open items.
     *
     * @param things the ids of the records concerned, so that their own pages can show the outcome
     * @param line the text, in the reader's language
     */
    record OpenItem(List<UUID> things, String line) {

        private static final int LONGEST = 390;

        /** Joins several user-written texts into one list. */
        public static String list(Stream<String> descriptions) {
            return descriptions.map(it -> it.strip().replaceFirst("\\.$", "")).collect(Collectors.joining("; "));
        }

        /** Several items that one decision settles. Names that do not fit are cut off; the text gives their number. */
        public static OpenItem of(List<UUID> things, String line) {
            return new OpenItem(things, line.length() <= LONGEST ? line : line.substring(0, LONGEST - 1) + "…");
        }
    }
}
