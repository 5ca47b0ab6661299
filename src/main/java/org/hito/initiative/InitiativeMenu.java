package org.hito.initiative;

import java.net.URI;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The navigation menu of an initiative for one user: the sections, pages and panels that they may open. A link's
 * visibility condition may query the database, so it is evaluated at most once, and only if the link is needed.
 */
public final class InitiativeMenu {

    /** @param label message key */
    public record Link(String url, String label, boolean current) {}

    /** @param label message key */
    public record Part(String url, String label, boolean startsOpen) {}

    private record Location(SectionPage page, InitiativeNavigationTarget open) {

        boolean unfolds(InitiativeNavigationTarget other) {
            return open.equals(page) && other instanceof PagePart part && part.startsOpen();
        }
    }

    private final List<InitiativeNavigationTarget> declared;
    private final SectionPage.Reader reader;
    private final Map<InitiativeNavigationTarget, Boolean> visibility = new IdentityHashMap<>();

    InitiativeMenu(List<InitiativeNavigationTarget> declared, SectionPage.Reader reader) {
        this.declared = declared.stream()
                .sorted(Comparator.comparingInt(InitiativeNavigationTarget::order))
                .toList();
        this.reader = reader;
    }

    /** One link per section, to the first page that the reader may open. */
    public List<Link> sections(String path) {
        InitiativeSection current = locate(path).map(it -> it.page().section()).orElse(null);
        return Stream.of(InitiativeSection.values())
                .flatMap(section -> pagesOf(section).flatMap(page -> entry(page).stream()).findFirst().stream()
                        .map(first -> new Link(url(first), "InitiativeSection." + section, section == current)))
                .toList();
    }

    /** The pages of the section that contains this path. */
    public List<Link> pages(String path) {
        return locate(path).stream()
                .flatMap(here -> pagesOf(here.page().section())
                        .flatMap(page -> entry(page).map(it -> link(it, page.equals(here.page()))).stream()))
                .toList();
    }

    /** The rest of the page at this path: its main content and its parts, except the one that is open. */
    public List<Part> otherParts(String path) {
        return locate(path).stream()
                .flatMap(here -> contents(here.page())
                        .filter(it -> !it.equals(here.open()) && isVisible(it))
                        .map(it -> new Part(url(it), it.label(), here.unfolds(it))))
                .toList();
    }

    /** Every page and part, in the order of the navigation. */
    public List<Link> all() {
        return Stream.of(InitiativeSection.values())
                .flatMap(this::pagesOf)
                .flatMap(this::contents)
                .filter(this::isVisible)
                .map(it -> link(it, false))
                .toList();
    }

    /** If the main content is hidden from the reader, the first visible part represents the page. */
    private Optional<InitiativeNavigationTarget> entry(SectionPage page) {
        return contents(page).filter(this::isVisible).findFirst();
    }

    private Stream<SectionPage> pagesOf(InitiativeSection section) {
        return declared(SectionPage.class).filter(page -> page.section() == section);
    }

    private Stream<InitiativeNavigationTarget> contents(SectionPage page) {
        return Stream.concat(Stream.of(page), declared(PagePart.class).filter(part -> hosts(page, part)));
    }

    private boolean hosts(SectionPage page, PagePart part) {
        return url(page).equals(below(part.host()));
    }

    private Optional<Location> locate(String path) {
        return declared.stream()
                .filter(it -> paths(it).anyMatch(own -> (path + "/").startsWith(own + "/")))
                .max(Comparator.comparingInt(it -> url(it).length()))
                .map(open -> new Location(open instanceof PagePart part ? hostOf(part) : (SectionPage) open, open));
    }

    private SectionPage hostOf(PagePart part) {
        return declared(SectionPage.class)
                .filter(page -> hosts(page, part))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalStateException("No page " + part.host() + " for the part " + part.label()));
    }

    private <T> Stream<T> declared(Class<T> type) {
        return declared.stream().filter(type::isInstance).map(type::cast);
    }

    private boolean isVisible(InitiativeNavigationTarget initiativeNavigationTarget) {
        return visibility.computeIfAbsent(
                initiativeNavigationTarget, it -> it.condition().test(reader));
    }

    private Stream<String> paths(InitiativeNavigationTarget initiativeNavigationTarget) {
        return Stream.concat(
                Stream.of(URI.create(url(initiativeNavigationTarget)).getPath()),
                initiativeNavigationTarget.included().stream().map(this::below));
    }

    private Link link(InitiativeNavigationTarget initiativeNavigationTarget, boolean current) {
        return new Link(url(initiativeNavigationTarget), initiativeNavigationTarget.label(), current);
    }

    private String below(String suffix) {
        return "/initiatives/" + reader.initiative().id() + suffix;
    }

    private String url(InitiativeNavigationTarget initiativeNavigationTarget) {
        return initiativeNavigationTarget.url().apply(reader.initiative());
    }
}
