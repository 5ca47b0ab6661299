package org.hito.operation.continuity;

import java.time.LocalDate;
import java.time.Month;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.Initiative;
import org.hito.operation.continuity.Backing.Kind;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/** Collects an initiative's backings: the policies named in phase I, the governments of its territory, and those added later. */
@Component
class Backings {

    private static final int LAST_DAY = 31;

    private final BackingTable table;
    private final GovernmentTermsSetting terms;
    private final CommunityCalendar calendar;
    private final BackingLeadTimeSetting backingLeadTimeSetting;

    /** @param backingLeadTimeSetting how many months before its end a backing needs a preparation */
    Backings(
            BackingTable table,
            GovernmentTermsSetting terms,
            CommunityCalendar calendar,
            BackingLeadTimeSetting backingLeadTimeSetting) {
        this.table = table;
        this.terms = terms;
        this.calendar = calendar;
        this.backingLeadTimeSetting = backingLeadTimeSetting;
    }

    /** The backings of these initiatives, earliest end first. */
    List<Backing> of(Collection<Initiative> initiatives) {
        Set<UUID> ids = initiatives.stream().map(Initiative::id).collect(Collectors.toSet());
        Map<UUID, Backing> all = new HashMap<>();
        table.hypotheses(ids).forEach((id, said) -> policies(id, said).forEach(it -> all.put(it.id(), it)));
        initiatives.stream().flatMap(this::governments).forEach(it -> all.put(it.id(), it));
        table.of(ids).forEach(it -> all.put(it.id(), it));
        return all.values().stream()
                .sorted(Comparator.comparing(Backing::ends).thenComparing(Backing::name))
                .toList();
    }

    /** The names of stored backings. A derived backing has a name only while its initiative still has it. */
    Map<UUID, String> storedNames(Collection<UUID> ids) {
        return table.names(ids);
    }

    /** Phase I gives the last year of a policy, which is valid until 31 December. */
    private static Stream<Backing> policies(UUID initiative, JsonNode hypothesis) {
        return hypothesis
                .path("policies")
                .valueStream()
                .filter(it -> it.path("validUntil").isNumber())
                .map(it -> Backing.derived(
                        initiative, Kind.POLICY, it.path("name").asString(), lastDay(it.path("validUntil"))));
    }

    private static LocalDate lastDay(JsonNode year) {
        return LocalDate.of(year.asInt(), Month.DECEMBER, LAST_DAY);
    }

    private Stream<Backing> governments(Initiative initiative) {
        return terms.current().in(initiative.territory()).stream()
                .map(it ->
                        Backing.derived(initiative.id(), Kind.GOVERNMENT, it.government(), it.next(calendar.today())));
    }

    /** Whether it ends soon and has no preparation yet. One that has already ended is no longer due. */
    boolean due(Backing it) {
        return it.prepared() == null
                && !calendar.past(it.ends())
                && !it.ends().minusMonths(backingLeadTimeSetting.number()).isAfter(calendar.today());
    }
}
