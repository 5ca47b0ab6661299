package org.hito.creation.map;

import java.util.List;
import org.hito.creation.map.ClusterMap.Role;
import org.jspecify.annotations.Nullable;

/** What a map shows of its form's answers. It holds no comment, so no drawing can reveal one. */
record MapContent(List<Component> components, List<Connection> connections, List<Omission> omissions) {

    /** A larger map is unreadable, and slow to lay out. */
    static final int MOST_COMPONENTS = 60;

    static final int MOST_CONNECTIONS = 90;

    /** The shipped form allows 120 characters, but a draft or a chamber's copy of the form can hold any text. */
    static final int LONGEST_NAME = 300;

    /** A quality or a strength. */
    enum Level {
        NONE,
        LOW,
        MEDIUM,
        HIGH
    }

    /**
     * @param number its row in the form, from 1
     * @param missing it should exist but does not yet
     * @param low present to a low degree
     * @param quality {@code NONE} if it is not rated
     */
    record Component(
            int number,
            String name,
            Role role,
            boolean missing,
            boolean low,
            @Nullable Integer quantity,
            Level quality) {}

    /** @param number its row in the form, from 1 */
    record Connection(int number, Component from, Component to, Level strength, boolean critical) {

        boolean missing() {
            return strength == Level.NONE || from.missing() || to.missing();
        }

        boolean joins(int component) {
            return from.number() == component || to.number() == component;
        }
    }

    /** An answer that cannot be drawn, as a message key with its arguments. */
    record Omission(String key, List<Object> arguments) {

        static Omission of(String key, Object... arguments) {
            return new Omission(key, List.of(arguments));
        }
    }

    List<Component> in(Role role) {
        return components.stream().filter(it -> it.role() == role).toList();
    }

    int connectionsOf(Component component) {
        return (int)
                connections.stream().filter(it -> it.joins(component.number())).count();
    }
}
