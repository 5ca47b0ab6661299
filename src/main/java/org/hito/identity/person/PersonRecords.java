package org.hito.identity.person;

import static org.hito.audit.Comparison.NOTHING;
import static org.hito.audit.Comparison.UNTOLD;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditStream;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.Comparison.Row;
import org.hito.audit.ErasureTerms;
import org.hito.audit.record.AuditBackfill;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.Baseline;
import org.hito.audit.record.DisplayedRecords;
import org.hito.audit.record.PagePath;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.AsOfTime;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Declares the record types (entity metadata) for user accounts and sign-ins, including the tamper checks that compare
 * names, mail addresses, roles and access with the audit log.
 */
@Component
public class PersonRecords implements RecordDeclaration, AuditBackfill {

    public static final String EMAIL = "email";

    private static final String PERSON = "person";
    private static final String NAME = "name";
    private static final String USERNAME = "username";
    static final String ACCOUNT = "account";
    private static final String ROLE = "role";
    private static final String ALL = "/people";
    private static final Set<String> GIVEN =
            Set.of(IdentityAuditEvents.ROLE_GIVEN, IdentityAuditEvents.ROLE_GIVEN_BY_RULE);
    private static final Set<String> MOVED = Set.of(
            IdentityAuditEvents.ROLE_GIVEN,
            IdentityAuditEvents.ROLE_GIVEN_BY_RULE,
            IdentityAuditEvents.ROLE_TAKEN,
            IdentityAuditEvents.ROLE_TAKEN_BY_RULE);

    /** The events that set a person's name. Others only repeat the name stored at the time. */
    private static final Set<String> NAMED = Set.of(
            IdentityAuditEvents.SERVICE_ACCOUNT_CREATED,
            IdentityAuditEvents.PERSON_ADDED,
            IdentityAuditEvents.FIRST_ADMINISTRATOR_MADE,
            IdentityAuditEvents.PERSON_CAME,
            IdentityAuditEvents.NEWCOMER_LET_IN,
            IdentityAuditEvents.FIRM_ACCOUNT_CHANGED,
            IdentityAuditEvents.PERSON_CHANGED,
            IdentityAuditEvents.DATA_ERASED);

    private static final Set<String> OPENED = Set.of(
            IdentityAuditEvents.SERVICE_ACCOUNT_CREATED,
            IdentityAuditEvents.PERSON_ADDED,
            IdentityAuditEvents.FIRST_ADMINISTRATOR_MADE,
            IdentityAuditEvents.PERSON_CAME,
            IdentityAuditEvents.NEWCOMER_LET_IN,
            IdentityAuditEvents.FIRM_ACCOUNT_OPENED,
            IdentityAuditEvents.DATA_ERASED);

    private static final String IN_ACCOUNT = "SELECT id AS person, enabled::text AS enabled FROM person";

    /** The access as pages show it, including for earlier dates. Selects only rows that differ from the account. */
    private static final String ON_A_DAY = """
            SELECT p.id AS person, a.enabled::text AS enabled FROM person p LEFT JOIN person_access a ON a.person = p.id
            WHERE a.enabled IS DISTINCT FROM p.enabled
            """;

    private static final PagePath ONE = new PagePath("/people/{id}");

    private final AuditedRows rows;
    private final RequestPersonCache request;
    private final JdbcClient jdbc;
    private final People people;

    PersonRecords(AuditedRows rows, RequestPersonCache request, JdbcClient jdbc, People people) {
        this.rows = rows;
        this.request = request;
        this.jdbc = jdbc;
        this.people = people;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(
                RecordType.of("person", "person")
                        .notCompared(
                                "names and mail addresses of firm users, and passwords",
                                "Firm users must be erasable without changing the log. Passwords are never logged.")
                        .searchable(Searchable.of("person", "person it", "it.display_name", "/people/{it.id}")
                                .matching("it.display_name || ' ' || it.username")
                                .withoutInitiative()
                                .noting("username")
                                .visibleIf(
                                        scope -> String.valueOf(people.current().has(Role.ADMINISTRATOR))))
                        .parts("person_role", "person_access")
                        .events(
                                IdentityAuditEvents.SERVICE_ACCOUNT_CREATED,
                                IdentityAuditEvents.ADDRESS_RECORDED,
                                IdentityAuditEvents.FIRM_ACCOUNT_CHANGED,
                                IdentityAuditEvents.FIRM_ACCOUNT_OPENED,
                                IdentityAuditEvents.FIRST_ADMINISTRATOR_MADE,
                                IdentityAuditEvents.PERSON_ADDED,
                                IdentityAuditEvents.PERSON_CHANGED,
                                IdentityAuditEvents.PERSON_DISABLED,
                                IdentityAuditEvents.PERSON_ENABLED,
                                IdentityAuditEvents.ROLE_GIVEN_BY_RULE,
                                IdentityAuditEvents.ROLE_GIVEN,
                                IdentityAuditEvents.ROLE_HAD,
                                IdentityAuditEvents.ROLE_TAKEN_BY_RULE,
                                IdentityAuditEvents.ROLE_TAKEN)
                        .referencesOrganisation("organisation")
                        .page("/people/{id}")
                        .page(ALL)
                        .auditSearchKind("person")
                        .linkedBy("person", 200, it -> people.require(Role.AUDITOR))
                        .shownOn(this::summary)
                        .with(new Baseline("person-address", this::storedAddresses))
                        .comparedBy(this::comparisons),
                RecordType.withoutTable("sign-in")
                        .events(
                                IdentityAuditEvents.ADMINISTRATOR_RESET,
                                IdentityAuditEvents.CALENDAR_ADDRESS_MADE,
                                IdentityAuditEvents.CALENDAR_ADDRESS_WITHDRAWN,
                                IdentityAuditEvents.PASSWORD_CHANGED,
                                IdentityAuditEvents.PASSWORD_LINK_ASKED,
                                IdentityAuditEvents.PASSWORD_LINK_MADE,
                                IdentityAuditEvents.PASSWORD_REMOVED,
                                IdentityAuditEvents.PASSWORD_SET,
                                IdentityAuditEvents.SESSIONS_ENDED,
                                IdentityAuditEvents.SIGN_IN_FAILED,
                                IdentityAuditEvents.SIGN_IN_LINK_SENT,
                                IdentityAuditEvents.SIGN_IN_LINK_USED,
                                IdentityAuditEvents.SIGN_IN_THROTTLED,
                                IdentityAuditEvents.SIGNED_IN_BY,
                                IdentityAuditEvents.SIGNED_IN,
                                IdentityAuditEvents.SIGNED_OUT));
    }

    private List<Comparison> comparisons() {
        Comparison roles = roles(false);
        // roles granted before grants were logged cannot be checked until their entries are written
        Comparison early = roles(true).since(ROLE);
        // pages show today's names even for an as-of date
        return AsOfTime.read() == null
                ? List.of(roles, early, listed(), names(), accounts(), addresses(), open(IN_ACCOUNT), open(ON_A_DAY))
                : List.of(roles, early);
    }

    private Comparison roles(boolean early) {
        return new Comparison(
                ROLE,
                MOVED,
                List.of(PERSON, ROLE),
                List.of(ROLE),
                Match.COPY,
                () -> held(early),
                (event, role) -> GIVEN.contains(event) ? role : null);
    }

    /** Checks the list of unlogged early roles, because an added row could hide a role that nobody granted. */
    private Comparison listed() {
        return new Comparison(
                ROLE,
                Set.of(IdentityAuditEvents.ROLE_HAD),
                List.of(PERSON, ROLE),
                List.of(ROLE),
                Match.COPY,
                () -> rows(jdbc.sql("SELECT person AS id, role, role AS held FROM person_role_untold")));
    }

    /** Firm users appear in the audit log by username. */
    private Comparison names() {
        return new Comparison(
                        PERSON,
                        NAMED,
                        List.of(PERSON),
                        List.of(NAME),
                        Match.COPY,
                        rows.of("/people/{id}", PERSON, """
                                SELECT id AS person, CASE WHEN organisation IS NULL THEN display_name ELSE username END AS name FROM person
                                WHERE organisation IS NULL OR username <> 'erased-' || left(id::text, 8)
                                """, PersonRecords::withoutMark),
                        new Names())
                .since(NAME);
    }

    private static void withoutMark(Map<String, @Nullable Object> person) {
        if (ErasureTerms.areMarkedIn(person.get(NAME))) {
            person.put(NAME, null);
        }
    }

    private Comparison accounts() {
        return new Comparison(
                        ACCOUNT,
                        OPENED,
                        List.of(PERSON),
                        List.of(USERNAME, "serviceAccount"),
                        Match.LAST,
                        rows.of("/people/{id}", PERSON, """
                                SELECT id AS person, nullif(username, 'erased-' || left(id::text, 8)) AS username,
                                  nullif(service, false) AS "serviceAccount"
                                FROM person
                                """),
                        (event, username) -> event.equals(IdentityAuditEvents.DATA_ERASED)
                                ? NOTHING
                                : ErasureTerms.areMarkedIn(username) ? UNTOLD : username)
                .since(USERNAME);
    }

    /** Password links go to this address. A firm user's is not logged, so it is unknown after a change of the firm. */
    private Comparison addresses() {
        Set<String> events = new HashSet<>(OPENED);
        events.addAll(Set.of(
                IdentityAuditEvents.ADDRESS_RECORDED,
                IdentityAuditEvents.PERSON_CHANGED,
                IdentityAuditEvents.FIRM_ACCOUNT_CHANGED));
        return new Comparison(
                        ACCOUNT,
                        events,
                        List.of(PERSON),
                        List.of(EMAIL),
                        Match.COPY,
                        rows.of(
                                "/people/{id}",
                                PERSON,
                                "SELECT id AS person, email FROM person WHERE organisation IS NULL"),
                        (event, email) -> event.equals(IdentityAuditEvents.DATA_ERASED)
                                        || event.equals(IdentityAuditEvents.FIRM_ACCOUNT_CHANGED)
                                ? UNTOLD
                                : Reading.unlessErased(event, email))
                .since(EMAIL);
    }

    /** Earlier releases logged an address only when it changed. */
    private List<AuditEntry> storedAddresses() {
        return jdbc.sql("""
                        SELECT id, display_name, email FROM person
                        WHERE organisation IS NULL AND NOT service AND username <> 'erased-' || left(id::text, 8)
                        ORDER BY username
                        """)
                .query((row, n) -> AuditEntry.of(AuditStream.SYSTEM, IdentityAuditEvents.ADDRESS_RECORDED)
                        .with(PERSON, row.getString("id"))
                        .with(NAME, row.getString("display_name"))
                        .with(EMAIL, row.getString(EMAIL)))
                .list();
    }

    /** @param where the query that reports whether each person can sign in */
    private Comparison open(String where) {
        Set<String> events = new HashSet<>(OPENED);
        events.remove(IdentityAuditEvents.DATA_ERASED);
        events.addAll(Set.of(IdentityAuditEvents.PERSON_ENABLED, IdentityAuditEvents.PERSON_DISABLED));
        return new Comparison(
                        ACCOUNT,
                        events,
                        List.of(PERSON),
                        List.of("enabled"),
                        Match.COPY,
                        rows.of("/people/{id}", PERSON, where),
                        (event, value) -> String.valueOf(!event.equals(IdentityAuditEvents.PERSON_DISABLED)))
                .since("enabled");
    }

    /** An entry whose name was partly erased can no longer be compared with the table. */
    private static final class Names implements Reading {

        @Override
        public @Nullable Object of(String event, @Nullable Object name) {
            return event.equals(IdentityAuditEvents.DATA_ERASED)
                    ? null
                    : ErasureTerms.areMarkedIn(name) ? UNTOLD : name;
        }

        /** A person who took part in decisions keeps their name, whatever else was erased. */
        @Override
        public String called(String field, String event, Map<String, @Nullable Object> data) {
            if (event.equals(IdentityAuditEvents.DATA_ERASED)) {
                return "0".equals(String.valueOf(data.get("acts"))) ? "acts" : field;
            }
            return event.equals(IdentityAuditEvents.PERSON_CHANGED) ? "displayName" : field;
        }
    }

    private Optional<DisplayedRecords> summary(String page) {
        if (page.equals(ALL) || page.startsWith("/service-accounts/")) {
            return Optional.of(new DisplayedRecords(AuditStream.SYSTEM, Set.of(ROLE, PERSON, ACCOUNT)));
        }
        return ONE.thing(page)
                .map(person -> new DisplayedRecords(
                        AuditStream.SYSTEM,
                        Set.of(ROLE),
                        it -> person.toString().equals(it.ids().get(PERSON))))
                .or(() -> named(page));
    }

    /** Warns on any page that names a person whose name differs from the audit log. */
    private Optional<DisplayedRecords> named(String page) {
        Set<String> named = AsOfTime.read() == null ? request.namedOn(page) : Set.of();
        return named.isEmpty()
                ? Optional.empty()
                : Optional.of(new DisplayedRecords(
                                AuditStream.SYSTEM,
                                Set.of(PERSON),
                                it -> named.contains(it.ids().getOrDefault(PERSON, "")))
                        .limitedTo(it -> true, named));
    }

    /** Builds the entries for roles that were granted before grants were logged. */
    @Override
    public List<AuditEntry> entries() {
        return jdbc.sql("""
                        SELECT p.id, CASE WHEN p.organisation IS NULL THEN p.display_name ELSE p.username END AS name, u.role
                        FROM person_role_untold u JOIN person p ON p.id = u.person ORDER BY p.username, u.role
                        """)
                .query((row, n) -> AuditEntry.of(AuditStream.SYSTEM, IdentityAuditEvents.ROLE_HAD)
                        .with(PERSON, row.getString("id"))
                        .with(NAME, row.getString(NAME))
                        .with(ROLE, row.getString(ROLE)))
                .list();
    }

    /**
     * Returns a row for each person and role, held or not. An erased person may have lost all roles before changes were
     * logged.
     *
     * @param early true for the roles listed as granted before grants were logged, false for the others
     */
    private List<Row> held(boolean early) {
        return rows(jdbc.sql("""
                        SELECT p.id, k.role, r.role AS held FROM person p
                          CROSS JOIN (SELECT unnest(?::text[]) UNION SELECT role::text FROM person_role) k (role)
                          LEFT JOIN person_role r ON r.person = p.id AND r.role = k.role
                        WHERE ? = EXISTS (SELECT 1 FROM person_role_untold u WHERE u.person = p.id AND u.role = k.role)
                          AND (r.role IS NOT NULL OR p.id::text NOT IN (
                            SELECT audit_readable(v.data) ->> 'person' FROM audit_entry e JOIN audit_value v USING (stream, seq)
                            WHERE e.event = 'keeping.data-erased' AND audit_readable(v.data) ->> 'person' IS NOT NULL))
                        """)
                .param(Arrays.stream(Role.values()).map(Role::name).toArray(String[]::new))
                .param(early));
    }

    private static List<Row> rows(JdbcClient.StatementSpec statement) {
        return statement
                .query((row, n) -> {
                    Map<String, @Nullable Object> held = new HashMap<>();
                    held.put(ROLE, row.getString("held"));
                    return new Row(
                            AuditStream.SYSTEM,
                            Map.of(PERSON, row.getString("id"), ROLE, row.getString(ROLE)),
                            held,
                            ALL);
                })
                .list();
    }
}
