package org.hito.command;

import java.util.List;

/**
 * A command that is built in code at startup, together with its route. Unlike other commands, it has no annotated class
 * of its own.
 *
 * @param result its package decides under which subject the OpenAPI document lists the command
 */
public record GeneratedCommand<S, R>(Command<S, R> command, CommandRoute route, Class<S> subject, Class<R> result) {

    /** A bean that supplies such commands. */
    public interface Source {

        List<GeneratedCommand<?, ?>> commands();
    }
}
