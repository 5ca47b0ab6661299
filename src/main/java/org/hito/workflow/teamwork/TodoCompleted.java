package org.hito.workflow.teamwork;

import java.util.UUID;

/** Published when a user marks a to-do as done. A listener may still reject that. */
public record TodoCompleted(UUID todo, UUID initiative) {

    /** Whether it is the one that {@link DirectorTodos} raised with this key. */
    public boolean hasKey(String key) {
        return todo.equals(DirectorTodos.id(key));
    }
}
