package org.hito.firms.deal;

import java.util.List;
import java.util.UUID;
import org.hito.firms.encounter.Encounter;
import org.hito.firms.encounter.EncounterStatus;
import org.hito.firms.encounter.Encounters;
import org.hito.firms.encounter.GuestAnswer;
import org.hito.firms.question.AskFirm;
import org.hito.firms.question.Asked;
import org.hito.initiative.BesideOverview;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.OpenAtEnd;
import org.hito.platform.web.Moments;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Beside the overview of an initiative stands how many encounters are ahead, for those who read them. */
@Component
@Order(2)
class EncountersBeside implements BesideOverview, OpenAtEnd {

    private final Encounters encounters;
    private final AskFirm ask;
    private final Moments moments;
    private final MessageSource messages;

    EncountersBeside(Encounters encounters, AskFirm ask, Moments moments, MessageSource messages) {
        this.encounters = encounters;
        this.ask = ask;
        this.moments = moments;
        this.messages = messages;
    }

    @Override
    public List<Line> beside(Initiative initiative) {
        if (!encounters.sees(initiative.id())) {
            return List.of();
        }
        return List.of(new Line(
                text("encounter.title"),
                initiative.status() == InitiativeStatus.CLOSED
                        ? text("encounter.held", held(initiative.id()))
                        : text(
                                "encounter.ahead",
                                encounters.of(initiative.id()).stream()
                                        .filter(encounters::awaited)
                                        .count()),
                "/initiatives/" + initiative.id() + "/encounters",
                false));
    }

    @Override
    public List<Open> openAtEnd(UUID initiative) {
        return encounters.of(initiative).stream()
                .filter(Encounter::open)
                .map(it -> Open.of(List.of(it.id()), open(it)))
                .toList();
    }

    /** Its end ends the tasks too, so whoever closes the initiative tells those whom no mail reaches. */
    private String open(Encounter it) {
        String open = text("encounter.open", it.name(), moments.day(it.firstDay()));
        List<String> toCall = encounters.guests(it.id()).stream()
                .filter(guest -> guest.answer() == GuestAnswer.YES && !ask.writes(guest.firm(), Asked.INVITATION))
                .map(guest -> guest.firm().name())
                .toList();
        return toCall.isEmpty() ? open : open + ". " + text("encounter.open.to-call", String.join(", ", toCall));
    }

    private long held(UUID initiative) {
        return encounters.of(initiative).stream()
                .filter(it -> it.status() == EncounterStatus.TOOK_PLACE)
                .count();
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
