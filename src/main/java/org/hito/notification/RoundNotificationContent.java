package org.hito.notification;

import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.item.FrozenText;
import org.hito.council.item.Item;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.platform.web.DateFormatter;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Builds the content that all notifications about council votes share, such as the title and the deadline. */
@Component
class RoundNotificationContent {

    private final RoundList rounds;
    private final Bodies bodies;
    private final Initiatives initiatives;
    private final ItemTitles titles;
    private final DateFormatter dateFormatter;
    private final MessageSource texts;

    RoundNotificationContent(
            RoundList rounds,
            Bodies bodies,
            Initiatives initiatives,
            ItemTitles titles,
            DateFormatter dateFormatter,
            MessageSource texts) {
        this.rounds = rounds;
        this.bodies = bodies;
        this.initiatives = initiatives;
        this.titles = titles;
        this.dateFormatter = dateFormatter;
        this.texts = texts;
    }

    Optional<Round> find(UUID item, UUID round) {
        return rounds.last(item).stream()
                .flatMap(last -> rounds.of(last).stream())
                .filter(it -> it.id().equals(round))
                .findFirst();
    }

    /** Voting pauses while the initiative is on hold. */
    boolean atWork(Round round) {
        UUID initiative = round.item().initiative();
        return initiative == null || initiatives.get(initiative).atWork();
    }

    NotificationContent of(Round round, Set<UUID> readers, String messageKey) {
        Item item = round.item();
        UUID initiative = item.initiative();
        return NotificationContent.of(readers, messageKey, "/rounds/" + round.id())
                .with("item", titles.say(item.title()))
                .with(
                        "initiative",
                        initiative == null
                                ? null
                                : initiatives
                                        .find(initiative)
                                        .map(Initiative::name)
                                        .orElse(null))
                .with("asked", item.aboutRequest() ? String.join("; ", FrozenText.firstList(item.text())) : null)
                .withholding("asked", round::documentsHiddenFrom)
                .with("body", bodies.get(item.body()).nameAt(round.end().at()))
                .with(
                        "ballot",
                        round.secret()
                                ? texts.getMessage("council.secret", null, LocaleContextHolder.getLocale())
                                : null);
    }

    NotificationContent withDeadline(NotificationContent notificationContent, Round round) {
        return notificationContent.with("deadline", dateFormatter.moment(round.deadline()));
    }
}
