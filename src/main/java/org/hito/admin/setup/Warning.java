package org.hito.admin.setup;

import java.util.Map;

/**
 * A warning to administrators about a mistake or gap in the installation's settings, not yet translated.
 *
 * @param kind names its two texts: {@code upkeep.setup.<kind>} for the problem and {@code upkeep.setup.<kind>.fix} for
 *     the remedy
 * @param args the named placeholders of both texts
 */
record Warning(String kind, Map<String, String> args) {

    Warning(String kind) {
        this(kind, Map.of());
    }

    String key() {
        return "upkeep.setup." + kind;
    }
}
