package org.hito.modelling.comparison;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A process, form or decision table reduced to a list of elements, so that two versions of the file can be compared.
 *
 * @param sequence the parts whose order matters, such as questions and rules
 */
record Outline(String title, List<OutlineElement> parts, List<OutlineElement> sequence) {

    static final Outline EMPTY = new Outline("", List.of(), List.of());

    Map<String, OutlineElement> byId() {
        return parts.stream().collect(Collectors.toMap(OutlineElement::id, it -> it, (first, duplicate) -> first));
    }
}
