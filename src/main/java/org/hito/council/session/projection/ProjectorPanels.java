package org.hito.council.session.projection;

import java.util.List;
import java.util.Optional;
import org.hito.command.Commands;
import org.hito.council.round.RoundAccess;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.Session;
import org.hito.council.session.SessionContext;
import org.hito.council.session.projection.Onlookers.Onlooker;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Tells the session's page what the projector shows.  */
@Component
public class ProjectorPanels {

    /**
     * @param shown null while the agenda is shown
     * @param onlookers who keeps it to titles
     * @param recused whether the user is recused from it, so that her own projector page shows only titles
     */
    public record Panel(@Nullable AgendaPoint shown, List<Onlooker> onlookers, boolean mayClear, boolean recused) {

        public String names() {
            return Onlookers.names(onlookers);
        }

        public String state() {
            return shown == null ? "" : "-p" + shown.number() + "-" + onlookers.size();
        }

        public boolean shows(int number) {
            return shown != null && shown.number() == number;
        }
    }

    private final Onlookers onlookers;
    private final RoundAccess rounds;
    private final Commands commands;

    ProjectorPanels(Onlookers onlookers, RoundAccess rounds, Commands commands) {

        this.onlookers = onlookers;
        this.rounds = rounds;
        this.commands = commands;
    }

    /** Null unless the user is an officer of a session that has not ended. */
    public @Nullable Panel of(SessionContext context, Optional<AgendaPoint> shown) {
        Session session = context.session();
        if (!context.organiser().and(context.notEnded()).isGranted()) {
            return null;
        }
        return shown.map(it -> new Panel(
                        it,
                        onlookers.uncleared(session, it),
                        commands.permits(ClearRoom.class, context.point(it.number())),
                        !rounds.mayReadDocuments(it.item())))
                .orElseGet(() -> new Panel(null, List.of(), false, false));
    }
}
