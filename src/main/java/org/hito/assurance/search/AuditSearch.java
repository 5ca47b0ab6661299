package org.hito.assurance.search;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.HistorySearch;
import org.hito.audit.HistorySearch.Term;
import org.hito.audit.LogAuditEvents;
import org.hito.audit.SharedAuditEvents;
import org.hito.council.CouncilAuditEvents;
import org.hito.history.AuditLogBrowser;
import org.hito.history.InitiativeHistory;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.identity.IdentityAuditEvents;
import org.hito.initiative.InitiativeAuditEvents;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.i18n.SearchableMessageSource;
import org.hito.platform.problem.BadInput;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.workflow.WorkflowAuditEvents;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** The auditor's search across the whole audit log. */
@Component
public class AuditSearch {

    /** Left out by default, because an auditor's own reads and checks would come before everything else. */
    private static final Set<String> READING = Set.of(LogAuditEvents.READ, LogAuditEvents.VERIFIED);

    private static final Set<String> ACCESS =
            Set.of(LogAuditEvents.READ, LogAuditEvents.VERIFIED, LogAuditEvents.EXPORTED);

    private static final Set<String> NO_CHANGE = Stream.concat(
                    ACCESS.stream(), Stream.of(LogAuditEvents.ACCESS_REFUSED))
            .collect(Collectors.toUnmodifiableSet());

    /** An erasure has one entry of its own, and one for each erased value. */
    private static final Set<String> KEEPING = Set.of("keeping", LogAuditEvents.VALUE_ERASED);

    /** Maintenance events of the audit log itself, as opposed to reads. */
    private static final Set<String> UPKEEP = Set.of(
            "upkeep",
            LogAuditEvents.BASELINE_RECORDED,
            LogAuditEvents.COPY_JOINED,
            LogAuditEvents.DIFFERENCE_FOUND,
            LogAuditEvents.DIFFERENCE_RESOLVED,
            LogAuditEvents.EARLIER_FACTS_TOLD,
            WorkflowAuditEvents.AUDIT_EARLIER_STEPS_RECORDED,
            LogAuditEvents.MESSAGES_HELD,
            LogAuditEvents.RESTORED,
            LogAuditEvents.RESTORED_ELSEWHERE,
            LogAuditEvents.SEARCH_MENDED,
            LogAuditEvents.STEPS_RECORDED,
            LogAuditEvents.STOPPED_SUDDENLY,
            LogAuditEvents.WENT_LIVE);

    /** Events that grant or remove a role in the community, a body or an initiative. They occur in all three kinds of stream. */
    private static final Set<String> ROLES = Set.of(
            IdentityAuditEvents.ROLE_GIVEN,
            IdentityAuditEvents.ROLE_GIVEN_BY_RULE,
            IdentityAuditEvents.ROLE_TAKEN,
            IdentityAuditEvents.ROLE_TAKEN_BY_RULE,
            CouncilAuditEvents.SEAT_GIVEN,
            CouncilAuditEvents.SEAT_TAKEN,
            CouncilAuditEvents.SUBSTITUTE_GIVEN,
            CouncilAuditEvents.SUBSTITUTE_TAKEN,
            CouncilAuditEvents.CHAIR_ELECTED,
            InitiativeAuditEvents.TEAM_JOINED,
            InitiativeAuditEvents.TEAM_LEFT,
            InitiativeAuditEvents.STAND_IN_NAMED,
            InitiativeAuditEvents.STAND_IN_OVER,
            InitiativeAuditEvents.SUCCEEDED,
            SharedAuditEvents.DIRECTOR_APPOINTED);

    /** The role events, plus those that add, rename, invite or admit a person. Excludes sign-ins, tokens and passwords. */
    private static final Set<String> PEOPLE = Stream.concat(
                    ROLES.stream(),
                    Stream.of(
                            IdentityAuditEvents.FIRST_ADMINISTRATOR_MADE,
                            IdentityAuditEvents.FIRM_ACCOUNT_CHANGED,
                            IdentityAuditEvents.FIRM_ACCOUNT_OPENED,
                            IdentityAuditEvents.INVITATION_WITHDRAWN,
                            IdentityAuditEvents.NEWCOMER_LET_IN,
                            IdentityAuditEvents.PERSON_ADDED,
                            IdentityAuditEvents.PERSON_CAME,
                            IdentityAuditEvents.PERSON_CHANGED,
                            IdentityAuditEvents.PERSON_DISABLED,
                            IdentityAuditEvents.PERSON_ENABLED,
                            IdentityAuditEvents.PERSON_INVITED,
                            IdentityAuditEvents.SERVICE_ACCOUNT_CREATED,
                            IdentityAuditEvents.DATA_ERASED))
            .collect(Collectors.toUnmodifiableSet());

    /** How many pages of entries are rendered and searched as text if no entry's data contain all search terms. */
    private static final int TOLD = 10;

    /** Shorter hexadecimal strings are treated as ordinary words. */
    private static final Pattern FINGERPRINT = Pattern.compile("[0-9a-f]{10,64}");

    /**
     * The search criteria; null means no restriction.
     *
     * @param words terms that must all occur in an entry's description, its data, or the names of the people and records
     *     that it mentions
     * @param person the username or name of the acting user or of a person mentioned
     * @param to the last day, inclusive
     * @param reading whether to include reads by auditors
     * @param about the id of the record or person that the entries concern
     */
    public record Criteria(
            @Nullable String words,
            @Nullable String kind,
            @Nullable String person,
            @Nullable LocalDate from,
            @Nullable LocalDate to,
            boolean reading,
            @Nullable UUID about) {

        /** Whether the search text has no letters or digits, and so can match nothing. */
        public boolean signsAlone() {
            return words != null && AuditSearchTextParser.isSigns(words);
        }
    }

    private final AuditLogBrowser auditLogBrowser;
    private final HistorySearch search;
    private final InitiativeHistory initiativeHistory;
    private final AuditSearchTermResolver termResolver;
    private final VotedMatters matters;
    private final CommunityCalendar calendar;
    private final SearchableMessageSource texts;

    AuditSearch(
            AuditLogBrowser auditLogBrowser,
            HistorySearch search,
            InitiativeHistory initiativeHistory,
            AuditSearchTermResolver termResolver,
            VotedMatters matters,
            CommunityCalendar calendar,
            SearchableMessageSource texts) {
        this.auditLogBrowser = auditLogBrowser;
        this.search = search;
        this.initiativeHistory = initiativeHistory;
        this.termResolver = termResolver;
        this.matters = matters;
        this.calendar = calendar;
        this.texts = texts;
    }

    /** The event categories that can be used as a filter. */
    public SortedSet<String> kinds() {
        return texts.keySuffixes("portfolio.history.kind.");
    }

    /** The category of an event, apart from the categories about people. */
    public static String kind(String event) {
        if (event.equals(LogAuditEvents.VALUE_ERASED)) {
            return "keeping";
        }
        return UPKEEP.contains(event) ? "upkeep" : event.replaceFirst("\\..*", "");
    }

    /** Newest first. A hash finds its own entry, the entries whose evidence file has that hash, and those that mention it. */
    public PageOf<DescribedEntry> page(Criteria criteria, @Nullable String after, int limit) {
        return pages(criteria, limit).apply(after);
    }

    /** Returns a function from a cursor to its page, for reading several pages. The search terms are resolved only once. */
    public Function<@Nullable String, PageOf<DescribedEntry>> pages(Criteria criteria, int limit) {
        auditLogBrowser.requireAuditor();
        if (criteria.kind() != null && !kinds().contains(criteria.kind())) {
            throw new BadInput("problem.bad-choice", "kind", String.join(", ", kinds()));
        }
        if (criteria.signsAlone()) {
            return after -> new PageOf<>(List.of(), null);
        }
        List<AuditSearchTextParser.Part> parts = termResolver.parts(
                criteria.words() == null ? "" : criteria.words().strip());
        List<Term> found = parts.stream().map(this::word).toList();
        HistorySearch.Criteria sought = sought(criteria, found);
        return after -> {
            PageOf<DescribedEntry> page = search.page(sought, after, limit).with(initiativeHistory::describe);
            return after == null && page.items().isEmpty() && parts.size() > 1
                    ? searchDescriptions(sought(criteria, List.of(termResolver.likeliest(found))), parts, limit)
                    : page;
        };
    }

    private Term word(AuditSearchTextParser.Part part) {
        Term term = termResolver.word(part);
        return FINGERPRINT.matcher(part.plain()).matches()
                ? new Term(
                        term.patterns(),
                        term.exactly(),
                        term.events(),
                        term.things(),
                        search.withFingerprint(part.plain()))
                : term;
    }

    private static Set<String> kinds(@Nullable String requested) {
        if (requested == null) {
            return Set.of();
        }
        return switch (requested) {
            case "person" -> PEOPLE;
            case "role" -> ROLES;
            case "keeping" -> KEEPING;
            case "audit" -> ACCESS;
            case "upkeep" -> UPKEEP;
            default -> Set.of(requested);
        };
    }

    /** The events to exclude. A rejected request did not change the record that it concerns. */
    private static Set<String> excludedEvents(Criteria criteria) {
        if (criteria.reading() || "audit".equals(criteria.kind())) {
            return Set.of();
        }
        return criteria.about() == null || "access".equals(criteria.kind()) ? READING : NO_CHANGE;
    }

    private HistorySearch.Criteria sought(Criteria criteria, List<Term> found) {
        UUID thing = criteria.about();
        Optional<Term> about = Optional.ofNullable(thing).flatMap(termResolver::about);
        return new HistorySearch.Criteria(
                Stream.concat(found.stream(), about.stream()).toList(),
                thing != null && about.isEmpty() ? matters.all(thing) : null,
                auditLogBrowser.findPeople(criteria.person()),
                kinds(criteria.kind()),
                excludedEvents(criteria),
                criteria.from() == null ? null : calendar.startOf(criteria.from()),
                criteria.to() == null ? null : calendar.startOf(criteria.to().plusDays(1)));
    }

    /**
     * Fallback for terms that are stored in no entry, such as a step's subject: renders the newest entries and returns those
     * whose description contains all terms.
     */
    private PageOf<DescribedEntry> searchDescriptions(
            HistorySearch.Criteria sought, List<AuditSearchTextParser.Part> parts, int limit) {
        List<DescribedEntry> found = new ArrayList<>();
        String next = null;
        for (int pages = 0; pages < TOLD && found.size() < limit && (pages == 0 || next != null); pages++) {
            PageOf<DescribedEntry> page =
                    search.page(sought, next, PageLimit.MAX).with(initiativeHistory::describe);
            page.items().stream()
                    .filter(it -> AuditSearchTextParser.says(it.sentence(), parts))
                    .limit(limit - found.size())
                    .forEach(found::add);
            next = page.next();
        }
        return new PageOf<>(found, null);
    }
}
