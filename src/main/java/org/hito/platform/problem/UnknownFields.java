package org.hito.platform.problem;

import java.util.List;

/** Thrown if a request contains unknown keys. */
public class UnknownFields extends InvalidData {

    /**
     * @param keys dotted paths with {@code [n]} for rows
     * @param message how to correct it, in the user's language
     */
    public UnknownFields(List<String> keys, String message) {
        super(
                keys.stream().map(key -> new Error(key, "unknown", message)).toList(),
                "problem.unknown-keys",
                String.join(", ", keys));
    }
}
