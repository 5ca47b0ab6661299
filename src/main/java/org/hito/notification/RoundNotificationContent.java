package org.hito.notification;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.item.Item;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundList;
import org.hito.council.round.matter.EarlierSubmissions;
import org.hito.council.round.matter.ItemSummaries;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.platform.i18n.DateFormatter;
import org.jspecify.annotations.Nullable;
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
    private final ItemSummaries summaries;
    private final EarlierSubmissions earlierSubmissions;
    private final RoundAccess access;

    RoundNotificationContent(
            RoundList rounds,
            Bodies bodies,
            Initiatives initiatives,
            ItemTitles titles,
            DateFormatter dateFormatter,
            MessageSource texts,
            ItemSummaries summaries,
            EarlierSubmissions earlierSubmissions,
            RoundAccess access) {
        this.access = access;
        this.rounds = rounds;
        this.bodies = bodies;
        this.initiatives = initiatives;
        this.titles = titles;
        this.dateFormatter = dateFormatter;
        this.texts = texts;
        this.summaries = summaries;
        this.earlierSubmissions = earlierSubmissions;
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
        return initiative == null || initiatives.get(initiative).isActive();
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
                .with("asked", item.aboutRequest() ? asked(item) : null)
                .withholding("asked", person -> access.isRecused(person, item.id()))
                .with("body", bodies.get(item.body()).nameAt(round.end().at()))
                .with(
                        "ballot",
                        round.secret()
                                ? texts.getMessage("council.secret", null, LocaleContextHolder.getLocale())
                                : null);
    }

    /** For those who have yet to vote: also what is asked, whether it was submitted before, and the deadline. */
    NotificationContent callToVote(Round round, Set<UUID> readers, String messageKey) {
        Item item = round.item();
        boolean again =
                item.submission() > 1 || earlierSubmissions.lastDecided(item).isPresent();
        return of(round, readers, messageKey)
                .with("asked", item.aboutRequest() ? null : asked(item))
                .with(
                        "submission",
                        texts.getMessage(
                                again ? "notification.submission.again" : "notification.submission.first",
                                null,
                                LocaleContextHolder.getLocale()))
                .with("deadline", dateFormatter.moment(round.deadline()));
    }

    private @Nullable String asked(Item item) {
        List<String> lines = summaries.of(item);
        return lines.isEmpty() ? null : String.join("; ", lines).replace(".; ", ". ");
    }
}
