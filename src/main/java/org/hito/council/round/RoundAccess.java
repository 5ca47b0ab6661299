package org.hito.council.round;

import java.util.Collection;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.body.Bodies;
import org.hito.council.item.Item;
import org.hito.council.item.MatterType;
import org.hito.council.rule.Choice;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Initiatives;
import org.hito.initiative.page.DossierRestrictions;
import org.hito.platform.CurrentUser;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Decides who may see a round and its documents, and whether voting on it can proceed. Users without access get "not found". */
@Component
public class RoundAccess implements DossierRestrictions {

    /** Selects the initiative of the record {@code :id}. */
    public static final String INITIATIVE =
            "SELECT i.initiative FROM council_round r JOIN council_item i ON i.id = r.item WHERE r.id = :id";

    private static final Set<Sight> ENOUGH = EnumSet.of(Sight.AUDIT, Sight.TEAM, Sight.BODY);

    private final RoundTable rounds;
    private final Bodies bodies;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final People people;
    private final CurrentUser currentUser;
    private final AsOfReader asOfReader;

    RoundAccess(
            RoundTable rounds,
            Bodies bodies,
            Initiatives initiatives,
            InitiativeAccess access,
            People people,
            CurrentUser currentUser,
            AsOfReader asOfReader) {
        this.asOfReader = asOfReader;
        this.rounds = rounds;
        this.bodies = bodies;
        this.initiatives = initiatives;
        this.access = access;
        this.people = people;
        this.currentUser = currentUser;
    }

    /** Returns the round if the current user may see it. */
    public Round visible(UUID id) {
        return asOfReader.readExisting(
                "council_round", "id", id, () -> asOfReader.ifReadableNow(() -> requireVisible(load(id))));
    }

    private Round load(UUID id) {
        return rounds.find(id).orElseThrow(() -> new NotFound("problem.round-not-found"));
    }

    /** Returns the matter if the current user may see it. */
    public Item item(UUID id) {
        return rounds.item(id).filter(this::sees).orElseThrow(() -> new NotFound("problem.item-not-found"));
    }

    /** Locks and returns the round if the current user may see it. */
    public Round lock(UUID id) {
        return requireVisible(rounds.lock(id));
    }

    /** The bodies that the current user chairs today. */
    public Set<UUID> presided() {
        return bodies.chairedBy(currentUser.person());
    }

    /** Fails if the matter's initiative is on hold or has ended. */
    public void requireActiveInitiative(Item item) {
        if (item.initiative() != null) {
            initiatives.requireActive(item.initiative());
        }
    }

    /** Fails if the current user has a conflict of interest in the matter's subject. */
    public void requireDocumentAccess(UUID item) {
        if (!mayReadDocuments(item)) {
            throw new NotAllowed("problem.recused");
        }
    }

    public boolean mayReadDocuments(UUID item) {
        return !isRecused(currentUser.person(), item);
    }

    /** The same for a copy that belongs to no matter, such as the one that the advisers got. */
    public boolean mayReadDocuments(MatterType type, UUID subject) {
        return rounds.conflictsOf(currentUser.person()).stream()
                .noneMatch(it -> it.type() == type && it.subject().equals(subject));
    }

    /** The same check for all dossiers of an initiative, based on its newest matter. */
    public void requireDossierAccess(UUID initiative) {
        if (areRestricted(initiative)) {
            throw new NotAllowed("problem.recused");
        }
    }

    @Override
    public boolean areRestricted(UUID initiative) {
        RestrictedDocuments restricted = restrictedDocuments(initiative);
        // A recusal from a revision of the strategy hides that revision, and not the strategy before it.
        return restricted.all() && restricted.withoutRevisions().all();
    }

    /** Returns which of an initiative's documents are hidden from the current user by a conflict of interest. */
    public RestrictedDocuments restrictedDocuments(UUID initiative) {
        return rounds.restrictedDocuments(initiative, currentUser.person());
    }

    /** The same for several initiatives, by id. Initiatives without any matter are left out. */
    public Map<UUID, RestrictedDocuments> restrictedDocuments(Collection<UUID> initiatives) {
        return rounds.restrictedDocuments(initiatives, currentUser.person());
    }

    /** Returns those of the matters in whose subject the current user has a conflict of interest. */
    public Set<UUID> recusedFrom(Collection<UUID> items) {
        return items.isEmpty()
                ? Set.of()
                : conflictsOf(currentUser.person()).stream()
                        .filter(items::contains)
                        .collect(Collectors.toSet());
    }

    /** Fails if a ballot on priorities marks a project in which the voter has a conflict of interest. */
    public void requireNoConflictInMarks(UUID person, Item item, BallotContent ballot) {
        Choice choice = item.choice();
        if (choice == null || choice.sum() == null) {
            return;
        }
        for (RoundTable.Conflict conflict : rounds.conflictsOf(person)) {
            for (int marked : ballot.chosen()) {
                if (conflict.subject().equals(choice.option(marked).project())) {
                    throw new StateConflict(
                            "problem.recused-from-project",
                            choice.option(marked).name());
                }
            }
        }
    }

    public boolean isRecused(UUID person, UUID item) {
        return conflictsOf(person).contains(item);
    }

    /** All matters that a conflict of interest hides from this person, as a seat's holder or substitute. */
    public Set<UUID> conflictsOf(UUID person) {
        return rounds.conflictsOf(person).stream()
                .map(RoundTable.Conflict::item)
                .collect(Collectors.toSet());
    }

    /** Whether the project was ever submitted to a body of which the current user is a member. */
    public boolean wasAskedAbout(UUID project) {
        return rounds.areAbout(project, access.bodiesOf(currentUser.person()));
    }

    private Round requireVisible(Round round) {
        if (!sees(round)) {
            throw new NotFound("problem.round-not-found");
        }
        return round;
    }

    /**
     * Whether the user, as an auditor, sees who voted what before the end, regardless of the rule. Nobody does in a secret
     * vote.
     */
    public boolean audits(Round round) {
        return !round.secret() && people.current().has(Role.AUDITOR);
    }

    /** Whether the current user may open the round. */
    public boolean sees(Round round) {
        UUID person = currentUser.person();
        return round.seatFor(person).isPresent()
                || sees(round.item())
                || organisesSessionOn(round.item(), person)
                || isSubmittingAdministrator(round.item(), person);
    }

    /** An administrator follows the vote on a community matter that they submitted, such as a process release. */
    public boolean isSubmittingAdministrator(Item item, UUID person) {
        return item.initiative() == null
                && item.submitter().equals(person)
                && people.find(person).filter(it -> it.has(Role.ADMINISTRATOR)).isPresent();
    }

    /** Whether the current user sees the item's votes, but not the council's minutes and audit log. */
    public boolean seesOnlyAsSubmitter(Item item) {
        UUID person = currentUser.person();
        return isSubmittingAdministrator(item, person) && !sees(item) && !organisesSessionOn(item, person);
    }

    /** Whether the person convened, or is secretary of, a session that has or had the matter on its agenda. */
    public boolean organisesSessionOn(Item item, UUID person) {
        return rounds.organisesSessionOn(item.id(), person);
    }

    /** Preloads {@link #organisesSessionOn} for a list of matters. */
    void preloadSessionOrganisers(Collection<UUID> items) {
        rounds.preloadSessionOrganisers(items, currentUser.person());
    }

    private boolean sees(Item item) {
        return seesMattersOf(item.initiative(), item.body());
    }

    /** @param initiative null for the matters of the whole community */
    public boolean seesMattersOf(@Nullable UUID initiative, UUID body) {
        if (initiative == null) {
            PersonView person = people.current();
            return person.has(Role.AUDITOR) || access.bodiesOf(person.id()).contains(body);
        }
        return ENOUGH.contains(access.sight(initiatives.get(initiative)));
    }
}
