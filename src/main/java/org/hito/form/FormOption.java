package org.hito.form;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** One option of a choice field: the stored value and the displayed label. */
public record FormOption(String value, String label) {

    /** The labels of each value, in the order of the options. Translations of one option have the same value. */
    public static Map<String, List<String>> labelsByValue(List<FormOption> options) {
        return options.stream()
                .collect(Collectors.groupingBy(
                        FormOption::value,
                        LinkedHashMap::new,
                        Collectors.mapping(FormOption::label, Collectors.toList())));
    }
}
