package org.hito.dashboard.search;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.round.RestrictedDocuments;
import org.hito.council.round.RoundAccess;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Initiatives;
import org.hito.initiative.list.InitiativeList;
import org.hito.initiative.page.SectionPage;
import org.hito.organisation.register.Organisations;
import org.hito.platform.layout.MainMenu;
import org.hito.platform.layout.PageLayout;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Finds the pages to which the current user's menus lead. */
@Component
class PageSearch {

    static final String TYPE = "page";

    /** A page of an initiative is offered for this many initiatives. Words of a name choose others. */
    private static final int INITIATIVES = 10;

    /** The label and the section are message keys. */
    private record Page(String label, String section, String url) {}

    private final PageLayout pageLayout;
    private final List<SectionPage> sectionPages;
    private final InitiativeList list;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final RoundAccess rounds;
    private final MessageSource messages;
    private final Organisations organisations;

    PageSearch(
            PageLayout pageLayout,
            List<SectionPage> sectionPages,
            InitiativeList list,
            Initiatives initiatives,
            InitiativeAccess access,
            RoundAccess rounds,
            MessageSource messages,
            Organisations organisations) {
        this.pageLayout = pageLayout;
        this.sectionPages = sectionPages;
        this.list = list;
        this.initiatives = initiatives;
        this.access = access;
        this.rounds = rounds;
        this.messages = messages;
        this.organisations = organisations;
    }

    Stream<SearchHit> find(SearchTerms terms) {
        return Stream.of(matching(imports(), terms), matching(mainMenu(), terms), ofInitiatives(terms))
                .flatMap(Function.identity());
    }

    Stream<String> labels() {
        return Stream.concat(mainMenu().map(Page::label), sectionPages.stream().map(SectionPage::label))
                .map(this::text);
    }

    private Stream<Page> mainMenu() {
        MainMenu menu = pageLayout.menuFor(pageLayout.getPerson());
        Stream<Page> entries = Stream.concat(
                        menu.sections().stream().flatMap(it -> it.entries().stream()), menu.account().stream())
                .map(it -> new Page(it.label(), "MenuSection." + it.section(), it.path()));
        return Stream.concat(
                entries,
                Stream.of(
                        new Page("platform.me", "platform.me", "/me"), new Page("help.title", "help.title", "/help")));
    }

    private Stream<Page> imports() {
        return organisations.permission().isGranted()
                ? Stream.of(new Page("search.page.import-firms", "MenuSection.FIRMS", "/actors/imports"))
                : Stream.empty();
    }

    private Stream<SearchHit> matching(Stream<Page> pages, SearchTerms terms) {
        return pages.filter(
                        it -> terms.isSpecific() && terms.matches(withKeywords(it.label()) + " " + text(it.section())))
                .map(it -> hit(it.label(), it.url(), null, text(it.section())));
    }

    /** The words that are in no label name the initiative, as in "indicadores energía". */
    private Stream<SearchHit> ofInitiatives(SearchTerms terms) {
        List<SectionPage> named =
                sectionPages.stream().filter(it -> terms.overlaps(name(it))).toList();
        if (named.isEmpty()) {
            return Stream.empty();
        }
        SearchTerms rest =
                new SearchTerms(terms.missingIn(named.stream().map(this::name).collect(Collectors.joining(" "))));
        return readers(list.search(rest.stems(), INITIATIVES)).flatMap(reader -> {
            Initiative initiative = reader.initiative();
            return named.stream()
                    .filter(it -> terms.matches(name(it) + " " + initiative.name())
                            && it.condition().test(reader))
                    .map(it -> hit(it.label(), it.url().apply(initiative), initiative.id(), initiative.name()));
        });
    }

    private Stream<SectionPage.Reader> readers(List<UUID> ids) {
        if (ids.isEmpty()) {
            return Stream.empty();
        }
        List<Initiative> found = initiatives.all(ids);
        Map<UUID, Sight> sights = access.sights(found);
        Map<UUID, RestrictedDocuments> recusals =
                sights.containsValue(Sight.BODY) ? rounds.restrictedDocuments(ids) : Map.of();
        return found.stream()
                .sorted(Comparator.comparingInt(it -> ids.indexOf(it.id())))
                .map(it -> {
                    Sight sight = Objects.requireNonNull(sights.get(it.id()));
                    return new SectionPage.Reader(
                            it,
                            sight,
                            sight == Sight.BODY
                                    && recusals.getOrDefault(it.id(), RestrictedDocuments.NONE)
                                            .all());
                });
    }

    /** A page is also found by its section. */
    private String name(SectionPage page) {
        return withKeywords(page.label()) + " " + text("InitiativeSection." + page.section());
    }

    /** The optional message {@code search.keywords.<label>} has other words for what people do on a page. */
    private String withKeywords(String label) {
        return text(label) + " "
                + messages.getMessage("search.keywords." + label, null, "", LocaleContextHolder.getLocale());
    }

    private SearchHit hit(String label, String url, @Nullable UUID initiative, String place) {
        UUID id = UUID.nameUUIDFromBytes(url.getBytes(StandardCharsets.UTF_8));
        String title = text(label);
        return SearchHit.named(TYPE, id, title, url, initiative, null, place.equals(title) ? null : place, null, null);
    }

    private String text(String key) {
        return messages.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}
