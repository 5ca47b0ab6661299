package org.hito.creation.map;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hito.creation.map.ClusterMap.Role;
import org.hito.creation.map.MapContent.Component;
import org.hito.creation.map.MapContent.Connection;
import org.hito.creation.map.MapContent.Level;
import org.hito.creation.map.MapContent.Omission;
import org.hito.platform.print.Lettering;
import org.hito.platform.text.NameNormaliser;
import tools.jackson.databind.JsonNode;

/** Reads the answers of the map's form, which may be an unfinished draft, and notes what cannot be drawn. */
final class MapReader {

    private final Map<String, Component> components = new LinkedHashMap<>();
    private final List<Connection> connections = new ArrayList<>();
    private final List<Omission> omissions = new ArrayList<>();

    private MapReader() {}

    static MapContent read(JsonNode answers) {
        MapReader reader = new MapReader();
        for (int i = 0; i < answers.path("components").size(); i++) {
            reader.addComponent(i + 1, answers.path("components").path(i));
        }
        for (int i = 0; i < answers.path("links").size(); i++) {
            reader.addConnection(i + 1, answers.path("links").path(i));
        }
        return new MapContent(
                List.copyOf(reader.components.values()),
                List.copyOf(reader.connections),
                reader.omissions.stream().distinct().toList());
    }

    private void addComponent(int number, JsonNode row) {
        String name = text(row, "name");
        Role role = constant(Role.values(), text(row, "role")).orElse(null);
        if (name.isEmpty()) {
            if (role != null) {
                omit("creation.map.undrawn.no-name", number);
            }
        } else if (name.length() > MapContent.LONGEST_NAME) {
            omit("creation.map.undrawn.long-name", number);
        } else if (role == null) {
            omit("creation.map.undrawn.no-role", name);
        } else if (components.containsKey(key(name))) {
            omit("creation.map.undrawn.repeated", name);
        } else if (components.size() == MapContent.MOST_COMPONENTS) {
            omit("creation.map.undrawn.component-limit", name, MapContent.MOST_COMPONENTS);
        } else {
            components.put(key(name), component(number, name, role, row));
        }
    }

    private static Component component(int number, String name, Role role, JsonNode row) {
        String quantity = text(row, "quantity");
        return new Component(
                number,
                name,
                role,
                text(row, "state").equals("SHOULD_BE"),
                text(row, "presence").equals("LOW"),
                quantity.matches("\\d{1,7}(\\.\\d+)?") ? new BigDecimal(quantity).intValue() : null,
                constant(Level.values(), text(row, "quality")).orElse(Level.NONE));
    }

    private void addConnection(int number, JsonNode row) {
        String start = text(row, "from");
        String end = text(row, "to");
        Component from = components.get(key(start));
        Component to = components.get(key(end));
        if (start.isEmpty() || end.isEmpty()) {
            if (!(start + end).isEmpty()) {
                omit("creation.map.undrawn.one-end", start + end);
            }
        } else if (from == null || to == null) {
            omit("creation.map.undrawn.unknown-end", start, end, from == null ? start : end);
        } else if (from.equals(to)) {
            omit("creation.map.undrawn.loop", start);
        } else if (connections.size() == MapContent.MOST_CONNECTIONS) {
            omit("creation.map.undrawn.no-room", start, end);
        } else {
            Level strength = constant(Level.values(), text(row, "strength")).orElse(Level.LOW);
            connections.add(new Connection(
                    number, from, to, strength, row.path("critical").asBoolean(false)));
        }
    }

    private void omit(String key, Object... arguments) {
        omissions.add(Omission.of(key, arguments));
    }

    /** A name without letters or digits is compared as it is. */
    private static String key(String name) {
        String plain = NameNormaliser.of(name);
        return plain.isEmpty() ? name : plain;
    }

    private static String text(JsonNode row, String field) {
        return Lettering.printable(row.path(field).asString(""));
    }

    private static <T extends Enum<T>> Optional<T> constant(T[] values, String name) {
        return Arrays.stream(values).filter(it -> it.name().equals(name)).findFirst();
    }
}
