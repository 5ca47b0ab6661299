package org.hito.firms.deal;

import java.util.List;
import java.util.UUID;
import org.hito.firms.event.FirmEvent;
import org.hito.firms.event.FirmEvents;
import org.hito.firms.event.GuestAnswer;
import org.hito.firms.question.FirmQuestionKind;
import org.hito.firms.question.FirmQuestionSender;
import org.hito.initiative.closure.OpenItemsAtClosure;
import org.hito.platform.i18n.DateFormatter;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Lists an initiative's firm events that are still open, so that the user who closes the initiative can decide what
 * happens to each.
 */
@Component
@Order(2)
class OpenFirmEventsAtClosure implements OpenItemsAtClosure {

    private final FirmEvents firmEvents;
    private final FirmQuestionSender questionSender;
    private final DateFormatter dateFormatter;
    private final MessageSource messages;

    OpenFirmEventsAtClosure(
            FirmEvents firmEvents,
            FirmQuestionSender questionSender,
            DateFormatter dateFormatter,
            MessageSource messages) {
        this.firmEvents = firmEvents;
        this.questionSender = questionSender;
        this.dateFormatter = dateFormatter;
        this.messages = messages;
    }

    @Override
    public List<OpenItem> openItems(UUID initiative) {
        return firmEvents.of(initiative).stream()
                .filter(FirmEvent::open)
                .map(it -> OpenItem.of(List.of(it.id()), open(it)))
                .toList();
    }

    /**
     * Also names the firms that cannot be mailed. Closing ends all tasks, so the user who closes the initiative must call
     * them.
     */
    private String open(FirmEvent it) {
        String open = text("encounter.open", it.name(), dateFormatter.day(it.firstDay()));
        List<String> toCall = firmEvents.guests(it.id()).stream()
                .filter(guest -> guest.answer() == GuestAnswer.YES
                        && !questionSender.reachableByMail(guest.firm(), FirmQuestionKind.INVITATION))
                .map(guest -> guest.firm().name())
                .toList();
        return toCall.isEmpty() ? open : open + ". " + text("encounter.open.to-call", String.join(", ", toCall));
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
