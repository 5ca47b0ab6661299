package org.hito.creation.map;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.hito.creation.map.ClusterMap.Role;
import org.hito.creation.map.MapContent.Component;
import org.hito.creation.map.MapContent.Connection;

/**
 * Orders the components of each zone so that connections are short and rarely cross. It starts from the form's order,
 * and moves a component only if that helps.
 */
final class ZoneOrder {

    private static final int PASSES = 4;
    private static final double CROSSING = 0.5;
    private static final double DETOUR = 0.8;
    private static final double BACKWARDS = 0.15;

    private final List<Connection> connections;
    private final int columns;
    private final Map<Role, List<Component>> zones = new EnumMap<>(Role.class);

    /** By component number: its place in its zone, its rough position, and its place around the central gutter. */
    private final int[] index;

    private final double[] x;
    private final double[] y;
    private final double[] around;

    /** @param columns the number of support services in a row */
    ZoneOrder(MapContent content, int columns) {
        this.connections = content.connections();
        this.columns = columns;
        int size =
                content.components().stream().mapToInt(Component::number).max().orElse(0) + 1;
        index = new int[size];
        x = new double[size];
        y = new double[size];
        around = new double[size];
        for (Role role : Role.values()) {
            zones.put(role, new ArrayList<>(content.in(role)));
        }
        for (int pass = 0; pass < PASSES; pass++) {
            zones.values().forEach(this::improve);
        }
    }

    List<Component> of(Role role) {
        return zones.getOrDefault(role, List.of());
    }

    private void improve(List<Component> zone) {
        double best = cost();
        for (int from = 0; from < zone.size(); from++) {
            for (int to = 0; to < zone.size(); to++) {
                zone.add(to, zone.remove(from));
                double cost = from == to ? best : cost();
                if (cost < best - 0.01) {
                    best = cost;
                } else {
                    zone.add(from, zone.remove(to));
                }
            }
        }
    }

    private double cost() {
        zones.values().forEach(this::locate);
        double cost = 0;
        int chords = 0;
        double[] starts = new double[connections.size()];
        double[] ends = new double[connections.size()];
        for (Connection connection : connections) {
            int from = connection.from().number();
            int to = connection.to().number();
            cost += Math.abs(x[from] - x[to]) + Math.abs(y[from] - y[to]);
            if (connection.from().role() == connection.to().role()) {
                cost += (Math.abs(index[from] - index[to]) > 1 ? DETOUR : 0)
                        + (index[to] < index[from] ? BACKWARDS : 0);
            } else {
                starts[chords] = Math.min(around[from], around[to]);
                ends[chords++] = Math.max(around[from], around[to]);
            }
        }
        return cost + CROSSING * crossings(starts, ends, chords);
    }

    /** Two connections cross in the central gutter if their ends alternate around it. */
    private static int crossings(double[] starts, double[] ends, int count) {
        int crossings = 0;
        for (int a = 0; a < count; a++) {
            for (int b = 0; b < count; b++) {
                if (starts[a] < starts[b] && starts[b] < ends[a] && ends[a] < ends[b]) {
                    crossings++;
                }
            }
        }
        return crossings;
    }

    private void locate(List<Component> zone) {
        for (int i = 0; i < zone.size(); i++) {
            int number = zone.get(i).number();
            Role role = zone.get(i).role();
            index[number] = i;
            if (role == Role.SUPPORT) {
                int row = i / columns;
                x[number] = (i % columns + 0.5) / columns;
                y[number] = 1.2 + 0.3 * row;
                around[number] = 1 + x[number];
            } else {
                x[number] = role == Role.INPUT ? 0.3 : 0.7;
                y[number] = (i + 0.5) / zone.size();
                around[number] = role == Role.INPUT ? y[number] : 3 - y[number];
            }
        }
    }
}
