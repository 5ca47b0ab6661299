package org.hito.journey;

import java.util.List;
import java.util.stream.Stream;

/**
 * A change that breaks a program written for the last release.
 *
 * @param names what the changelog must name, such as an operation and its parameter
 * @param change what happened to it
 */
record InterfaceBreak(List<String> names, String change) {

    private static final String ACTION_NEEDED = "### Action needed";

    /** Whether one item under "Action needed" of the changelog's newest release has all the names as code. */
    boolean isNamedIn(String changelog) {
        String release = changelog.split("(?m)^## ")[1];
        return Stream.of(release.split("(?m)^(?=### )"))
                .filter(section -> section.startsWith(ACTION_NEEDED))
                .flatMap(section -> Stream.of(section.split("(?m)^[-|] ")))
                .anyMatch(this::isNamedBy);
    }

    /** {@code *.field} stands for that field of every schema. */
    private boolean isNamedBy(String item) {
        return names.stream().allMatch(name -> item.contains("`" + name + "`"))
                || (names.size() == 2 && item.contains("`*." + names.get(1) + "`"));
    }

    @Override
    public String toString() {
        return String.join(" ", names) + " " + change;
    }
}
