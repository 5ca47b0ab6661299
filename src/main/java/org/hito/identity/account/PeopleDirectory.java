package org.hito.identity.account;

import io.swagger.v3.oas.annotations.media.Schema;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hito.audit.AuditStream;
import org.hito.identity.FirmNames;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.identity.SeatsOfPerson;
import org.hito.identity.person.PeopleQueries;
import org.hito.identity.token.Tokens;
import org.hito.platform.AsOfTime;
import org.hito.platform.list.ListSource;
import org.hito.platform.list.SortKey;
import org.hito.platform.list.SqlSource;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.PageOf;
import org.hito.platform.sql.Rows;
import org.hito.platform.text.SearchPatterns;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Lists users for administrators and auditors. With an as-of date it shows today's names and the access rights of that date. */
@Component
public class PeopleDirectory {

    private static final String COLUMNS = """
            SELECT p.id, p.username, p.display_name, p.email, a.enabled, p.demo, p.service, p.created_at, a.organisation,
              a.has_password, a.elsewhere AS has_account_elsewhere,
              ARRAY(SELECT r.role FROM person_role r WHERE r.person = p.id ORDER BY r.role) AS roles
            FROM person p JOIN person_access a ON a.person = p.id
            """;

    private static final String CALLED = """
            SELECT p.id, n.names LIKE ALL (:names) AS exactly
            FROM person p CROSS JOIN LATERAL (SELECT ' ' || regexp_replace(%s, '[^[:alnum:]]+', ' ', 'g') || ' ' AS names) n
            WHERE n.names LIKE ALL (:parts)
            """.formatted(SearchPatterns.plainSql(
            "CASE WHEN p.service THEN p.username || ' ' ELSE '' END || p.display_name"));

    private static final String SEARCHED =
            SearchPatterns.plainSql("concat_ws(' ', p.display_name, p.username, p.email)");

    private static final Pattern NO_WORD = Pattern.compile("[^\\p{L}\\p{N}]+");

    private final JdbcClient jdbc;
    private final OpenSessions sessions;
    private final Tokens tokens;
    private final ObjectProvider<SeatsOfPerson> seats;
    private final ObjectProvider<FirmNames> firms;
    private final AsOfReader asOfReader;
    private final People users;

    PeopleDirectory(
            JdbcClient jdbc,
            OpenSessions sessions,
            Tokens tokens,
            ObjectProvider<SeatsOfPerson> seats,
            ObjectProvider<FirmNames> firms,
            AsOfReader asOfReader,
            People users) {
        this.jdbc = jdbc;
        this.sessions = sessions;
        this.tokens = tokens;
        this.seats = seats;
        this.firms = firms;
        this.asOfReader = asOfReader;
        this.users = users;
    }

    @Schema(name = "ListedPerson")
    public record Listed(
            UUID id,
            String username,
            String displayName,
            @Nullable String email,
            Set<Role> roles,
            boolean enabled,
            boolean demo,
            boolean hasPassword,
            boolean hasAccountElsewhere,
            Instant createdAt,
            FirmNames.@Nullable Firm firm,
            boolean serviceAccount) {

        /** Returns the account's access state, which is the prefix of its message keys. */
        public String access() {
            if (!enabled) {
                return "closed";
            }
            return hasPassword ? "open" : hasAccountElsewhere ? "elsewhere" : "waiting";
        }

        /** Whether the account was erased, so that it can no longer be changed. */
        public boolean erased() {
            return new PersonView(
                            id, username, displayName, roles, enabled, firm == null ? null : firm.id(), serviceAccount)
                    .erased();
        }

        private Listed named(Map<UUID, String> names) {
            return firm == null
                    ? this
                    : new Listed(
                            id,
                            username,
                            displayName,
                            email,
                            roles,
                            enabled,
                            demo,
                            hasPassword,
                            hasAccountElsewhere,
                            createdAt,
                            new FirmNames.Firm(firm.id(), names.getOrDefault(firm.id(), "")),
                            serviceAccount);
        }
    }

    /** @param lastSignIn null if the account has never signed in; the use of a token does not count */
    public record ActiveAccount(UUID id, @Nullable Instant lastSignIn) {}

    /** The enabled people and service accounts, by name and without the accounts of firms. */
    public List<ActiveAccount> activeAccounts() {
        requireReader();
        return jdbc.sql("""
                        SELECT p.id, (SELECT max(e.at) FROM audit_entry e WHERE e.stream = ? AND e.actor = p.id
                          AND e.event IN ('identity.signed-in', 'identity.signed-in-by')) AS last_sign_in
                        FROM person p JOIN person_access a ON a.person = p.id
                        WHERE a.enabled AND a.organisation IS NULL ORDER BY lower(p.display_name), p.id
                        """)
                .param(AuditStream.SYSTEM.name())
                .query(Rows.of(ActiveAccount.class))
                .list();
    }

    public record WithSeats(Listed person, List<SeatsOfPerson.HeldSeat> seats) {}

    /** Sessions and tokens are unknown for an as-of date. Past sign-ins are in the audit log. */
    public record Detail(
            Listed person, List<SeatsOfPerson.HeldSeat> seats, int sessions, List<Tokens.TokenSummary> tokens) {}

    /** @param text part of a name, username or e-mail, or null */
    public PageOf<Listed> page(@Nullable String text, @Nullable Role role, @Nullable String after, int limit) {
        return source(text, role).page(after, limit).with(this::named);
    }

    /** The same people for the list page. */
    public ListSource<WithSeats> withSeats(@Nullable String text, @Nullable Role role) {
        return source(text, role).with(rows -> {
            Map<UUID, List<SeatsOfPerson.HeldSeat>> held = new HashMap<>();
            List<UUID> ids = rows.stream().map(Listed::id).toList();
            seats.forEach(it -> held.putAll(it.seatsAsOf(ids)));
            return named(rows).stream()
                    .map(it -> new WithSeats(it, held.getOrDefault(it.id(), List.of())))
                    .toList();
        });
    }

    private SqlSource<Listed> source(@Nullable String text, @Nullable Role role) {
        requireReader();
        String select = COLUMNS + " WHERE NOT p.service AND " + SEARCHED + " LIKE ALL (:words)"
                + (role == null ? "" : " AND p.id IN (SELECT person FROM person_role WHERE role = :role)");
        return SqlSource.of(jdbc, select, PeopleDirectory::listed)
                .param("words", SearchPatterns.all(text == null ? "" : text))
                .param("role", role == null ? null : role.name())
                .ascending(SortKey.text("display_name"));
    }

    /** The people and service accounts whose name, user name or email address contains the text. */
    public List<UUID> matching(String text, int limit) {
        requireReader();
        return jdbc.sql("SELECT p.id FROM person p WHERE " + SEARCHED
                        + " LIKE ALL (:words) ORDER BY lower(p.display_name), p.id LIMIT :limit")
                .param("words", SearchPatterns.all(text))
                .param("limit", limit)
                .query((row, n) -> row.getObject("id", UUID.class))
                .list();
    }

    /**
     * Finds the ids of the people that a typed name refers to, ignoring accents, case and word order. Falls back to partial
     * matches if no whole words match. It reveals nothing else about them, so it needs no permission.
     */
    public Set<UUID> findByTypedName(String typed) {
        String[] terms = Arrays.stream(NO_WORD.split(SearchPatterns.plain(typed)))
                .filter(it -> !it.isEmpty())
                .toArray(String[]::new);
        if (terms.length == 0) {
            return Set.of();
        }
        Map<UUID, Boolean> found = new HashMap<>();
        jdbc.sql(CALLED)
                .param("parts", Arrays.stream(terms).map(it -> "%" + it + "%").toArray(String[]::new))
                .param("names", Arrays.stream(terms).map(it -> "% " + it + " %").toArray(String[]::new))
                .query(row -> {
                    found.put(row.getObject("id", UUID.class), row.getBoolean("exactly"));
                });
        return found.containsValue(true)
                ? found.keySet().stream().filter(found::get).collect(Collectors.toSet())
                : found.keySet();
    }

    private List<Listed> named(List<Listed> all) {
        List<UUID> ids = all.stream()
                .map(Listed::firm)
                .filter(Objects::nonNull)
                .map(FirmNames.Firm::id)
                .distinct()
                .toList();
        Map<UUID, String> names = new HashMap<>();
        if (!ids.isEmpty()) {
            firms.forEach(it -> names.putAll(it.names(ids)));
        }
        return all.stream().map(it -> it.named(names)).toList();
    }

    /** The valid tokens of all people and service accounts, the next to expire first. */
    public PageOf<Tokens.TokenSummary> tokens(@Nullable String after, int limit) {
        requireReader();
        return tokens.page(after, limit);
    }

    public Detail detail(UUID id) {
        requireReader();
        return asOfReader.readExisting("person_access", "person", id, () -> loadDetail(id));
    }

    private Detail loadDetail(UUID id) {
        Optional<Listed> person = jdbc.sql(COLUMNS + "WHERE p.id = :id")
                .param("id", id)
                .query(PeopleDirectory::listed)
                .optional();
        return person.map(it -> named(List.of(it)).get(0))
                .map(it -> AsOfTime.read() == null
                        ? new Detail(it, seatsOf(id), sessions.count(it.username), tokens.of(id))
                        : new Detail(it, seatsOf(id), 0, List.of()))
                .orElseThrow(() -> new NotFound("problem.person-not-found"));
    }

    private List<SeatsOfPerson.HeldSeat> seatsOf(UUID person) {
        return seats.stream().flatMap(it -> it.seatsAsOf(person).stream()).toList();
    }

    /** Only administrators and auditors read about other accounts. */
    void requireReader() {
        users.oversight().require();
    }

    private static Listed listed(ResultSet row, int n) throws SQLException {
        UUID firm = row.getObject("organisation", UUID.class);
        return new Listed(
                row.getObject("id", UUID.class),
                row.getString("username"),
                row.getString("display_name"),
                row.getString("email"),
                PeopleQueries.view(row, n).roles(),
                row.getBoolean("enabled"),
                row.getBoolean("demo"),
                row.getBoolean("has_password"),
                row.getBoolean("has_account_elsewhere"),
                row.getObject("created_at", OffsetDateTime.class).toInstant(),
                firm == null ? null : new FirmNames.Firm(firm, ""),
                row.getBoolean("service"));
    }
}
