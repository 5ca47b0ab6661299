package org.hito.council.session.web;

import java.util.List;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.web.RoundView;
import org.hito.council.session.AgendaStatus;
import org.hito.initiative.Initiatives;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Tells whoever closes a session what will happen to each point that it has not reached. Templates use it as {@code @untreatedPoints}. */
@Component("untreatedPoints")
public class UntreatedPoints {

    private final Initiatives initiatives;
    private final ItemTitles titles;
    private final MessageSource messages;

    UntreatedPoints(Initiatives initiatives, ItemTitles titles, MessageSource messages) {
        this.initiatives = initiatives;
        this.titles = titles;
        this.messages = messages;
    }

    /** One sentence for each point, including the one that is open. */
    public List<String> of(SessionView session) {
        return session.agenda().stream()
                .filter(it -> it.status() == AgendaStatus.WAITING || (it.open() && !it.heard()))
                .map(it -> messages.getMessage(
                        consequence(it), new Object[] {titles.say(it.title())}, LocaleContextHolder.getLocale()))
                .toList();
    }

    private String consequence(SessionView.PointView point) {
        if (point.open()) {
            return "council.session.close.counted";
        }
        if (point.last()) {
            return "council.session.close.dropped";
        }
        if (point.onlyInSession()) {
            return "council.session.close.deferred";
        }
        RoundView.Named initiative = point.initiative();
        return initiative == null || initiatives.status(initiative.id()).isActive()
                ? "council.session.close.written"
                : "council.session.close.paused";
    }
}
