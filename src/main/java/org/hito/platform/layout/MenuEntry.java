package org.hito.platform.layout;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A page in the main menu, declared as a bean by the module that owns it. A section opens its first visible entry.
 *
 * @param order position within the section; smaller comes first
 * @param label message key
 * @param roles who sees the entry; empty for everybody who is signed in, except guests
 * @param related other paths whose pages belong to this entry
 */
public record MenuEntry(
        MenuSection section, int order, String label, String path, Set<String> roles, List<String> related) {

    public static MenuEntry of(MenuSection section, int order, String label, String path) {
        return new MenuEntry(section, order, label, path, Set.of(), List.of());
    }

    public MenuEntry onlyFor(Enum<?>... allowed) {
        Set<String> names = Stream.of(allowed).map(Enum::name).collect(Collectors.toUnmodifiableSet());
        return new MenuEntry(section, order, label, path, names, related);
    }

    public MenuEntry including(String... paths) {
        return new MenuEntry(section, order, label, path, roles, List.of(paths));
    }
}
