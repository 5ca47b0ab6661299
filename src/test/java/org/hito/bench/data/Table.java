package org.hito.bench.data;

import java.util.Collection;
import java.util.List;

/**
 * A table's metadata from the database catalogue.
 *
 * @param name quoted, with its schema
 * @param key the positions of the primary key's columns
 * @param unique the positions of the columns of each unique index, including the primary key
 */
record Table(String name, List<Column> columns, List<Integer> key, List<List<Integer>> unique) {

    /** @param type as PostgreSQL names it */
    record Column(String name, String type) {

        boolean isText() {
            return type.equals("text") || type.startsWith("character");
        }

        boolean isNumber() {
            return type.equals("integer") || type.equals("bigint");
        }

        boolean isBinary() {
            return type.equals("bytea");
        }
    }

    /** The table name with the columns to write. The database computes the others. */
    String withColumns() {
        return name + " (" + columnNames() + ")";
    }

    String columnNames() {
        return String.join(
                ", ", columns.stream().map(it -> '"' + it.name() + '"').toList());
    }

    String plainName() {
        return name.substring(name.indexOf('.') + 1);
    }

    boolean isOneOf(Collection<String> names) {
        return names.contains(plainName());
    }

    int column(String wanted) {
        return columns.stream().map(Column::name).toList().indexOf(wanted);
    }
}
