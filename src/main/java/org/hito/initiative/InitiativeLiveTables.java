package org.hito.initiative;

import org.hito.audit.record.LiveTable;
import org.hito.identity.People;
import org.hito.identity.Role;

/** Defines the live tables (data feeds for Excel and Power BI) of initiatives and their milestones. */
public final class InitiativeLiveTables {

    /** {@link Initiative#late} for the milestone {@code it} of the initiative {@code i}. */
    private static final String LATE = """
            it.phase IS NOT DISTINCT FROM i.phase AND i.status NOT IN ('CLOSED', 'ON_HOLD')
              AND it.planned < :today AND it.status NOT IN ('APPROVED', 'APPROVED_WITH_CONDITIONS')
            """;

    private InitiativeLiveTables() {}

    /** An administrator gets only the reference and the name, because the row {@code i} is joined for other readers only. */
    public static LiveTable initiatives(People people) {
        return LiveTable.of(
                        "initiatives",
                        "initiative it LEFT JOIN initiative i ON i.id = it.id AND " + InitiativeAccess.SEEN,
                        "/initiatives/{it.id}")
                .visibleIf(scope -> people.current().has(Role.ADMINISTRATOR) ? "true" : scope.sees("it.id"))
                .where("it.exclusion IS NULL")
                .filteredBy("it.id = :initiative")
                .text("reference", "it.reference")
                .text("name", "it.name")
                .code("status", "i.status", "status", InitiativeStatus.values())
                .code("phase", "i.phase", "Phase")
                .person("director", "i.director")
                .text("economicActivity", "i.economic_activity")
                .text("activityName", "i.activity_name")
                .text("territory", "i.territory")
                .flag(
                        "late",
                        "(SELECT bool_or(%s) FROM initiative_milestone it WHERE it.initiative = i.id)".formatted(LATE))
                .date("launchedOn", "i.launched_on")
                .date("heldUntil", "i.held_until")
                .time("registeredAt", "i.registered_at")
                .time("closedAt", "i.closed_at");
    }

    public static LiveTable milestones() {
        return LiveTable.of(
                        "milestones",
                        "initiative_milestone it JOIN initiative i ON i.id = it.initiative",
                        "/initiatives/{i.id}")
                .keyedByText("concat(it.initiative, '-', it.position + 1)")
                .initiative("it.initiative")
                .integer("number", "it.position + 1")
                .code("phase", "it.phase", "Phase")
                .code("status", "it.status", "status", MilestoneStatus.values())
                .integer("submissions", "it.round")
                .date("firstPlanned", """
                        CASE WHEN it.undocumented IS NOT TRUE THEN coalesce((SELECT c.day_before FROM initiative_plan_change c
                          WHERE c.initiative = it.initiative AND c.phase = it.phase ORDER BY c.id LIMIT 1), it.planned) END
                        """)
                .date("planned", "CASE WHEN it.undocumented IS NOT TRUE THEN it.planned END")
                .time("decidedAt", "CASE WHEN it.undocumented IS NOT TRUE THEN it.decided END")
                .flag("late", LATE)
                .flag("imported", "it.brought_in");
    }
}
