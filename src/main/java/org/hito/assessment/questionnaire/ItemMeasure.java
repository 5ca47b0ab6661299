package org.hito.assessment.questionnaire;

import java.util.Set;
import org.hito.audit.record.LiveColumn.Type;

/** How a questionnaire item computes a number from the records that it selects. */
public enum ItemMeasure {
    COUNT(),
    DISTINCT(Type.values()),
    SUM(Type.INTEGER, Type.DECIMAL),
    AVERAGE(Type.INTEGER, Type.DECIMAL),
    SHARE(Type.INTEGER, Type.DECIMAL),
    LATEST(Type.INTEGER, Type.DECIMAL),
    YEARS(Type.DATE, Type.DATETIME);

    private final Set<Type> columnTypes;

    ItemMeasure(Type... columnTypes) {
        this.columnTypes = Set.of(columnTypes);
    }

    Set<Type> columnTypes() {
        return columnTypes;
    }

    boolean needsColumn() {
        return this != COUNT && this != SHARE;
    }
}
