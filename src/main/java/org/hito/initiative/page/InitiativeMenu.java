package org.hito.initiative.page;

import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The side menu of an initiative for one user: the sections and pages that they may open. */
public final class InitiativeMenu {

    /** @param label message key */
    public record Link(String url, String label, boolean current) {}

    /**
     * @param link opens its first page
     * @param more its rarely used pages without records; outside the current section, all of them
     */
    public record Section(Link link, List<Link> pages, List<Link> more) {}

    private final List<SectionPage> declared;
    private final SectionPage.Reader reader;
    private final Function<List<String>, Set<String>> withRecords;

    /** @param withRecords selects among paths those that list a record */
    InitiativeMenu(
            List<SectionPage> declared, SectionPage.Reader reader, Function<List<String>, Set<String>> withRecords) {
        this.declared = declared.stream()
                .sorted(Comparator.comparingInt(SectionPage::order))
                .toList();
        this.reader = reader;
        this.withRecords = withRecords;
    }

    /** Whether the user may open the dossiers, and what is made from them. */
    public boolean seesDossier() {
        return reader.seesDossier();
    }

    /** @param path of the page that is open */
    public List<Section> sections(String path) {
        SectionPage open = declared.stream()
                .filter(it -> paths(it).anyMatch(own -> (path + "/").startsWith(own + "/")))
                .max(Comparator.comparingInt(it -> url(it).length()))
                .orElse(null);
        return Stream.of(InitiativeSection.values())
                .flatMap(it -> section(it, open).stream())
                .toList();
    }

    private Optional<Section> section(InitiativeSection section, @Nullable SectionPage open) {
        boolean current = open != null && open.section() == section;
        List<SectionPage> visible = declared.stream()
                .filter(it -> it.section() == section
                        && (current || it.listing() != SectionPage.Listing.IN_ITS_SECTION)
                        && it.condition().test(reader))
                .toList();
        Set<String> used = withRecords.apply(visible.stream()
                .filter(it -> current && it.needsRecords(reader.initiative()))
                .flatMap(this::lists)
                .distinct()
                .toList());
        List<Link> pages = new ArrayList<>();
        List<Link> more = new ArrayList<>();
        for (SectionPage page : visible) {
            Link link = new Link(url(page), page.label(), page.equals(open));
            boolean listed = !page.needsRecords(reader.initiative())
                    || link.current
                    || lists(page).anyMatch(used::contains);
            (listed ? pages : more).add(link);
        }
        return pages.stream()
                .findFirst()
                .map(first -> new Section(
                        new Link(first.url, "InitiativeSection." + section, current),
                        pages.stream()
                                .filter(it -> !it.label.equals("InitiativeSection." + section))
                                .toList(),
                        more));
    }

    /** The pages whose records make this one worth listing. */
    private Stream<String> lists(SectionPage page) {
        return Stream.concat(
                Stream.of(url(page)),
                page.sources().stream()
                        .map(it -> "/initiatives/" + reader.initiative().id() + it));
    }

    private Stream<String> paths(SectionPage page) {
        return Stream.concat(
                Stream.of(URI.create(url(page)).getPath()),
                page.included().stream()
                        .map(it -> "/initiatives/" + reader.initiative().id() + it));
    }

    private String url(SectionPage page) {
        return page.url().apply(reader.initiative());
    }
}
