package org.hito.firms.deal;

import java.util.List;
import java.util.UUID;
import org.hito.firms.event.Encounter;
import org.hito.firms.event.Encounters;
import org.hito.firms.event.GuestAnswer;
import org.hito.firms.question.AskFirm;
import org.hito.firms.question.Asked;
import org.hito.initiative.OpenAtEnd;
import org.hito.platform.web.Moments;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Lists the open events that must be settled when an initiative closes. */
@Component
@Order(2)
class EncountersAtClosing implements OpenAtEnd {

    private final Encounters encounters;
    private final AskFirm ask;
    private final Moments moments;
    private final MessageSource messages;

    EncountersAtClosing(Encounters encounters, AskFirm ask, Moments moments, MessageSource messages) {
        this.encounters = encounters;
        this.ask = ask;
        this.moments = moments;
        this.messages = messages;
    }

    @Override
    public List<Open> openAtEnd(UUID initiative) {
        return encounters.of(initiative).stream()
                .filter(Encounter::open)
                .map(it -> Open.of(List.of(it.id()), open(it)))
                .toList();
    }

    /**
     * Also names the firms that cannot be mailed. Closing ends all tasks, so the user who closes the initiative must call
     * them.
     */
    private String open(Encounter it) {
        String open = text("encounter.open", it.name(), moments.day(it.firstDay()));
        List<String> toCall = encounters.guests(it.id()).stream()
                .filter(guest -> guest.answer() == GuestAnswer.YES && !ask.writes(guest.firm(), Asked.INVITATION))
                .map(guest -> guest.firm().name())
                .toList();
        return toCall.isEmpty() ? open : open + ". " + text("encounter.open.to-call", String.join(", ", toCall));
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
