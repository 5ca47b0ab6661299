package org.hito.council.round.matter;

import java.util.UUID;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundTable;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Initiatives;
import org.hito.platform.CurrentUser;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Tells pages which links around a council's matter the reader can open. A former member or a session's secretary reads a vote
 * without seeing its initiative, and a recusal from one matter can hide the documents of another.
 */
@Component
public class MatterLinks {

    private final RoundTable rounds;
    private final RoundAccess roundAccess;
    private final Initiatives initiatives;
    private final InitiativeAccess initiativeAccess;
    private final CurrentUser currentUser;

    MatterLinks(
            RoundTable rounds,
            RoundAccess roundAccess,
            Initiatives initiatives,
            InitiativeAccess initiativeAccess,
            CurrentUser currentUser) {
        this.rounds = rounds;
        this.roundAccess = roundAccess;
        this.initiatives = initiatives;
        this.initiativeAccess = initiativeAccess;
        this.currentUser = currentUser;
    }

    public boolean opensInitiative(UUID initiative) {
        return initiativeAccess.seesMoreThanName(initiatives.get(initiative));
    }

    /** The round is loaded only for somebody who does not see all matters of its initiative or body. */
    public boolean opensRound(UUID round, @Nullable UUID initiative, UUID body) {
        return roundAccess.seesMattersOf(initiative, body) || opensRound(round);
    }

    public boolean seesMattersOf(@Nullable UUID initiative, UUID body) {
        return roundAccess.seesMattersOf(initiative, body);
    }

    public boolean opensRound(UUID round) {
        return rounds.find(round).filter(roundAccess::sees).isPresent();
    }

    /** The message key of the reason why the reader cannot open a document of the matter, or null. */
    public @Nullable String documentObstacle(String href, UUID item, @Nullable UUID initiative, UUID body) {
        boolean opens = initiative == null
                ? roundAccess.seesMattersOf(null, body) || organises(item)
                : opensDocument(href, initiative, body);
        if (!opens) {
            return "council.papers.no-access";
        }
        return initiative != null
                        && sight(initiative) == Sight.BODY
                        && roundAccess.restrictedDocuments(initiative).coverLink(href)
                ? "council.papers.restricted"
                : null;
    }

    /** A project's sheet is for the council to which it was submitted, even if the initiative has moved to another. */
    private boolean opensDocument(String href, UUID initiative, UUID body) {
        if (href.startsWith("/projects/")) {
            return sight(initiative) == Sight.TEAM || roundAccess.seesMattersOf(null, body);
        }
        return !href.startsWith("/initiatives/") || opensInitiative(initiative);
    }

    private boolean organises(UUID item) {
        UUID person = currentUser.person();
        return rounds.item(item)
                .filter(it ->
                        roundAccess.organisesSessionOn(it, person) || roundAccess.isSubmittingAdministrator(it, person))
                .isPresent();
    }

    private Sight sight(UUID initiative) {
        return initiativeAccess.sight(initiatives.get(initiative));
    }
}
