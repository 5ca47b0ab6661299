package org.hito.initiative;

import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The sections and pages of an initiative that one reader may open. A page's condition may query the database, so it is
 * evaluated only if its link is needed.
 */
public final class InitiativeMenu {

    /** @param label message key */
    public record Link(String url, String label, boolean current) {}

    private final List<SectionPage> declared;
    private final SectionPage.Reader reader;

    InitiativeMenu(List<SectionPage> declared, SectionPage.Reader reader) {
        this.declared = declared;
        this.reader = reader;
    }

    /** One link per section, to the first page that the reader may open. */
    public List<Link> sections(String path) {
        InitiativeSection current = pageAt(path).map(SectionPage::section).orElse(null);
        return Stream.of(InitiativeSection.values())
                .flatMap(section -> visible(section).findFirst().stream())
                .map(page -> new Link(url(page), "InitiativeSection." + page.section(), page.section() == current))
                .toList();
    }

    /** The pages of the section that contains this path. */
    public List<Link> pages(String path) {
        return pageAt(path).stream()
                .flatMap(current ->
                        visible(current.section()).map(page -> new Link(url(page), page.label(), page.equals(current))))
                .toList();
    }

    private Stream<SectionPage> visible(InitiativeSection section) {
        return declared.stream()
                .filter(page -> page.section() == section)
                .sorted(Comparator.comparingInt(SectionPage::order))
                .filter(page -> page.condition().test(reader));
    }

    private Optional<SectionPage> pageAt(String path) {
        return declared.stream()
                .filter(page -> paths(page).anyMatch(it -> (path + "/").startsWith(it + "/")))
                .max(Comparator.comparingInt(page -> url(page).length()));
    }

    private Stream<String> paths(SectionPage page) {
        return Stream.concat(
                Stream.of(URI.create(url(page)).getPath()),
                page.included().stream()
                        .map(suffix -> "/initiatives/" + reader.initiative().id() + suffix));
    }

    private String url(SectionPage page) {
        return page.url().apply(reader.initiative());
    }
}
