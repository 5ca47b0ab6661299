package org.hito.command;

/** A command that needs no input, so a page offers it as a single button. */
public interface ButtonCommand<S, R> extends Command<S, R> {

    R execute(S subject);
}
