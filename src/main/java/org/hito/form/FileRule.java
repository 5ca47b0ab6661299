package org.hito.form;

/** The constraints of a file field: an HTML {@code accept} list (empty for any type), and whether it takes several files. */
public record FileRule(String accept, boolean multiple) {
    /** The maximum number of files in any file field. */
    public static final int MAX_FILES = 50;

    int max() {
        return multiple ? MAX_FILES : 1;
    }
}
