package org.hito.modelling.comparison;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * One step, question, rule or translation in a model file, with all properties that are compared between versions. Layout is
 * left out.
 */
record OutlineElement(String id, String kind, String name, Map<String, Property> properties) {

    /**
     * @param value what is compared
     * @param text what is shown
     */
    record Property(String label, String value, String text) {}

    OutlineElement(String id, String kind, String name) {
        this(id, kind, name, new LinkedHashMap<>());
    }

    /** An empty value is the same as none. */
    void put(String key, String label, String value, String text) {
        if (!value.isEmpty()) {
            properties.put(key, new Property(label, value, text));
        }
    }
}
