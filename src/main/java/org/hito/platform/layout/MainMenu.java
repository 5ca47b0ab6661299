package org.hito.platform.layout;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The main menu as one person sees it on one page. */
public final class MainMenu {

    /** @param entries at least one */
    public record Section(MenuSection name, List<MenuEntry> entries, boolean current) {

        public String path() {
            return entries.get(0).path();
        }
    }

    private final List<MenuEntry> visible;
    private final String path;
    private final @Nullable MenuEntry current;

    MainMenu(List<MenuEntry> entries, LayoutUserProvider.@Nullable Person person, String path) {
        this.path = path;
        this.visible = entries.stream()
                .filter(entry -> person != null && isVisible(entry, person))
                .sorted(Comparator.comparingInt(MenuEntry::order))
                .toList();
        this.current = visible.stream()
                .filter(entry -> matchLength(entry, path) > 0)
                .max(Comparator.comparingInt(entry -> matchLength(entry, path)))
                .orElse(null);
    }

    public List<Section> sections() {
        return Stream.of(MenuSection.values())
                .filter(name -> name != MenuSection.ACCOUNT)
                .map(name -> new Section(name, entries(name), current != null && current.section() == name))
                .filter(section -> !section.entries().isEmpty())
                .toList();
    }

    public List<MenuEntry> account() {
        return entries(MenuSection.ACCOUNT);
    }

    /** The entry with the longest path that contains this page. */
    public @Nullable MenuEntry current() {
        return current;
    }

    /** The pages of the current section. Empty on the page of a single record, which has breadcrumbs instead. */
    public List<MenuEntry> subNavigation() {
        if (current == null || paths(current).noneMatch(path::equals)) {
            return List.of();
        }
        List<MenuEntry> siblings = entries(current.section());
        return siblings.size() > 1 ? siblings : List.of();
    }

    private List<MenuEntry> entries(MenuSection section) {
        return visible.stream().filter(entry -> entry.section() == section).toList();
    }

    private static boolean isVisible(MenuEntry entry, LayoutUserProvider.Person person) {
        return entry.roles().isEmpty() ? !person.guest() : !Collections.disjoint(entry.roles(), person.roles());
    }

    private static int matchLength(MenuEntry entry, String path) {
        return paths(entry)
                .filter(prefix -> (path + "/").startsWith(prefix + "/"))
                .mapToInt(String::length)
                .max()
                .orElse(0);
    }

    private static Stream<String> paths(MenuEntry entry) {
        return Stream.concat(Stream.of(entry.path()), entry.related().stream());
    }
}
