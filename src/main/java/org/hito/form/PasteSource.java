package org.hito.form;

import java.util.List;

/** What a paste contained and how it was read, so that the user can have it read in another way. */
public record PasteSource(String text, boolean headed, List<Column> columns) {

    /**
     * @param name empty if it has no data
     * @param key of its field; empty if it was not used
     */
    public record Column(String name, String key) {}

    public boolean hasUnusedColumns() {
        return columns.stream().anyMatch(it -> !it.name.isEmpty() && it.key.isEmpty());
    }
}
