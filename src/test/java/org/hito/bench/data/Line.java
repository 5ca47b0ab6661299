package org.hito.bench.data;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A table row to be copied for large benchmark data, in the text format of PostgreSQL's COPY, with the ids that it
 * contains.
 */
record Line(Table table, String[] cells, Set<String> ids) {

    static final String NULL = "\\N";
    static final Pattern ID = Pattern.compile("[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    static Line of(Table table, String text) {
        String[] cells = text.split("\t", -1);
        Set<String> ids = new HashSet<>();
        for (int i = 0; i < cells.length; i++) {
            if (!table.columns().get(i).isBinary()) {
                ids.addAll(ids(cells[i]));
            }
        }
        return new Line(table, cells, ids);
    }

    /** Returns the ids in the primary key. */
    List<String> key() {
        List<String> found = new ArrayList<>();
        table.key().forEach(it -> found.addAll(ids(cells[it])));
        return found;
    }

    static List<String> ids(String cell) {
        List<String> found = new ArrayList<>();
        if (cell.length() >= 36) {
            Matcher id = ID.matcher(cell);
            while (id.find()) {
                found.add(id.group());
            }
        }
        return found;
    }

    /** Returns a cell's value without the backslash escapes of COPY. */
    static String plain(String cell) {
        if (cell.indexOf('\\') < 0) {
            return cell;
        }
        StringBuilder plain = new StringBuilder(cell.length());
        for (int i = 0; i < cell.length(); i++) {
            char c = cell.charAt(i);
            if (c == '\\') {
                i++;
                int control = "bfnrtv".indexOf(cell.charAt(i));
                c = control < 0 ? cell.charAt(i) : "\b\f\n\r\t\u000b".charAt(control);
            }
            plain.append(c);
        }
        return plain.toString();
    }

    /** Escapes a value for COPY. */
    static String escaped(String text) {
        return text.replace("\\", "\\\\")
                .replace("\n", "\\n")
                .replace("\r", "\\r")
                .replace("\t", "\\t");
    }
}
