package org.hito.integration.table;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A row of a live table (a data feed for Excel and Power BI), with its record's page and files, so that it can be cited as
 * evidence.
 *
 * @param path of the page that shows the record
 * @param files a text that contains the ids of the record's documents
 */
public record CitedRow(Map<String, @Nullable Object> values, String path, String files) {

    public @Nullable Object get(String column) {
        return values.get(column);
    }

    public String id() {
        return RowBatch.id(values);
    }

    public boolean differsFromAuditLog() {
        return get(LiveTableReader.WARNING) != null;
    }
}
