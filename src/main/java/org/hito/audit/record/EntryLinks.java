package org.hito.audit.record;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.hito.audit.HistoryEntry;
import org.hito.audit.record.Aspect.OtherLinks;
import org.hito.audit.record.Aspect.Page;
import org.hito.platform.Ids;
import org.hito.platform.problem.ProblemException;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/** Links an audit entry to the records that it names, as far as the current user may open them. Templates call {@code @entryLinks}. */
@Component
public class EntryLinks {

    /** @param kind its label is {@code portfolio.thing.<kind>} */
    public record Link(String kind, String path) {}

    private record Target(Page page, Aspect.Link link) {}

    private final SingletonSupplier<List<Target>> targets;
    private final SingletonSupplier<List<OtherLinks>> others;

    EntryLinks(RecordTypes types) {
        this.targets = SingletonSupplier.of(() -> types.all().stream()
                .flatMap(type -> type.all(Aspect.Link.class).stream()
                        .map(it -> new Target(type.first(Page.class).orElseThrow(), it)))
                .sorted(Comparator.comparingInt(it -> it.link.order()))
                .toList());
        this.others = SingletonSupplier.of(() -> types.all(OtherLinks.class));
    }

    public List<Link> of(HistoryEntry entry) {
        List<Link> links = new ArrayList<>();
        for (Target target : targets.obtain()) {
            target.link
                    .id()
                    .apply(entry)
                    .filter(it -> opens(target, it))
                    .ifPresent(it ->
                            links.add(new Link(target.page.collection(), new PagePath(target.page.path()).of(it))));
        }
        others.obtain().forEach(it -> links.addAll(it.links().apply(entry)));
        return links;
    }

    /** The id in a field of the entry. */
    public static Optional<UUID> id(HistoryEntry entry, String field) {
        Map<String, @Nullable Object> data = entry.data();
        return data != null && data.get(field) instanceof String text ? Ids.find(text) : Optional.empty();
    }

    /** The id in this field or, for the record's own events, in {@code about} or {@code id}. */
    public static Function<HistoryEntry, Optional<UUID>> idOrSubject(String field, String eventPrefix) {
        return entry -> id(entry, field)
                .or(() -> entry.event().startsWith(eventPrefix)
                        ? id(entry, "about").or(() -> id(entry, "id"))
                        : Optional.empty());
    }

    private static boolean opens(Target target, UUID id) {
        try {
            target.link.open().accept(id);
            return true;
        } catch (ProblemException denied) {
            return false;
        }
    }
}
