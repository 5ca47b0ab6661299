package org.hito.command;

/**
 * Converts a command's result to its JSON representation. One bean serves all commands with this result type. A command
 * that needs something else implements this interface itself. A result without a view is returned as it is.
 */
public interface ApiView<R, V> {

    V view(R result);
}
