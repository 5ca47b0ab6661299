package org.hito.integration.table;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.hito.audit.record.LiveColumn;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.LiveTables;
import org.hito.integration.table.TableDescription.Column;
import org.hito.platform.community.PublicUrl;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Lists the live tables (data feeds for Excel and Power BI) and their columns. Every user gets the same tables and columns,
 * so that a report can be shared.
 */
@Component
public class LiveTableCatalogue {

    private final LiveTables tables;
    private final PublicUrl publicUrl;
    private final MessageSource texts;

    LiveTableCatalogue(LiveTables tables, PublicUrl publicUrl, MessageSource texts) {
        this.tables = tables;
        this.publicUrl = publicUrl;
        this.texts = texts;
    }

    public List<TableDescription> all() {
        return tables.all().stream().map(this::describe).toList();
    }

    public TableDescription get(String name) {
        return describe(tables.get(name).table());
    }

    /** The address under which Power Query stores one credential for all tables. */
    public String baseUrl() {
        return publicUrl.forResponse("/api/tables");
    }

    private TableDescription describe(LiveTable table) {
        Locale locale = LocaleContextHolder.getLocale();
        Stream<Column> declared = table.columns().stream()
                .map(it -> new Column(it.name(), it.type(), texts.getMessage(it.description(), locale)));
        Stream<Column> common = Stream.of(LiveTableReader.URL, LiveTableReader.WARNING)
                .map(it -> new Column(it, LiveColumn.Type.TEXT, texts.getMessage("table.column." + it, null, locale)));
        return new TableDescription(
                table.name(),
                texts.getMessage("table." + table.name(), null, locale),
                texts.getMessage("table." + table.name() + ".about", null, locale),
                baseUrl() + "/" + table.name() + ".csv",
                Stream.concat(declared, common).toList());
    }
}
