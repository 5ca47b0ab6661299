package org.hito.identity.token;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.IdentitySettings;
import org.hito.identity.SecretToken;
import org.hito.identity.TokenArea;
import org.hito.identity.TokenHolder;
import org.hito.identity.TokenScope;
import org.hito.identity.person.PeopleQueries;
import org.hito.identity.person.RequestPersonCache;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.Secret;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Creates, finds and revokes API tokens. A token is shown only once, when it is created. */
@Component
public class Tokens {

    /**
     * A token needs a warning a week before it expires, or halfway through a shorter life. Throw-away tokens get none: those that
     * last a day at most, and unnamed ones that no program keeps using.
     */
    private static final String EXPIRING = """
            NOT warned AND expires_at > :now AND expires_at > created_at + interval '1 day'
              AND expires_at - least(interval '7 days', (expires_at - created_at) / 2) <= :now
              AND (name IS NOT NULL OR last_used_at > greatest(created_at + interval '1 day', expires_at - interval '14 days'))
            """;

    /** The last use is stored at most once in this interval, so that read requests rarely write. */
    private static final Duration NOTED_EVERY = Duration.ofHours(1);

    private static final String VALID = """
            SELECT t.id, t.name, t.scope, t.topics, t.areas, t.created_at, t.expires_at, t.last_used_at,
              p.id AS owner_id, p.display_name AS owner_name, p.service AS owner_service_account
            FROM access_token t JOIN person p ON p.id = t.person WHERE t.expires_at > :now
            """;

    private final JdbcClient jdbc;
    private final PeopleQueries people;
    private final RequestPersonCache request;
    private final IdentitySettings settings;
    private final Clock clock;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final ApplicationEventPublisher events;

    Tokens(
            JdbcClient jdbc,
            PeopleQueries people,
            RequestPersonCache request,
            IdentitySettings settings,
            Clock clock,
            AuditLog auditLog,
            CurrentUser currentUser,
            ApplicationEventPublisher events) {
        this.jdbc = jdbc;
        this.people = people;
        this.request = request;
        this.settings = settings;
        this.clock = clock;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.events = events;
    }

    public record CreatedToken(UUID id, @Secret String token, Instant expiresAt) {}

    /** @param topics null for every topic, and for scopes other than WORKER */
    @Schema(name = "Listed")
    public record TokenSummary(
            UUID id,
            @Nullable String name,
            TokenScope scope,
            @Nullable List<String> topics,
            @Nullable List<TokenArea> areas,
            Instant createdAt,
            Instant expiresAt,
            @Nullable Instant lastUsedAt,
            TokenOwner owner) {

        /** The name, or the start of the id if the token has none. */
        public String label() {
            return name == null ? id.toString().substring(0, 8) : name;
        }
    }

    public record TokenOwner(UUID id, String name, boolean serviceAccount) {

        /** The page on which administrators manage the owner. */
        public String page() {
            return (serviceAccount ? "/service-accounts/" : "/people/") + id;
        }
    }

    /** Published when a token is revoked after {@link #claimExpiring} returned it. */
    public record ExpiringTokenRevoked(UUID id) {}

    /** Creates an unnamed WRITE token with the default lifetime. */
    @Transactional
    public CreatedToken create(UUID person) {
        Instant expiresAt = clock.instant().plus(settings.tokenLifetime());
        return create(person, new TokenTerms(person, null, TokenScope.WRITE, expiresAt, null));
    }

    /** @param issuer the owner, or an administrator if the owner is a service account */
    @Transactional
    public CreatedToken create(UUID issuer, TokenTerms terms) {
        // The audit entry must have the precision of the column.
        CreatedToken createdToken = new CreatedToken(
                UUID.randomUUID(), SecretToken.random(), terms.expiresAt().truncatedTo(ChronoUnit.MICROS));
        List<String> topics = terms.topics();
        List<String> areas = terms.areas() == null
                ? null
                : terms.areas().stream().map(TokenArea::name).toList();
        jdbc.sql("""
                        INSERT INTO access_token (id, person, hash, created_at, expires_at, name, scope, topics, areas)
                        VALUES (:id, :person, :hash, :now, :expires, :name, :scope, :topics::text[], :areas::text[])
                        """)
                .param("id", createdToken.id)
                .param("person", terms.owner())
                .param("hash", SecretToken.hash(createdToken.token))
                .param("now", PeopleQueries.utc(clock.instant()))
                .param("expires", PeopleQueries.utc(createdToken.expiresAt))
                .param("name", terms.name())
                .param("scope", terms.scope().name())
                .param("topics", topics == null ? null : topics.toArray(String[]::new))
                .param("areas", areas == null ? null : areas.toArray(String[]::new))
                .update();
        AuditEntry entry = entry(
                        issuer.equals(terms.owner())
                                ? IdentityAuditEvents.TOKEN_MADE
                                : IdentityAuditEvents.SERVICE_TOKEN_MADE,
                        createdToken.id)
                .with("owner", terms.owner().toString())
                .with("tokenName", terms.name())
                .with("tokenScope", terms.scope().name())
                .with("tokenExpiry", createdToken.expiresAt.toString())
                .with("tokenTopics", topics)
                .with("tokenAreas", areas);
        return currentUser.as(ActingUser.person(issuer), () -> {
            auditLog.record(entry);
            return createdToken;
        });
    }

    /** Finds the token's owner and caches them for the request. Empty if the token is not valid. */
    public Optional<TokenHolder> holder(String token) {
        Optional<TokenHolder> holder = people.byToken(SecretToken.hash(token), clock.instant());
        holder.ifPresent(it -> {
            request.remember(it.person());
            noteUse(it);
        });
        return holder;
    }

    /** The valid tokens of one owner, the newest first. */
    public List<TokenSummary> of(UUID person) {
        return valid("AND t.person = :person ORDER BY t.created_at DESC, t.id", Map.of("person", person));
    }

    /** Empty unless the token belongs to this person. */
    Optional<String> label(UUID person, UUID id) {
        return of(person).stream().filter(it -> it.id().equals(id)).findFirst().map(TokenSummary::label);
    }

    /** Empty if the token has expired or was revoked. */
    public Optional<TokenSummary> find(UUID id) {
        return valid("AND t.id = :id", Map.of("id", id)).stream().findFirst();
    }

    /** The valid tokens of all owners, the next to expire first. */
    public PageOf<TokenSummary> page(@Nullable String after, int limit) {
        Cursor cursor = Cursor.parse(after, 2);
        List<TokenSummary> rows = valid(
                "AND (t.expires_at, t.id) > (:expiry, :id) ORDER BY t.expires_at, t.id LIMIT :limit",
                Map.of(
                        "expiry",
                        PeopleQueries.utc(cursor == null ? clock.instant() : cursor.instant(0)),
                        "id",
                        cursor == null ? new UUID(0, 0) : cursor.id(1),
                        "limit",
                        limit + 1));
        return PageOf.cut(rows, limit, it -> Cursor.of(it.expiresAt, it.id));
    }

    /** The people and service accounts that have a token to be warned about. */
    public List<UUID> ownersOfExpiring() {
        return jdbc.sql("SELECT DISTINCT person FROM access_token WHERE " + EXPIRING)
                .param("now", PeopleQueries.utc(clock.instant()))
                .query((row, n) -> row.getObject(1, UUID.class))
                .list();
    }

    /** Returns each of the owner's expiring tokens once, also with several instances. */
    @Transactional(propagation = Propagation.MANDATORY)
    public List<TokenSummary> claimExpiring(UUID owner) {
        List<UUID> ids = jdbc.sql(
                        "UPDATE access_token SET warned = true WHERE person = :owner AND " + EXPIRING + " RETURNING id")
                .param("owner", owner)
                .param("now", PeopleQueries.utc(clock.instant()))
                .query((row, n) -> row.getObject("id", UUID.class))
                .list();
        return ids.isEmpty() ? List.of() : valid("AND t.id = ANY (:ids)", Map.of("ids", ids.toArray(UUID[]::new)));
    }

    private List<TokenSummary> valid(String rest, Map<String, ?> parameters) {
        return jdbc.sql(VALID + rest)
                .param("now", PeopleQueries.utc(clock.instant()))
                .params(parameters)
                .query(Rows.of(TokenSummary.class))
                .list();
    }

    void revoke(UUID person, UUID token) {
        if (delete("id = ? AND person = ?", token, person) == 0) {
            throw new NotFound("problem.token-not-found");
        }
        auditLog.record(entry(IdentityAuditEvents.TOKEN_REVOKED, token));
    }

    /** Revokes all of a person's tokens, after a password change or when the account is disabled. */
    public void revokeAll(UUID person) {
        delete("person = ?", person);
    }

    private int delete(String condition, Object... parameters) {
        record Deleted(UUID id, boolean warned) {}
        List<Deleted> deleted = jdbc.sql("DELETE FROM access_token WHERE " + condition + " RETURNING id, warned")
                .params(parameters)
                .query(Rows.of(Deleted.class))
                .list();
        deleted.stream().filter(Deleted::warned).forEach(it -> events.publishEvent(new ExpiringTokenRevoked(it.id)));
        return deleted.size();
    }

    private void noteUse(TokenHolder holder) {
        Instant now = clock.instant();
        Instant last = holder.lastUsed();
        if (last == null || last.isBefore(now.minus(NOTED_EVERY))) {
            jdbc.sql("UPDATE access_token SET last_used_at = :now WHERE id = :id")
                    .param("now", PeopleQueries.utc(now))
                    .param("id", holder.grant().id())
                    .update();
        }
    }

    private static AuditEntry entry(String event, UUID token) {
        return AuditEntry.of(AuditStream.SYSTEM, event).with("token", token.toString());
    }
}
