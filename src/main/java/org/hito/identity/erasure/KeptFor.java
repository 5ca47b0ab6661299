package org.hito.identity.erasure;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Classes of things by how long they are kept; name, reason and end of each are {@code keeping.class.<NAME>} in i18n. */
public enum KeptFor {
    /** Law has them kept, so a name in them stays when its person asks to be erased. */
    DECISIONS(
            10,
            "^(council_|creation_(dossier|remark)|project_decision|project_assessment|project_sheet|operation_(paper|agreement|signature|representation))",
            "council.",
            "initiative.milestone-",
            "project.gate-",
            "operation.agreement-",
            "operation.representation-"),
    MONEY(
            10,
            "^(contribution|actor_contribution|service_|project_spending|project_contribution|resource_plan)",
            "actor.contribution-",
            "actor.service-",
            "actor.charge-",
            "actor.payment-",
            "project.money-",
            "project.spending-"),
    WORK(10, null),
    TRAIL(null, null),
    ACCOUNTS(2, null),
    CONTACTS(1, null),
    MAILS(null, null),
    DRAFTS(null, null);

    private final @Nullable Integer years;
    private final @Nullable String tables;
    private final List<String> events;

    /**
     * @param years after their matter has ended, or null where no number tells it
     * @param tables that hold what stays, as a pattern
     * @param events whose entries keep what they say, by their beginnings
     */
    KeptFor(@Nullable Integer years, @Nullable String tables, String... events) {
        this.years = years;
        this.tables = tables;
        this.events = List.of(events);
    }

    public @Nullable Integer years() {
        return years;
    }

    boolean hasTable(String name) {
        return tables != null && name.matches(tables.substring(1) + ".*");
    }

    boolean hasEvent(String event) {
        return events.stream().anyMatch(event::startsWith);
    }

    static List<String> stayingEvents() {
        return Arrays.stream(values()).flatMap(it -> it.events.stream()).toList();
    }

    static String stayingTables() {
        return Arrays.stream(values())
                .filter(it -> it.tables != null)
                .map(it -> String.valueOf(it.tables))
                .collect(Collectors.joining("|"));
    }
}
