package org.hito.identity.erasure;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Clock;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.EraseValues;
import org.hito.audit.ErasureTerms;
import org.hito.audit.record.RecordTypes;
import org.hito.audit.record.RetentionClass;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.erasure.ErasablePeople.PersonIdentifiers;
import org.hito.identity.erasure.ErasableTermSelector.Verdict;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.database.LongStatements;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Erases a person's data from the tables, their earlier row versions, drafts and mails, and value by value from the
 * audit log. Frozen or published documents stay, and so do data that the law requires to be retained. The caller checks
 * the permission.
 */
@Component
public class Erasure {

    /** Where personal data were found. The label is {@code keeping.place.<NAME>}. */
    public enum Place {
        HISTORIES,
        RECORDS,
        EARLIER,
        DRAFTS,
        MAILS,
        DECISIONS,
        MONEY,
        SEALED;

        boolean stays() {
            return ordinal() >= DECISIONS.ordinal();
        }

        /** Whether the data are retained for a statutory number of years, rather than for as long as they exist. */
        boolean retainedByLaw() {
            return this == DECISIONS || this == MONEY;
        }

        static Place of(RetentionClass retained) {
            return retained == RetentionClass.MONEY ? MONEY : DECISIONS;
        }

        /** The place of a table without statutory retention. */
        static Place of(String table, boolean past, boolean sealed) {
            if (sealed) {
                return SEALED;
            }
            if (past) {
                return EARLIER;
            }
            return table.startsWith("notification_") ? MAILS : table.endsWith("_draft") ? DRAFTS : RECORDS;
        }
    }

    /** @param count the number of rows or audit entries */
    @Schema(name = "Found")
    public record Occurrences(Place place, long count) {}

    /** Why a search term is not erased from free text. The label is {@code keeping.erasure.shared.<NAME>}. */
    public enum AmbiguityReason {
        /** Another person, contact or organisation has the same words in their name. */
        OTHERS,
        /** Given names alone. */
        GIVEN,
        /** A single word. */
        PLAIN
    }

    @Schema(name = "Shared")
    public record AmbiguousTerm(String word, AmbiguityReason why) {}

    /**
     * A preview of an erasure.
     *
     * @param words the search terms; they are erased wherever they need not be retained
     * @param shared how many terms could mean another person, and so stay in texts
     * @param sharedWords those terms, with the reasons
     * @param acts the number of decisions and payments whose records keep the name
     * @param holds the retention holds that block the whole erasure
     */
    @Schema(name = "Outlook")
    public record ErasurePreview(
            List<String> words,
            int shared,
            List<AmbiguousTerm> sharedWords,
            long acts,
            List<Occurrences> going,
            List<Occurrences> staying,
            List<RetentionHold> holds) {

        /** The terms that stay, grouped by reason. */
        public Map<AmbiguityReason, List<String>> sharedByReason() {
            return sharedWords.stream()
                    .collect(Collectors.groupingBy(
                            AmbiguousTerm::why,
                            () -> new EnumMap<>(AmbiguityReason.class),
                            Collectors.mapping(AmbiguousTerm::word, Collectors.toList())));
        }

        /** A copy for users who may not see who the person is. */
        public ErasurePreview withoutSearchTerms() {
            return new ErasurePreview(List.of(), shared, List.of(), acts, going, staying, holds);
        }
    }

    private final ObjectProvider<ErasablePeople> people;
    private final ErasableTermSelector termSelector;
    private final PersonalDataFinder personalDataFinder;
    private final EraseValues values;
    private final RetentionHolds holds;
    private final ErasureLog log;
    private final JdbcClient jdbc;
    private final AuditLog auditLog;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final ApplicationEventPublisher events;
    private final RecordTypes types;
    private final JdbcTemplate connection;
    private final InitiativeLocks locks;

    Erasure(
            ObjectProvider<ErasablePeople> people,
            ErasableTermSelector termSelector,
            PersonalDataFinder personalDataFinder,
            EraseValues values,
            RetentionHolds holds,
            ErasureLog log,
            JdbcClient jdbc,
            AuditLog auditLog,
            CommunityCalendar calendar,
            Clock clock,
            ApplicationEventPublisher events,
            RecordTypes types,
            JdbcTemplate connection,
            InitiativeLocks locks) {
        this.people = people;
        this.termSelector = termSelector;
        this.personalDataFinder = personalDataFinder;
        this.values = values;
        this.holds = holds;
        this.log = log;
        this.jdbc = jdbc;
        this.auditLog = auditLog;
        this.calendar = calendar;
        this.clock = clock;
        this.events = events;
        this.types = types;
        this.connection = connection;
        this.locks = locks;
    }

    @Transactional(readOnly = true)
    public ErasurePreview preview(String kind, UUID id) {
        PersonIdentifiers personIdentifiers = known(kind, id);
        Verdict verdict = termSelector.of(personIdentifiers);
        List<Occurrences> going = new ArrayList<>();
        List<Occurrences> staying = new ArrayList<>();
        personalDataFinder
                .of(erased(personIdentifiers, verdict, ""))
                .forEach(it -> (it.place().stays() ? staying : going).add(new Occurrences(it.place(), it.count())));
        return new ErasurePreview(
                verdict.going(),
                verdict.shared().size(),
                verdict.shared(),
                verdict.acts(),
                going,
                staying,
                holds.on(personIdentifiers.own()));
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void erase(String kind, UUID id, ErasureReason erasureReason) {
        LongStatements.allow(connection);
        PersonIdentifiers personIdentifiers = known(kind, id);
        requireNoHold(personIdentifiers);
        Verdict verdict = termSelector.of(personIdentifiers);
        String mark = ErasureTerms.MARK + calendar.today() + ": " + erasureReason.mark() + "]";
        ErasureTerms erased = erased(personIdentifiers, verdict, mark);
        List<String> retained = List.copyOf(types.retainedEvents().keySet());
        locks.lockAll(() -> values.find(erased, retained).stream()
                .flatMap(it -> new AuditStream(it.stream()).initiative().stream())
                .toList());
        AuditEntry entry = AuditEntry.of(AuditStream.SYSTEM, IdentityAuditEvents.DATA_ERASED)
                .with(kind, id.toString())
                .with("ground", erasureReason.name())
                .with("acts", verdict.acts());
        AuditEntry account = ErasureAuditSummary.addTo(entry, verdict, personalDataFinder.of(erased), calendar);
        of(kind).forget(id, verdict.acts() > 0 ? null : mark);
        auditLog.record(account);
        values.erase(erased, retained, why(kind, id, erasureReason));
        if (!erased.none()) {
            jdbc.sql("SELECT keeping_erase(?, ?, ?, ?)")
                    .params(
                            erased.postgresRegex(),
                            erased.roughRegex(),
                            mark,
                            "^(" + String.join("|", types.retainedTables().keySet()) + ")$")
                    .query((row, n) -> n)
                    .list();
        }
        log.add(new ErasureLog.Line(kind, id, erasureReason, clock.instant()));
        events.publishEvent(new DataErased());
    }

    /** Deletes the data of a person who was entered by mistake. Other texts keep the name, which may be that of a duplicate. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void discard(String kind, UUID id) {
        requireNoHold(known(kind, id));
        of(kind).forget(id, null);
    }

    private void requireNoHold(PersonIdentifiers personIdentifiers) {
        List<RetentionHold> found = holds.on(personIdentifiers.own());
        if (!found.isEmpty()) {
            throw new StateConflict("problem.erasure-on-hold", found.get(0).grounds());
        }
    }

    private static ErasureTerms erased(PersonIdentifiers personIdentifiers, Verdict verdict, String mark) {
        return new ErasureTerms(verdict.going(), mark).andAccount(personIdentifiers.reached(), personIdentifiers.own());
    }

    private static Map<String, String> why(String kind, UUID id, ErasureReason erasureReason) {
        Map<String, String> why = new LinkedHashMap<>();
        why.put(kind, id.toString());
        why.put("ground", erasureReason.name());
        return why;
    }

    public boolean isLeft(String kind, UUID id) {
        return of(kind).find(id).isPresent();
    }

    private PersonIdentifiers known(String kind, UUID id) {
        return of(kind).find(id).orElseThrow(() -> new NotFound("problem.nothing-to-erase"));
    }

    private ErasablePeople of(String kind) {
        return people.stream().filter(it -> it.kind().equals(kind)).findFirst().orElseThrow();
    }
}
