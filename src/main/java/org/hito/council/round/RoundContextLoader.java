package org.hito.council.round;

import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.council.item.ItemTitles;
import org.hito.council.item.SupersededDecisions;
import org.hito.initiative.Initiatives;
import org.hito.platform.CurrentUser;
import org.hito.platform.Ids;
import org.springframework.stereotype.Component;

/**
 * Loads a council voting round together with the current user's permissions for it, as the input of a command. Also
 * builds those permissions for lists of rounds.
 */
@Component
public class RoundContextLoader implements SubjectLoader<RoundContext> {

    private final RoundAccess access;
    private final SupersededDecisions supersededDecisions;
    private final Initiatives initiatives;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final SessionLookup session;
    private final ItemTitles titles;

    RoundContextLoader(
            RoundAccess access,
            SupersededDecisions supersededDecisions,
            Initiatives initiatives,
            CurrentUser currentUser,
            Clock clock,
            SessionLookup session,
            ItemTitles titles) {
        this.access = access;
        this.supersededDecisions = supersededDecisions;
        this.initiatives = initiatives;
        this.currentUser = currentUser;
        this.clock = clock;
        this.session = session;
        this.titles = titles;
    }

    /** For a locked round that is about to change. */
    public RoundPermissions of(Round round) {
        return of(List.of(round));
    }

    public RoundPermissions of(Collection<Round> rounds) {
        Set<UUID> items = rounds.stream().map(round -> round.item().id()).collect(Collectors.toSet());
        if (rounds.stream().filter(Round::open).count() > 1) {
            // the permission checks of open rounds need this for each matter
            access.preloadSessionOrganisers(items);
        }
        return new RoundPermissions(
                currentUser.person(),
                clock.instant(),
                access::presided,
                () -> access.recusedFrom(items),
                () -> initiatives.statuses(rounds.stream()
                        .map(round -> round.item().initiative())
                        .filter(Objects::nonNull)
                        .collect(Collectors.toSet())),
                () -> supersededDecisions.of(items),
                access::audits,
                session::presence);
    }

    @Override
    public RoundContext find(Target target) {
        return context(access.visible(Ids.of(target.text("id"))));
    }

    /** Commands on one round wait for each other. */
    @Override
    public RoundContext lock(Target target) {
        return context(access.lock(Ids.of(target.text("id"))));
    }

    @Override
    public String title(RoundContext context) {
        return titles.say(context.round().item().title());
    }

    @Override
    public String page(RoundContext context) {
        return "/rounds/" + context.round().id();
    }

    public RoundContext context(Round round) {
        return new RoundContext(round, of(round));
    }
}
