package org.hito.firms.deal;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.hito.firms.event.FirmEvent;
import org.hito.firms.event.FirmEvents;
import org.hito.firms.event.Guest;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Sums the results of an initiative's firm events by year, event or firm. Each currency has its own total. Workshops are left out. */
@Component
public class FirmEventResults {

    /**
     * One year, event or firm.
     *
     * @param path its page; null for a year
     * @param present the number of attending firms; for a firm, the number of events it attended
     * @param sold the sales by currency
     */
    @Schema(name = "EncounterResult")
    public record Row(
            String name, @Nullable String path, int present, int contacts, int deals, Map<String, BigDecimal> sold) {}

    private final DealTable table;
    private final FirmEvents firmEvents;

    FirmEventResults(DealTable table, FirmEvents firmEvents) {
        this.table = table;
        this.firmEvents = firmEvents;
    }

    /** Sorts years and events newest first, and firms by name. */
    public List<Row> of(UUID initiative, ResultsGrouping by) {
        Map<String, Sum> sums = new HashMap<>();
        Map<UUID, FirmEvent> all = new HashMap<>();
        for (FirmEvent it : firmEvents.of(initiative)) {
            if (!it.forBusiness()) {
                continue;
            }
            all.put(it.id(), it);
            for (Guest guest : firmEvents.guests(it.id())) {
                if (guest.wasThere()) {
                    sum(
                                    sums,
                                    by,
                                    it,
                                    it.firstDay(),
                                    guest.firm().id(),
                                    guest.firm().name())
                            .present++;
                }
            }
            for (AgreedContact contact : table.contacts(it.id())) {
                sum(
                                sums,
                                by,
                                it,
                                it.firstDay(),
                                contact.firm().id(),
                                contact.firm().name())
                        .contacts++;
                UUID other = contact.other().id();
                if (by == ResultsGrouping.FIRM && other != null) {
                    sum(sums, by, it, it.firstDay(), other, contact.other().name()).contacts++;
                }
            }
        }
        table.ofInitiative(initiative).stream()
                .filter(deal -> deal.encounter() != null)
                .forEach(deal -> {
                    FirmEvent it = Objects.requireNonNull(all.get(deal.encounter()));
                    Sum sum = sum(
                            sums,
                            by,
                            it,
                            deal.day(),
                            deal.seller().id(),
                            deal.seller().name());
                    sum.deals++;
                    sum.sold.merge(deal.currency(), deal.amount(), BigDecimal::add);
                });
        List<Sum> rows = new ArrayList<>(sums.values());
        rows.sort(Comparator.comparing((Sum it) -> it.order));
        return rows.stream()
                .map(it -> new Row(it.name, it.path, it.present, it.contacts, it.deals, it.sold))
                .toList();
    }

    private static Sum sum(
            Map<String, Sum> sums, ResultsGrouping by, FirmEvent firmEvent, LocalDate day, UUID firm, String firmName) {
        return switch (by) {
            case YEAR -> {
                String year = String.valueOf(day.getYear());
                yield sums.computeIfAbsent(year, it -> new Sum(year, null, newestFirst(day.getYear())));
            }
            case ENCOUNTER ->
                sums.computeIfAbsent(
                        firmEvent.id().toString(),
                        it -> new Sum(
                                firmEvent.name(),
                                "/encounters/" + firmEvent.id(),
                                newestFirst(firmEvent.firstDay().toEpochDay())));
            case FIRM -> sums.computeIfAbsent(firm.toString(), it -> new Sum(firmName, "/actors/" + firm, firmName));
        };
    }

    /** A text that sorts later numbers before earlier ones. */
    private static String newestFirst(long number) {
        return String.format("%012d", 1_000_000L - number);
    }

    private static final class Sum {
        private final String name;
        private final @Nullable String path;
        private final String order;
        private final Map<String, BigDecimal> sold = new TreeMap<>();
        private int present;
        private int contacts;
        private int deals;

        Sum(String name, @Nullable String path, String order) {
            this.name = name;
            this.path = path;
            this.order = order;
        }
    }
}
