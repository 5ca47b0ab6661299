package org.hito.command;

/** A command without input. */
public interface ButtonCommand<S, R> extends Command<S, R> {

    R execute(S subject);
}
