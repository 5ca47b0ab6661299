package org.hito.assessment.questionnaire;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.hito.audit.record.LiveColumn;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.LiveTables;
import org.hito.platform.i18n.SearchableMessageSource;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/**
 * Lists the live tables (flat reporting tables) that assessment questionnaires can query. A table that a module
 * declares appears here automatically.
 */
@Component
public class SourceTables {

    /** The page of a task opens only for those who may do it, so it cannot serve as evidence. */
    private static final String TASKS = "tasks";

    private final SingletonSupplier<Map<String, SourceTable>> byName;

    SourceTables(LiveTables tables, SearchableMessageSource texts) {
        this.byName = SingletonSupplier.of(() -> Collections.unmodifiableMap(new TreeMap<>(tables.all().stream()
                .filter(it -> !it.name().equals(TASKS))
                .collect(Collectors.toMap(LiveTable::name, it -> describe(it, texts))))));
    }

    public Map<String, SourceTable> byName() {
        return byName.obtain();
    }

    private static SourceTable describe(LiveTable table, SearchableMessageSource texts) {
        Map<String, SourceTable.Column> columns = new LinkedHashMap<>();
        for (LiveColumn column : table.columns()) {
            if (!column.name().endsWith("Label")) {
                Map<String, String> codes = table.codesOf(column.name())
                        .map(it -> labels(it, texts))
                        .orElse(Map.of());
                columns.put(
                        column.name(),
                        new SourceTable.Column(column.name(), column.type(), column.description(), codes));
            }
        }
        return new SourceTable(table.name(), columns);
    }

    private static Map<String, String> labels(LiveTable.Codes codes, SearchableMessageSource texts) {
        String prefix = codes.labelPrefix() + ".";
        Collection<String> values = codes.values().isEmpty() ? texts.keySuffixes(prefix) : codes.values();
        return new TreeMap<>(values.stream()
                .filter(it -> it.matches("[A-Z0-9_]+"))
                .collect(Collectors.toMap(it -> it, it -> prefix + it)));
    }
}
