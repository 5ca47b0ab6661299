package org.hito.integration.table;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import org.hito.audit.record.LiveColumn;

/**
 * Describes a live table (a data feed for Excel and Power BI) and its columns, in the user's language.
 *
 * @param url the absolute address of the CSV file
 */
@Schema(name = "LiveTable")
public record TableDescription(String name, String title, String description, String url, List<Column> columns) {

    @Schema(name = "LiveTableColumn")
    public record Column(String name, LiveColumn.Type type, String description) {}
}
