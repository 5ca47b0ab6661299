package org.hito.organisation.register;

import java.time.Clock;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.hito.audit.Amendable;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.LoggedFilters;
import org.hito.audit.SharedAuditEvents;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.form.FormOption;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.initiative.list.InitiativeChoice;
import org.hito.initiative.list.InitiativeChoices;
import org.hito.organisation.OrganisationAuditEvents;
import org.hito.platform.Permission;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.list.SqlSource;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * The community's directory of organisations. Directors and professionals edit it; secretaries, auditors, members of
 * bodies and whoever directs an open initiative read it. An organisation's initiatives are shown only if the reader may see them.
 */
@Component
public class Organisations implements SubjectLoader<Organisation> {

    /** The API name of organisations, and the audit events of their corrections and annulments. */
    public static final Amendable AMENDABLE = new Amendable(
            "organisation",
            "organisation",
            OrganisationAuditEvents.ORGANISATION_CORRECTED,
            OrganisationAuditEvents.ORGANISATION_ANNULLED);

    private static final Set<Role> KEEPERS = EnumSet.of(Role.DIRECTOR, Role.PROFESSIONAL);
    private static final Set<Role> READERS = EnumSet.of(Role.DIRECTOR, Role.PROFESSIONAL, Role.SECRETARY, Role.AUDITOR);

    private static final String TAKES_PART = " AND EXISTS (SELECT 1 FROM actor a WHERE a.initiative = i.id)";

    private final OrganisationTable table;
    private final OrganisationList list;
    private final FormerNames formerNames;
    private final Initiatives initiatives;
    private final InitiativeChoices choices;
    private final InitiativeAccess access;
    private final Team team;
    private final People people;
    private final AuditLog auditLog;
    private final Clock clock;
    private final AsOfReader asOfReader;
    private final OrganisationLocks organisationLocks;

    Organisations(
            OrganisationTable table,
            OrganisationList list,
            FormerNames formerNames,
            Initiatives initiatives,
            InitiativeChoices choices,
            InitiativeAccess access,
            Team team,
            People people,
            AuditLog auditLog,
            Clock clock,
            AsOfReader asOfReader,
            OrganisationLocks organisationLocks) {
        this.table = table;
        this.list = list;
        this.formerNames = formerNames;
        this.initiatives = initiatives;
        this.choices = choices;
        this.access = access;
        this.team = team;
        this.people = people;
        this.auditLog = auditLog;
        this.clock = clock;
        this.asOfReader = asOfReader;
        this.organisationLocks = organisationLocks;
    }

    /** Whether the current user may change the register. */
    public Permission permission() {
        return Permission.granted()
                .unless(
                        KEEPERS.stream().noneMatch(people.current()::has),
                        () -> new NotAllowed("problem.actor-register-not-kept"));
    }

    public void requireEditor() {
        permission().require();
    }

    @Override
    public Organisation find(Target target) {
        return get(target.id("problem.actor-not-found"));
    }

    /** The organisation may have been annulled or merged while the command waited. */
    @Override
    public Organisation lock(Target target) {
        table.lock();
        return find(target);
    }

    @Override
    public String page(Organisation organisation) {
        return "/actors/" + organisation.id();
    }

    @Override
    public String title(Organisation organisation) {
        return organisation.name();
    }

    /** Filtering by an initiative that the reader may not see gives an empty page. */
    public PageOf<Organisation> page(OrganisationFilter filter, @Nullable String after, int limit) {
        return source(filter).map(it -> it.page(after, limit)).orElseGet(PageOf::empty);
    }

    /** Empty if the filter names an initiative that the reader may not see. */
    public Optional<SqlSource<Organisation>> source(OrganisationFilter filter) {
        requireReader();
        return filter.initiative() == null
                ? Optional.of(list.source(filter, true))
                : seen(List.of(filter.initiative())).stream()
                        .findFirst()
                        .map(it -> list.source(filter, !access.sight(it).submittedOnly()));
    }

    /** The filter options for the current user. */
    public Choices choices(@Nullable UUID chosen, @Nullable String called) {
        requireReader();
        return new Choices(list.municipalities(), choices.seen(TAKES_PART, chosen, called));
    }

    /** @param initiatives those that have participants */
    public record Choices(List<String> municipalities, InitiativeChoice initiatives) {}

    /** Logs that the current user exported the results of this filter. */
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void logExport(String format, Map<String, String> filterParameters) {
        requireReader();
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, OrganisationAuditEvents.REGISTER_EXPORTED)
                .with("format", format)
                .with("filter", LoggedFilters.of(filterParameters)));
    }

    public Organisation get(UUID id) {
        requireReader();
        return asOfReader.readExisting("organisation", "id", id, () -> known(id));
    }

    /** Loads an organisation without an access check, for process steps that have no user. */
    public Organisation known(UUID id) {
        return table.find(id).orElseThrow(() -> new NotFound("problem.actor-not-found"));
    }

    /** Several at once; unknown ones are left out. */
    public List<Organisation> known(Collection<UUID> ids) {
        return table.all(ids);
    }

    /** The firms among these ids, locked for the eligibility rules. */
    public List<Organisation> firms(Collection<UUID> ids) {
        return table.firms(ids);
    }

    public Optional<Organisation> byTaxId(TaxId taxId) {
        requireReader();
        return table.byTaxId(taxId);
    }

    /** The name of the organisation with this tax id, check digit included. */
    public Optional<String> withTaxId(String typed) {
        return TaxId.read(typed)
                .filter(TaxId.Typed::hasValidCheckDigit)
                .map(TaxId.Typed::taxId)
                .flatMap(table::byTaxId)
                .map(Organisation::name);
    }

    /** All firms, as options of a form, by name. */
    public List<FormOption> firms() {
        return table.firms();
    }

    /** All organisations, as options of a form, by name. Empty for a user who may not read the register. */
    public List<FormOption> options() {
        return mayRead() ? table.options() : List.of();
    }

    public String name(UUID id) {
        return table.find(id).map(Organisation::name).orElseThrow(() -> new NotFound("problem.actor-not-found"));
    }

    /** The one that it was merged into, if it was. */
    public Optional<UUID> mergedInto(UUID id) {
        return table.mergedInto(id);
    }

    /**
     * Stores the survivor's merged data and gives initiatives its name. The caller logs the merge itself.
     *
     * @param alreadyLogged the initiatives whose histories already record the merge
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public void merged(Organisation merged, Organisation before, Organisation after, Collection<UUID> alreadyLogged) {
        formerNames.renameParticipants(after, merged.name()).stream()
                .filter(it -> !alreadyLogged.contains(it))
                .forEach(it -> renamed(it, merged.name(), after));
        if (!before.equals(after)) {
            store(before, after);
        }
    }

    /** The organisation's values for the audit log. */
    public static Map<String, @Nullable Object> facts(Organisation it) {
        return OrganisationTable.facts(it);
    }

    /** Possible duplicates, by name. */
    public List<Organisation> similar(Organisation organisation) {
        return table.similar(organisation.id(), organisation.name());
    }

    /** Existing organisations with a similar name, to check before registering a duplicate. */
    public List<Organisation> similar(String name) {
        return name.isBlank() ? List.of() : table.similar(null, name);
    }

    /** The initiatives in which it participates and that the current user sees. */
    public List<Initiative> initiatives(Organisation organisation) {
        return seen(table.initiatives(organisation.id())).stream()
                .filter(it ->
                        !access.sight(it).submittedOnly() || table.doesMoreThanContribute(organisation.id(), it.id()))
                .toList();
    }

    /** All of its initiatives, for the organisation's own users. */
    public List<Initiative> initiativesOfItself(UUID organisation) {
        return initiatives.all(table.initiatives(organisation)).stream()
                .sorted(Comparator.comparing(Initiative::name))
                .toList();
    }

    private List<Initiative> seen(List<UUID> ids) {
        return initiatives.all(ids).stream()
                .filter(access::seesMoreThanName)
                .sorted(Comparator.comparing(Initiative::name))
                .toList();
    }

    /** Blocks other registrations until the transaction ends. Call it once per form, however many participants it names. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void lock() {
        table.lock();
    }

    /** Resolves a name to a registered organisation. */
    Optional<UUID> resolve(String name) {
        return table.byName(ClusterParticipant.normalised(name)).map(Organisation::id);
    }

    /** Corrects an organisation's name. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void rename(UUID id, String name) {
        Organisation before = known(id);
        change(before, before.withName(name.strip()));
    }

    /** The organisation of a participant that a form of this initiative names. It is registered if it is new. */
    @Transactional(propagation = Propagation.MANDATORY)
    public UUID named(OrganisationFacts facts, UUID initiative) {
        return addOrChange(facts.name(), initiative, it -> it.completedWith(facts))
                .id();
    }

    /** Applies a change to the organisation with this name, which is registered if it is new. */
    Organisation addOrChange(String name, UUID initiative, UnaryOperator<Organisation> change) {
        Organisation before = table.byName(ClusterParticipant.normalised(name)).orElse(null);
        if (before == null) {
            Organisation added = add(change.apply(Organisation.named(name)));
            formerNames.namedBy(added.id(), initiative);
            return added;
        }
        Organisation after = change.apply(before);
        change(before, after);
        table.supplied(before, after, initiative);
        return after;
    }

    Organisation add(Organisation organisation) {
        table.add(organisation, clock.instant());
        auditLog.record(entry(OrganisationAuditEvents.ORGANISATION_REGISTERED, organisation)
                .with("facts", OrganisationTable.facts(organisation)));
        return organisation;
    }

    void change(Organisation before, Organisation after) {
        if (!before.equals(after)) {
            store(before, after);
            auditLog.record(entry(OrganisationAuditEvents.ORGANISATION_CHANGED, after)
                    .changed("facts", OrganisationTable.facts(before), OrganisationTable.facts(after)));
        }
    }

    private void store(Organisation before, Organisation after) {
        table.change(after);
        if (!before.name().equals(after.name())) {
            organisationLocks.lockInitiatives(after.id());
            formerNames.renamed(before, after).forEach(it -> renamed(it, before.name(), after));
        }
    }

    private void renamed(UUID initiative, String earlier, Organisation now) {
        auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), SharedAuditEvents.ORGANISATION_RENAMED)
                .with("organisation", now.id().toString())
                .with("earlier", earlier)
                .with("name", now.name()));
    }

    public boolean mayRead() {
        PersonView person = people.current();
        return READERS.stream().anyMatch(person::has)
                || !access.bodiesOf(person.id()).isEmpty()
                || directsAnInitiative(person.id());
    }

    /** A successor or an acting director needs no role in the community. */
    private boolean directsAnInitiative(UUID person) {
        return team.membershipsOf(person).stream()
                .filter(it -> it.role() == TeamRole.DIRECTOR)
                .anyMatch(it -> asOfReader.now(() -> initiatives.status(it.initiative())) != InitiativeStatus.CLOSED);
    }

    public void requireReader() {
        if (!mayRead()) {
            throw new NotAllowed("problem.actor-register-not-read");
        }
    }

    private static AuditEntry entry(String event, Organisation organisation) {
        return AuditEntry.of(AuditStream.SYSTEM, event)
                .with("organisation", organisation.id().toString())
                .with("name", organisation.name());
    }
}
