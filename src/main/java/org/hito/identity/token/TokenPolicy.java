package org.hito.identity.token;

import java.time.Clock;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.identity.IdentitySettings;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.identity.TokenArea;
import org.hito.identity.TokenScope;
import org.hito.identity.person.PersonRules;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.text.InvisibleCharacters;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Decides which tokens a person may create. */
@Component
public class TokenPolicy {

    private static final int MAX_TOPICS = 50;
    private static final int MAX_TOPIC = 255;

    private final People people;
    private final PersonRules rules;
    private final IdentitySettings settings;
    private final CommunityCalendar calendar;
    private final Clock clock;

    TokenPolicy(People people, PersonRules rules, IdentitySettings settings, CommunityCalendar calendar, Clock clock) {
        this.people = people;
        this.rules = rules;
        this.settings = settings;
        this.calendar = calendar;
        this.clock = clock;
    }

    /** What a page offers for a new token. */
    public record Options(List<TokenScope> scopes, List<TokenArea> areas, LocalDate usualDay, LocalDate lastDay) {}

    public Options options(PersonView owner) {
        LocalDate usual = calendar.dayOf(clock.instant().plus(settings.tokenLifetime()));
        LocalDate last = calendar.dayOf(clock.instant().plus(settings.tokenMaxLifetime()))
                .minusDays(1);
        return new Options(
                Stream.of(TokenScope.values())
                        .filter(it -> it.permission(owner).isGranted())
                        .toList(),
                Stream.of(TokenArea.values())
                        .filter(it -> it != TokenArea.WEBHOOKS || owner.has(Role.ADMINISTRATOR))
                        .toList(),
                usual.isAfter(last) ? last : usual,
                last);
    }

    /** Validates a request and fills in the defaults. The issuer has signed in by other means than a token. */
    public TokenTerms terms(PersonView issuer, TokenRequest request) {
        PersonView owner = request.serviceAccount() == null ? issuer : serviceAccount(issuer, request.serviceAccount());
        PersonRules.Check check = rules.check();
        String name = request.name();
        if (name != null) {
            check.name(name);
        }
        TokenScope scope = scope(request.scope(), check);
        Instant expiresAt = expiry(request.expiresAt(), check);
        List<String> topics = topics(request.topics(), scope, check);
        List<TokenArea> areas = areas(request.areas(), scope, check);
        check.enforce();
        scope.permission(owner).require();
        return new TokenTerms(owner.id(), name == null ? null : name.strip(), scope, expiresAt, topics, areas);
    }

    private PersonView serviceAccount(PersonView issuer, UUID id) {
        if (!issuer.has(Role.ADMINISTRATOR)) {
            throw new NotAllowed("problem.administrators-only");
        }
        PersonView account = people.find(id)
                .filter(PersonView::service)
                .orElseThrow(() -> new NotFound("problem.service-account-not-found"));
        if (!account.enabled()) {
            throw new StateConflict("problem.service-account-disabled");
        }
        return account;
    }

    private static TokenScope scope(@Nullable String sent, PersonRules.Check check) {
        try {
            return sent == null ? TokenScope.WRITE : TokenScope.valueOf(sent);
        } catch (IllegalArgumentException unknown) {
            check.refuse("scope", "option");
            return TokenScope.READ;
        }
    }

    private Instant expiry(@Nullable String sent, PersonRules.Check check) {
        Instant now = clock.instant();
        if (sent == null) {
            return now.plus(settings.tokenLifetime());
        }
        try {
            Instant chosen =
                    sent.contains(":") ? OffsetDateTime.parse(sent).toInstant() : calendar.endOf(LocalDate.parse(sent));
            if (!chosen.isAfter(now)) {
                check.refuse("expiresAt", "min");
            } else if (chosen.isAfter(now.plus(settings.tokenMaxLifetime()))) {
                check.refuse("expiresAt", "max", settings.tokenMaxLifetime().toDays());
            }
            return chosen;
        } catch (DateTimeException malformed) {
            check.refuse("expiresAt", "type");
            return now;
        }
    }

    private static @Nullable List<String> topics(
            @Nullable List<@Nullable String> sent, TokenScope scope, PersonRules.Check check) {
        if (sent == null) {
            return null;
        }
        List<String> topics = sent.stream()
                .map(it -> Objects.toString(it, "").strip())
                .distinct()
                .toList();
        if (scope != TokenScope.WORKER) {
            check.refuse("topics", "hidden");
        } else if (topics.isEmpty()
                || topics.size() > MAX_TOPICS
                || !topics.stream().allMatch(TokenPolicy::isTopic)) {
            check.refuse("topics", "pattern", MAX_TOPICS, MAX_TOPIC);
        }
        return topics;
    }

    private static @Nullable List<TokenArea> areas(
            @Nullable List<@Nullable String> sent, TokenScope scope, PersonRules.Check check) {
        if (sent == null) {
            return null;
        }
        List<TokenArea> areas = Stream.of(TokenArea.values())
                .filter(it -> sent.contains(it.name()))
                .toList();
        if (scope == TokenScope.WORKER) {
            check.refuse("areas", "hidden");
        } else if (sent.isEmpty()) {
            check.refuse("areas", "required");
        } else if (areas.size() < sent.stream().distinct().count()) {
            check.refuse("areas", "option", List.of(TokenArea.values()));
        }
        return areas;
    }

    private static boolean isTopic(String text) {
        return !InvisibleCharacters.isBlank(text)
                && text.length() <= MAX_TOPIC
                && !InvisibleCharacters.hasForbiddenInLine(text);
    }
}
