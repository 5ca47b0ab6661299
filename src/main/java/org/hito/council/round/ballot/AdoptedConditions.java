package org.hito.council.round.ballot;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.round.Condition;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundStatus;
import org.hito.council.round.RoundTable;
import org.hito.council.rule.BallotsShown;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.platform.CurrentUser;
import org.hito.platform.i18n.DateFormatter;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/**
 * Lets a member tick the conditions that others have proposed. The question is added to the deployed form, so that votes on
 * earlier forms and a chamber's copies have it too.
 */
@Component
public class AdoptedConditions {

    public static final String KEY = "adopt";
    private static final String OWN = "conditions";

    private final RoundTable rounds;
    private final CurrentUser currentUser;
    private final DateFormatter dateFormatter;
    private final MessageSource messages;

    AdoptedConditions(RoundTable rounds, CurrentUser currentUser, DateFormatter dateFormatter, MessageSource messages) {
        this.rounds = rounds;
        this.currentUser = currentUser;
        this.dateFormatter = dateFormatter;
        this.messages = messages;
    }

    /** Only those who may vote read them, and not while the count is hidden. */
    public List<ProposedCondition> proposedTo(UUID person, Round round) {
        if (!round.open() || !round.rights().seatPermission(person).isGranted()) {
            return List.of();
        }
        Map<String, ProposedCondition> byText = new LinkedHashMap<>();
        Stream.concat(Stream.of(round).filter(it -> !it.secrecy().countIsSealed()), interrupted(round).stream())
                .flatMap(ProposedCondition::in)
                .forEach(it -> byText.putIfAbsent(it.condition().plainText(), it));
        return List.copyOf(byText.values());
    }

    /** The undecided written vote that precedes a vote in a session, if it showed its conditions. */
    private Optional<Round> interrupted(Round round) {
        if (!round.call().inSession() || round.number() == 1) {
            return Optional.empty();
        }
        return rounds.of(round.item().id()).stream()
                .filter(it -> !it.call().inSession())
                .reduce((earlier, later) -> later)
                .filter(it -> it.end().status() == RoundStatus.HELD
                        && !it.secret()
                        && it.rule().ballotsShown() != BallotsShown.AT_CLOSING);
    }

    /** The member's own conditions become optional. */
    public FormSchema addToBallot(FormSchema ballot, Round round) {
        UUID person = currentUser.get().person();
        if (person == null || ballot.field(OWN).isEmpty() || ballot.field(KEY).isPresent()) {
            return ballot;
        }
        Set<String> own = round.seatFor(person).map(RollSeat::counted).stream()
                .flatMap(it -> it.conditions().stream())
                .map(Condition::plainText)
                .collect(Collectors.toSet());
        List<FormOption> options = options(proposedTo(person, round).stream()
                .filter(it -> !own.contains(it.condition().plainText())));
        return options.isEmpty() && !mayHaveLostProposals(round)
                ? ballot
                : ballot.withChecklist(KEY, text("council.proposed.adopt"), options)
                        .withHelp(
                                KEY, text(options.isEmpty() ? "council.proposed.none" : "council.proposed.adopt.hint"))
                        .withHelp(
                                ballot.field("grounds").isPresent() ? "grounds" : KEY,
                                text("council.proposed.grounds.hint"))
                        .hiding(KEY, "=vote != \"APPROVE_WITH_CONDITIONS\"")
                        .movingAfter(KEY, "vote")
                        .allowingEmpty(OWN)
                        .withRows(OWN, 0);
    }

    public FormSchema addToBallot(FormSchema ballot, UUID item) {
        return rounds.last(item).map(it -> addToBallot(ballot, it)).orElse(ballot);
    }

    /** The conditions that a validated ballot has ticked. */
    public List<Condition> ticked(UUID item, @Nullable JsonNode answer) {
        List<String> ids = BallotSteps.named(answer);
        return ids.isEmpty()
                ? List.of()
                : rounds.last(item).stream()
                        .flatMap(it -> proposedTo(currentUser.person(), it).stream())
                        .filter(it -> ids.contains(it.id()))
                        .map(ProposedCondition::condition)
                        .toList();
    }

    /** Offers the conditions of an interrupted written vote as shared conditions of a show of hands. */
    public FormSchema addToShowOfHands(FormSchema hands, UUID item) {
        List<FormOption> options = options(beforeSession(item));
        return options.isEmpty()
                        || hands.field(OWN).isEmpty()
                        || hands.field(KEY).isPresent()
                ? hands
                : hands.withChecklist(KEY, text("council.proposed.earlier.adopt"), options)
                        .movingAfter(KEY, OWN);
    }

    public List<Condition> tickedForHands(UUID item, @Nullable JsonNode answer) {
        List<String> ids = BallotSteps.named(answer);
        return beforeSession(item)
                .filter(it -> ids.contains(it.id()))
                .map(ProposedCondition::condition)
                .toList();
    }

    private Stream<ProposedCondition> beforeSession(UUID item) {
        return rounds.last(item).flatMap(this::interrupted).stream().flatMap(ProposedCondition::in);
    }

    /** The question then stays, so that a tick on a page that was opened before is refused instead of dropped. */
    private static boolean mayHaveLostProposals(Round round) {
        return round.open()
                && !round.secrecy().countIsSealed()
                && round.roll().stream()
                        .map(RollSeat::ballot)
                        .anyMatch(it -> it != null && (it.changedAt() != null || it.withdrawnAt() != null));
    }

    private List<FormOption> options(Stream<ProposedCondition> proposed) {
        return proposed.map(it -> new FormOption(
                        it.id(), text("council.proposed.option", it.text(), dateFormatter.day(it.due()))))
                .toList();
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
