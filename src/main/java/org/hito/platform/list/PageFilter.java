package org.hito.platform.list;

import java.util.List;
import java.util.stream.Stream;
import org.hito.platform.download.ListExport;

/**
 * A field of a list's filter form. Columns create their own; a handler adds one for a parameter that it applies itself.
 *
 * @param label a message key
 * @param options for a select. The label of an option is a string, a message or a constant
 */
public record PageFilter(String parameter, String label, Control control, List<Option> options) {

    public enum Control {
        SEARCH,
        SELECT,
        DATE,
        NUMBER,
        CHECKBOX,
        HIDDEN
    }

    public record Option(String value, Object label) {}

    public static PageFilter search(String parameter, String label) {
        return new PageFilter(parameter, label, Control.SEARCH, List.of());
    }

    public static PageFilter select(String parameter, String label, List<Option> options) {
        return new PageFilter(parameter, label, Control.SELECT, options);
    }

    /** @param prefix the label of a constant is {@code <prefix>.<CONSTANT>} */
    public static PageFilter select(String parameter, String label, Enum<?>[] constants, String prefix) {
        return select(
                parameter,
                label,
                Stream.of(constants)
                        .map(it -> new Option(it.name(), ListExport.text(prefix + "." + it.name())))
                        .toList());
    }

    public static PageFilter date(String parameter, String label) {
        return new PageFilter(parameter, label, Control.DATE, List.of());
    }

    public static PageFilter number(String parameter, String label) {
        return new PageFilter(parameter, label, Control.NUMBER, List.of());
    }

    public static PageFilter checkbox(String parameter, String label) {
        return new PageFilter(parameter, label, Control.CHECKBOX, List.of());
    }

    /** A filter that only links from other pages set. "Clear filters" removes it too. */
    public static PageFilter hidden(String parameter) {
        return new PageFilter(parameter, "", Control.HIDDEN, List.of());
    }
}
