package org.hito.assurance.proof;

import java.util.List;
import org.hito.council.round.RoundAccess;
import org.hito.initiative.BesideOverview;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Leads those who may have the proof of an initiative from its page to it. */
@Component
@Order(4)
class ProofBesideOverview implements BesideOverview {

    private final InitiativeAccess access;
    private final RoundAccess rounds;
    private final MessageSource messages;

    ProofBesideOverview(InitiativeAccess access, RoundAccess rounds, MessageSource messages) {
        this.access = access;
        this.rounds = rounds;
        this.messages = messages;
    }

    @Override
    public List<Line> beside(Initiative initiative) {
        Sight sight = access.sight(initiative);
        return (sight == Sight.AUDIT || sight == Sight.TEAM) && !rounds.areClosed(initiative.id())
                ? List.of(new Line(
                        text("proof.offer.title"),
                        text("proof.beside"),
                        "/initiatives/" + initiative.id() + "/proof",
                        false))
                : List.of();
    }

    private String text(String key) {
        return messages.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}
