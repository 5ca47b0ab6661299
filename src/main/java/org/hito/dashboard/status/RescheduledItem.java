package org.hito.dashboard.status;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.initiative.schedule.DateMove;
import org.hito.operation.plan.YearAction;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSourceResolvable;

/**
 * A milestone, plan action or pledge whose due date was changed, with those changes, as shown in an initiative's status.
 *
 * @param name an argument for {@link StatusTexts}
 * @param moves oldest first
 */
record RescheduledItem(
        Kind kind, Object name, LocalDate due, boolean done, List<DateMove> moves, AlertVisibility rule, String url)
        implements StatusLine {

    enum Kind {
        MILESTONE(Signal.MILESTONE_POSTPONED),
        ACTION(Signal.ACTION_POSTPONED),
        /** A pledge's new date is a new agreement with the contributor, so it raises no signal. */
        PLEDGE(null);

        private final @Nullable Signal signal;

        Kind(@Nullable Signal signal) {
            this.signal = signal;
        }
    }

    /** Those of the open milestones, the running year and the outstanding pledges. */
    static List<RescheduledItem> find(StatusFacts facts) {
        return Stream.of(milestones(facts), actions(facts), pledges(facts))
                .flatMap(it -> it)
                .filter(it -> !it.moves.isEmpty())
                .toList();
    }

    private static Stream<RescheduledItem> milestones(StatusFacts facts) {
        return facts.initiative().milestones().stream()
                .filter(it -> !it.status().approved())
                .map(it -> new RescheduledItem(
                        Kind.MILESTONE,
                        it.phase(),
                        it.planned(),
                        false,
                        facts.moves().ofMilestone(it.phase()),
                        AlertVisibility.COUNCIL,
                        facts.milestonesUrl()));
    }

    private static Stream<RescheduledItem> actions(StatusFacts facts) {
        return facts.actions().stream().map(it -> of(it, facts.moves().of(it.id()), facts.url(it)));
    }

    static RescheduledItem of(YearAction action, List<DateMove> moves, String url) {
        return new RescheduledItem(
                Kind.ACTION, action.name(), action.end(), action.done(), moves, AlertVisibility.YEAR, url);
    }

    private static Stream<RescheduledItem> pledges(StatusFacts facts) {
        return facts.funding().rescheduled().stream()
                .flatMap(it -> Stream.ofNullable(it.due())
                        .map(due -> new RescheduledItem(
                                Kind.PLEDGE,
                                it.contributor(),
                                due,
                                false,
                                facts.moves().of(it.id()),
                                AlertVisibility.TEAM,
                                "/contributions/" + it.id())));
    }

    LocalDate first() {
        return moves.get(0).from();
    }

    /** The reason for the latest move. */
    @Nullable
    String grounds() {
        return moves.getLast().grounds();
    }

    /** A date that was missed and then moved stays an alert until the work is done. Its extent counts from the missed date. */
    Optional<Alert> alert(LocalDate today) {
        Signal signal = kind.signal;
        if (signal == null || done) {
            return Optional.empty();
        }
        return moves.stream()
                .filter(DateMove::wasOverdue)
                .findFirst()
                .map(it -> Alert.overdue(signal, it.from(), today, rule, url, name, due, reason()));
    }

    @Override
    public String key() {
        return "health.moved." + kind;
    }

    @Override
    public List<Object> arguments() {
        return List.of(first(), name, due, reason());
    }

    private MessageSourceResolvable reason() {
        String grounds = grounds();
        return grounds == null ? StatusTexts.phrase("moved.no-grounds") : StatusTexts.phrase("moved.grounds", grounds);
    }
}
