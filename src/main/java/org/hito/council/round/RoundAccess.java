package org.hito.council.round;

import java.util.Collection;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.item.Item;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.ClosedDossiers;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Initiatives;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotAllowed;
import org.hito.platform.NotFound;
import org.hito.platform.past.Past;
import org.springframework.stereotype.Component;

/** Who sees a round, and on which ones work is open. For anybody else a round does not exist. */
@Component
public class RoundAccess implements ClosedDossiers {

    private static final Set<Sight> ENOUGH = EnumSet.of(Sight.AUDIT, Sight.TEAM, Sight.BODY);

    private final RoundTable rounds;
    private final Bodies bodies;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final People people;
    private final CurrentActor currentActor;
    private final Past past;

    RoundAccess(
            RoundTable rounds,
            Bodies bodies,
            Initiatives initiatives,
            InitiativeAccess access,
            People people,
            CurrentActor currentActor,
            Past past) {
        this.past = past;
        this.rounds = rounds;
        this.bodies = bodies;
        this.initiatives = initiatives;
        this.access = access;
        this.people = people;
        this.currentActor = currentActor;
    }

    /** The round, if the acting person sees it. */
    public Round visible(UUID id) {
        return past.there("council_round", "id", id, () -> past.ifOpenNow(() -> seen(known(id))));
    }

    private Round known(UUID id) {
        return rounds.find(id).orElseThrow(() -> new NotFound("problem.round-not-found"));
    }

    /** What a body is asked, if the acting person sees it. */
    public Item item(UUID id) {
        return rounds.item(id)
                .filter(it -> sees(people.current(), it))
                .orElseThrow(() -> new NotFound("problem.item-not-found"));
    }

    /** The round with its row locked, if the acting person sees it. */
    public Round lock(UUID id) {
        return seen(rounds.lock(id));
    }

    /** Bodies that the acting person chairs today. */
    public Set<UUID> presided() {
        return bodies.chairedBy(currentActor.person());
    }

    /** Votes rest while the initiative is on hold, and end with it. */
    public void mustBeAtWork(Item item) {
        if (item.initiative() != null) {
            initiatives.mustBeAtWork(item.initiative());
        }
    }

    /** Refuses the papers of an item to whoever has a conflict of interest in its last round. */
    public void papersMustBeOpen(UUID item) {
        if (!papersOpen(item)) {
            throw new NotAllowed("problem.recused");
        }
    }

    public boolean papersOpen(UUID item) {
        UUID person = currentActor.person();
        return past.now(() -> rounds.last(item))
                .filter(round -> round.papersClosedTo(person))
                .isEmpty();
    }

    /** The same for the dossiers of an initiative as a whole: its newest item tells. */
    public void papersOfInitiativeMustBeOpen(UUID initiative) {
        if (areClosed(initiative)) {
            throw new NotAllowed("problem.recused");
        }
    }

    @Override
    public boolean areClosed(UUID initiative) {
        return papersClosed(initiative).all();
    }

    /** What the acting person does not read of an initiative, for having a conflict of interest. */
    public ClosedPapers papersClosed(UUID initiative) {
        return rounds.papersClosed(initiative, currentActor.person());
    }

    /** The same of several, by their ids; about one that is left out no council was asked. */
    public Map<UUID, ClosedPapers> papersClosed(Collection<UUID> initiatives) {
        return rounds.papersClosed(initiatives, currentActor.person());
    }

    /** Items in whose last round the acting person is recused, whatever an earlier round says. */
    public Set<UUID> recusedFrom(Collection<UUID> items) {
        return rounds.recusedFrom(items, currentActor.person());
    }

    /** Whether a body in which the acting person sits was ever asked about the project. */
    public boolean wasAskedAbout(UUID project) {
        return rounds.areAbout(project, access.bodiesOf(currentActor.person()));
    }

    private Round seen(Round round) {
        if (!sees(round)) {
            throw new NotFound("problem.round-not-found");
        }
        return round;
    }

    /** Auditors read at once who voted what, whatever the rule tells others before the end; of a secret vote nobody does. */
    public boolean audits(Round round) {
        return !round.secret() && people.current().has(Role.AUDITOR);
    }

    /** The acting person may open the round. */
    public boolean sees(Round round) {
        UUID person = currentActor.person();
        return round.seatFor(person).isPresent()
                || sees(people.current(), round.item())
                || keeps(round.item(), person)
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
        UUID person = currentActor.person();
        return isSubmittingAdministrator(item, person) && !sees(people.current(), item) && !keeps(item, person);
    }

    /** The person convened or keeps a session that has the item on its agenda, or had. */
    public boolean keeps(Item item, UUID person) {
        return rounds.isKept(item.id(), person);
    }

    /** For a list of rounds of which {@link #keeps} is asked. */
    void readKept(Collection<UUID> items) {
        rounds.readKept(items, currentActor.person());
    }

    private boolean sees(PersonView person, Item item) {
        if (item.initiative() == null) {
            return person.has(Role.AUDITOR) || access.bodiesOf(person.id()).contains(item.body());
        }
        return ENOUGH.contains(access.sight(initiatives.get(item.initiative())));
    }
}
