package org.hito.audit.record;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.AuditStream;
import org.hito.audit.Difference;
import org.hito.audit.record.Aspect.InitiativeSection;
import org.hito.audit.record.Aspect.OtherPages;
import org.hito.audit.record.PageContent.Mode;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/**
 * Finds the other records that a page displays, for example in lists, so that it can warn if one differs from the audit log.
 * It uses the {@link PageContent} of all record types.
 */
@Component
class RecordsOnPages {

    /** All declarations of one mode for one path. */
    private record Combined(Mode mode, String path, Set<String> kinds, String query) {

        Optional<UUID> id(String page) {
            return new PagePath(path).thing(page);
        }
    }

    private static final Pattern INITIATIVE_PAGE = Pattern.compile("/initiatives/([0-9a-f-]{36})(/.+)");

    private final SingletonSupplier<List<Combined>> pages;
    private final SingletonSupplier<List<OtherPages>> others;
    private final RecordTypes types;
    private final CurrentReader reader;
    private final JdbcClient jdbc;

    RecordsOnPages(RecordTypes types, DeclaredComparisons comparisons, CurrentReader reader, JdbcClient jdbc) {
        this.pages = SingletonSupplier.of(() -> combine(types, comparisons));
        this.types = types;
        this.others = SingletonSupplier.of(() -> types.all(OtherPages.class));
        this.reader = reader;
        this.jdbc = jdbc;
    }

    private static List<Combined> combine(RecordTypes types, DeclaredComparisons comparisons) {
        Stream<PageContent> lists = types.all().stream()
                .flatMap(type -> type.all(InitiativeSection.class).stream()
                        .map(it -> new PageContent(Mode.INITIATIVE, it.path(), null, comparisons.kinds(type))))
                .filter(it -> !it.kinds().isEmpty());
        return Stream.concat(types.all(PageContent.class).stream(), lists)
                .collect(Collectors.groupingBy(it -> it.mode() + it.path(), TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(same -> new Combined(
                        same.get(0).mode(),
                        same.get(0).path(),
                        same.stream().flatMap(it -> it.kinds().stream()).collect(Collectors.toSet()),
                        same.stream()
                                .map(PageContent::query)
                                .filter(Objects::nonNull)
                                .collect(Collectors.joining("\nUNION ALL "))))
                .toList();
    }

    List<DisplayedRecords> on(String page) {
        return Stream.of(
                        Stream.of(listed(page)),
                        others.obtain().stream().map(it -> it.summary().apply(page)),
                        pages.obtain().stream().map(it -> summary(it, page)))
                .flatMap(it -> it)
                .flatMap(Optional::stream)
                .toList();
    }

    boolean isUncomparedList(String page) {
        return pages.obtain().stream().anyMatch(it -> it.mode == Mode.LIST && it.path.equals(page));
    }

    /** A list repeats whatever the pages of its records warn of, such as a forged answer in one of their steps. */
    private Optional<DisplayedRecords> listed(String page) {
        Matcher list = INITIATIVE_PAGE.matcher(page);
        return !list.matches()
                ? Optional.empty()
                : types.listedOn("/initiatives/{id}" + list.group(2))
                        .flatMap(RecordType::ownPage)
                        .filter(it -> it.contains("{id}"))
                        .map(PagePath::new)
                        .map(own -> new DisplayedRecords(
                                Set.of(new AuditStream(AuditStream.INITIATIVE_PREFIX + list.group(1))),
                                Set.of(),
                                it -> it.path() != null && own.thing(it.path()).isPresent(),
                                false));
    }

    private Optional<DisplayedRecords> summary(Combined content, String page) {
        return switch (content.mode) {
            case INITIATIVE ->
                content.id(page).map(id -> new DisplayedRecords(AuditStream.initiative(id), content.kinds));
            case COMPARED -> content.id(page).flatMap(id -> compared(content, id));
            case KNOWN -> content.id(page).map(id -> known(content, id));
            case LIST ->
                content.path.equals(page) && reader.isAuditor()
                        ? Optional.of(new DisplayedRecords(Set.of(), content.kinds, it -> true, false))
                        : Optional.empty();
        };
    }

    private Optional<DisplayedRecords> compared(Combined content, UUID id) {
        Set<AuditStream> streams = new HashSet<>();
        Set<@Nullable String> shown = new HashSet<>();
        jdbc.sql(content.query).param("id", id).query(row -> {
            streams.add(new AuditStream(row.getString(1)));
            shown.add(row.getString(2));
        });
        // a deleted record has no page, but its entry names what it belonged to
        Predicate<Difference> isShown = it -> it.path() != null && shown.contains(it.path())
                || it.ids().containsValue(id.toString())
                || it.ids().values().stream().anyMatch(shown::contains);
        Set<String> ids = Stream.concat(Stream.of(id.toString()), shown.stream().map(String::valueOf))
                .map(it -> it.substring(it.lastIndexOf('/') + 1))
                .filter(it -> Ids.find(it).isPresent())
                .collect(Collectors.toSet());
        return streams.isEmpty()
                ? Optional.empty()
                : Optional.of(new DisplayedRecords(streams, content.kinds, isShown, true)
                        .limitedTo(it -> it.listedBy() != null, ids));
    }

    private DisplayedRecords known(Combined content, UUID id) {
        SingletonSupplier<Set<String>> shown = SingletonSupplier.of(() -> new HashSet<>(
                jdbc.sql(content.query).param("id", id).query(String.class).list()));
        return new DisplayedRecords(
                Set.of(),
                content.kinds,
                it -> it.path() != null && shown.obtain().contains(it.path()),
                false);
    }
}
