package org.hito.assurance.desk;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.hito.audit.AuditStream;
import org.hito.audit.Difference;
import org.hito.audit.record.PagePath;
import org.hito.audit.record.SummaryPages;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Pages that show what belongs to several modules: votes with their conditions, people with their seats, everything before a body. What is
 * of the same history is compared as an auditor opens the page; of the rest, and of long lists, the last comparison tells.
 */
@Component
class ShownRecords implements SummaryPages {

    private static final String SEAT = "seat";
    private static final String CONDITION = "condition";
    private static final String DOSSIER = "dossier";
    private static final String YEAR_PAPER = "year-paper";
    private static final String RESOLUTION = "resolution";
    private static final PagePath PERSON = new PagePath("/people/{id}");

    /** @param things the history that tells of them, and the page of each that is shown, or an id that names it, {@code *} for all of them */
    private record Page(PagePath path, Set<String> kinds, String things) {

        static Page of(String path, Set<String> kinds, String things) {
            return new Page(new PagePath(path), kinds, things);
        }
    }

    private static final String ALL_OF_INITIATIVE =
            "SELECT 'initiative:' || id AS history, '*' AS page FROM initiative WHERE id = :id";

    private static final String ORGANISATION = "organisation";

    /** Who gave, got or owes something: the whole community's register tells what they are called, which is long. */
    private static final List<Page> NAMING = List.of(
            naming("/contributions/{id}", "SELECT organisation FROM contribution WHERE id = :id"),
            naming("/initiatives/{id}/funding", "SELECT organisation FROM contribution WHERE initiative = :id"),
            naming("/initiatives/{id}/enrolments", "SELECT organisation FROM enrolment WHERE initiative = :id"),
            naming("/charges/{id}", "SELECT organisation FROM service_delivery WHERE id = :id"),
            naming("/needs/{id}", "SELECT organisation FROM business_need WHERE id = :id AND organisation IS NOT NULL"),
            naming("/projects/{id}", "SELECT organisation FROM contribution WHERE project = :id"));

    private static Page naming(String path, String firms) {
        return Page.of(
                path, Set.of(ORGANISATION), "SELECT '/actors/' || organisation AS page FROM (" + firms + ") firm");
    }

    private static final List<Page> COMPARED = List.of(
            // what the initiative calls those who promised
            Page.of(
                    "/initiatives/{id}/commitments",
                    Set.of(ORGANISATION),
                    """
                    SELECT 'initiative:' || a.initiative AS history, a.organisation::text AS page
                    FROM actor_commitment c JOIN actor a ON a.id = c.actor WHERE c.initiative = :id
                    """),
            Page.of(
                    "/rounds/{id}",
                    Set.of(CONDITION, DOSSIER, YEAR_PAPER),
                    """
                    SELECT coalesce('initiative:' || i.initiative, 'body:' || i.body) AS history, '/conditions/' || c.id AS page
                    FROM council_round r JOIN council_item i ON i.id = r.item LEFT JOIN council_condition c ON c.round = r.id WHERE r.id = :id
                    UNION ALL SELECT coalesce('initiative:' || i.initiative, 'body:' || i.body), i.id::text
                    FROM council_round r JOIN council_item i ON i.id = r.item WHERE r.id = :id
                    """),
            Page.of(
                    "/opinions/{id}",
                    Set.of(DOSSIER, YEAR_PAPER),
                    "SELECT 'initiative:' || initiative AS history, id::text AS page FROM council_opinion_request WHERE id = :id"),
            Page.of("/initiatives/{id}", Set.of(CONDITION, RESOLUTION, "opinion"), ALL_OF_INITIATIVE),
            Page.of("/initiatives/{id}/council", Set.of(CONDITION, RESOLUTION), ALL_OF_INITIATIVE),
            Page.of("/initiatives/{id}/direction", Set.of("initiative"), ALL_OF_INITIATIVE),
            Page.of("/initiatives/{id}/enrolments", Set.of("enrolment"), ALL_OF_INITIATIVE),
            Page.of("/initiatives/{id}/markets", Set.of("market-step"), ALL_OF_INITIATIVE),
            Page.of("/initiatives/{id}/plan", Set.of("milestone"), ALL_OF_INITIATIVE),
            Page.of(
                    "/projects/{id}",
                    Set.of(CONDITION, "contribution", "receipt", "expense"),
                    """
                    SELECT 'initiative:' || p.initiative AS history, '/contributions/' || c.id AS page
                    FROM project p JOIN contribution c ON c.project = p.id WHERE p.id = :id
                    UNION ALL SELECT 'initiative:' || i.initiative, '/conditions/' || c.id
                    FROM council_item i JOIN council_condition c ON c.item = i.id WHERE i.project = :id
                    """));

    private static final List<Page> KNOWN = List.of(
            Page.of(
                    "/bodies/{id}",
                    Set.of(RESOLUTION, CONDITION, "minutes", "session"),
                    """
                    SELECT '/rounds/' || r.id AS page FROM council_round r JOIN council_item i ON i.id = r.item WHERE i.body = :id
                    UNION ALL SELECT '/conditions/' || c.id FROM council_condition c JOIN council_item i ON i.id = c.item WHERE i.body = :id
                    UNION ALL SELECT '/minutes/' || id FROM council_minutes WHERE body = :id
                    UNION ALL SELECT '/sessions/' || id FROM council_session WHERE body = :id
                    """),
            Page.of(
                    "/bodies/{id}/members",
                    Set.of("ballot", "recusal", SEAT),
                    """
                    SELECT '/rounds/' || r.id AS page FROM council_round r JOIN council_item i ON i.id = r.item WHERE i.body = :id
                    UNION ALL SELECT '/bodies/' || :id
                    """),
            Page.of(
                    "/sessions/{id}",
                    Set.of("ballot", RESOLUTION),
                    "SELECT '/rounds/' || round AS page FROM council_session_point WHERE session = :id AND round IS NOT NULL"),
            Page.of(
                    "/actors/{id}",
                    Set.of("contribution", "receipt", "expense", "charge", "payment"),
                    """
                    SELECT '/contributions/' || id AS page FROM contribution WHERE organisation = :id
                    UNION ALL SELECT '/charges/' || id FROM service_delivery WHERE organisation = :id
                    """),
            Page.of(
                    "/actors/{id}/contributions",
                    Set.of("contribution", "receipt", "expense"),
                    "SELECT '/contributions/' || id AS page FROM contribution WHERE organisation = :id"),
            Page.of(
                    "/initiatives/{id}/projects",
                    Set.of("project", "gate", "budget", "spending"),
                    "SELECT '/projects/' || id AS page FROM project WHERE initiative = :id"));

    /** Lists of everything that there is of a kind. */
    private static final Map<String, Set<String>> LISTS = Map.of(
            "/bodies", Set.of("body", SEAT),
            "/charges", Set.of("charge", "payment"),
            "/conditions", Set.of(CONDITION),
            "/decisions", Set.of(RESOLUTION, CONDITION, "ballot"),
            "/initiatives", Set.of("initiative", "milestone"),
            "/minutes", Set.of("minutes", "agreed-task"),
            "/people", Set.of(SEAT),
            "/projects", Set.of("project", "gate", "budget", "spending"));

    private final People people;
    private final JdbcClient jdbc;

    ShownRecords(People people, JdbcClient jdbc) {
        this.people = people;
        this.jdbc = jdbc;
    }

    @Override
    public List<Summary> summaries(String page) {
        Set<String> listed = LISTS.get(page);
        if (listed != null) {
            // others see only some of it, and would be told of what they do not see
            return people.current().has(Role.AUDITOR)
                    ? List.of(new Summary(Set.of(), listed, it -> true, false))
                    : List.of();
        }
        return Stream.of(
                        PERSON.thing(page).map(id -> new Summary(ofBodies(), Set.of(SEAT), names(id.toString()), true)),
                        on(page, COMPARED).flatMap(it -> compared(page, it)),
                        on(page, NAMING).map(it -> known(page, it)),
                        on(page, KNOWN).map(it -> known(page, it)))
                .flatMap(Optional::stream)
                .toList();
    }

    /** The histories that tell of seats, also of a body that was taken from its table. */
    private Set<AuditStream> ofBodies() {
        return jdbc.sql(
                        "SELECT 'body:' || id FROM council_body UNION SELECT name FROM audit_stream WHERE starts_with(name, 'body:')")
                .query((row, n) -> new AuditStream(row.getString(1)))
                .set();
    }

    /** Whose seat it was or is said to be: what the table says now does not lead from one to the other. */
    private static Predicate<Difference> names(String person) {
        return it -> person.equals(it.trail()) || person.equals(it.table());
    }

    private static Optional<Page> on(String page, List<Page> pages) {
        return pages.stream().filter(it -> it.path.thing(page).isPresent()).findFirst();
    }

    private Optional<Summary> compared(String page, Page shown) {
        UUID thing = shown.path.thing(page).orElseThrow();
        Set<AuditStream> histories = new HashSet<>();
        Set<@Nullable String> pages = new HashSet<>();
        jdbc.sql(shown.things).param("id", thing).query(row -> {
            histories.add(new AuditStream(row.getString("history")));
            pages.add(row.getString("page"));
        });
        // one that was taken away has no page, and names what it was of
        return histories.isEmpty()
                ? Optional.empty()
                : Optional.of(new Summary(
                        histories,
                        shown.kinds,
                        it -> pages.contains("*")
                                || it.path() != null && pages.contains(it.path())
                                || it.ids().containsValue(thing.toString())
                                || it.ids().values().stream().anyMatch(pages::contains),
                        true));
    }

    /** What is shown is looked up once something of its kind differs. */
    private Summary known(String page, Page shown) {
        Set<String> pages = new HashSet<>();
        return new Summary(
                Set.of(),
                shown.kinds,
                it -> {
                    if (pages.isEmpty()) {
                        pages.add("");
                        pages.addAll(jdbc.sql(shown.things)
                                .param("id", shown.path.thing(page).orElseThrow())
                                .query(String.class)
                                .list());
                    }
                    return it.path() != null && pages.contains(it.path());
                },
                false);
    }
}
