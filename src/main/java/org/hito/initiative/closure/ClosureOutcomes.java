package org.hito.initiative.closure;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores and describes the outcome of each item that was open when its initiative closed, for the item's pages and the API. */
@Component
public class ClosureOutcomes {

    private record Row(UUID initiative, UUID thing, boolean money, ClosureOutcome.Fate fate, String keeper) {}

    private record CacheKey(UUID initiative) {}

    /** @param things the items that were open at closure, keyed by id and by whether they concern money */
    private record InitiativeOutcomes(UUID initiative, Map<String, Row> things) {}

    private static final Rows<Row> ROW = Rows.of(Row.class);

    private final Initiatives initiatives;
    private final JdbcClient jdbc;
    private final MessageSource messages;

    ClosureOutcomes(Initiatives initiatives, JdbcClient jdbc, MessageSource messages) {
        this.initiatives = initiatives;
        this.jdbc = jdbc;
        this.messages = messages;
    }

    /** @param money whether the outcome concerns money received and not spent, rather than what was still to come */
    public void settle(UUID initiative, Collection<UUID> things, boolean money, ClosureOutcome how) {
        for (UUID thing : things) {
            jdbc.sql("INSERT INTO initiative_settled (thing, money, initiative, fate, keeper) VALUES (?, ?, ?, ?, ?)")
                    .params(List.of(
                            thing, money, initiative, how.fate().name(), how.keeper() == null ? "" : how.keeper()))
                    .update();
        }
    }

    /** The outcome of an open item, or null if its initiative is not closed. */
    public @Nullable ClosureOutcome of(UUID initiative, UUID thing) {
        if (initiatives.status(initiative) != InitiativeStatus.CLOSED) {
            return null;
        }
        ClosureOutcome recorded = recordedOutcome(initiative, thing, false);
        return recorded == null ? ClosureOutcome.ENDED : recorded;
    }

    /** The recorded outcome, or null if none was needed, as for an item that had ended earlier. */
    public @Nullable ClosureOutcome recordedOutcome(UUID initiative, UUID thing) {
        return recordedOutcome(initiative, thing, false);
    }

    /** The recorded outcome of a contribution's remaining money, or null if there is none. */
    public @Nullable ClosureOutcome money(UUID initiative, UUID contribution) {
        return recordedOutcome(initiative, contribution, true);
    }

    /** An SQL expression for the moment at which a contribution's remaining cash was returned or handed over, or null. */
    public static String cashSettledAt(String contribution) {
        return """
                (SELECT i.closed_at FROM initiative_settled s JOIN initiative i ON i.id = s.initiative
                 WHERE s.thing = %s AND s.money AND s.fate <> 'ENDED')
                """.formatted(contribution);
    }

    /** The same as {@link #of} in a sentence. */
    public @Nullable String describe(UUID initiative, UUID thing) {
        ClosureOutcome how = of(initiative, thing);
        return how == null ? null : describe("", how);
    }

    /** The same as {@link #recordedOutcome} in a sentence. */
    public @Nullable String recordedOutcomeText(UUID initiative, UUID thing) {
        ClosureOutcome how = recordedOutcome(initiative, thing);
        return how == null ? null : describe("", how);
    }

    /** The same as {@link #money} in a sentence. */
    public @Nullable String moneyOutcomeText(UUID initiative, UUID contribution) {
        ClosureOutcome how = money(initiative, contribution);
        return how == null ? null : describe("money.", how);
    }

    private String describe(String what, ClosureOutcome how) {
        String key = how.keeper() == null ? "initiative.settled" : "initiative.settled." + what + how.fate();
        return messages.getMessage(key, new Object[] {how.keeper()}, LocaleContextHolder.getLocale());
    }

    private @Nullable ClosureOutcome recordedOutcome(UUID initiative, UUID thing, boolean money) {
        Row row = rows(initiative).get(thing + "/" + money);
        return row == null ? null : new ClosureOutcome(row.fate(), row.keeper().isEmpty() ? null : row.keeper());
    }

    /** Loads the outcomes of several initiatives in one query, for a page that lists their items. */
    public void preload(Collection<UUID> several) {
        RequestCache.all(Set.copyOf(several), CacheKey::new, InitiativeOutcomes::initiative, this::read);
    }

    private Map<String, Row> rows(UUID initiative) {
        return RequestCache.read(
                        new CacheKey(initiative),
                        () -> read(List.of(initiative)).stream().findFirst())
                .map(InitiativeOutcomes::things)
                .orElse(Map.of());
    }

    private List<InitiativeOutcomes> read(Collection<UUID> several) {
        Map<UUID, List<Row>> found = jdbc
                .sql("SELECT initiative, thing, money, fate, keeper FROM initiative_settled WHERE initiative = ANY (?)")
                .param(several.toArray(UUID[]::new))
                .query(ROW)
                .list()
                .stream()
                .collect(Collectors.groupingBy(Row::initiative));
        return several.stream()
                .map(id -> new InitiativeOutcomes(
                        id,
                        found.getOrDefault(id, List.of()).stream()
                                .collect(Collectors.toMap(it -> it.thing() + "/" + it.money(), it -> it))))
                .toList();
    }
}
