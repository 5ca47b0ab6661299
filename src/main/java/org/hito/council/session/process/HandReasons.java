package org.hito.council.session.process;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.hito.council.round.BallotContent;
import org.hito.council.round.Condition;
import org.hito.council.round.ballot.BallotSteps;
import org.hito.council.rule.Vote;
import org.hito.form.FieldError;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Gives each row of a show of hands its reasons, conditions and steps. A row that repeats its vote keeps those that it leaves
 * out. The shared ones go to the ticked rows, or to the only row that lacks them.
 */
final class HandReasons {

    static final String SHARED_BY = "sharedBy";

    private final ShowOfHandsForm form;
    private final Map<Integer, BallotContent> stored;
    private final List<Condition> adopted;
    private final LocalDate today;
    private final Map<Integer, BallotContent> ballots = new LinkedHashMap<>();
    private final List<FieldError> errors = new ArrayList<>();

    /**
     * Both maps are by row.
     *
     * @param adopted further shared conditions
     */
    HandReasons(
            ShowOfHandsForm form,
            Map<Integer, String> votes,
            Map<Integer, BallotContent> stored,
            List<Condition> adopted,
            LocalDate today) {
        this.adopted = adopted;
        this.form = form;
        this.stored = stored;
        this.today = today;
        votes.forEach((row, vote) -> ballots.put(row, own(row, Vote.valueOf(vote))));
        share();
        if (errors.isEmpty()) {
            ballots.forEach((row, ballot) -> {
                if (!ballot.equals(stored.get(row))) {
                    checkComplete(row, ballot);
                }
            });
        }
    }

    Map<Integer, BallotContent> ballots() {
        return ballots;
    }

    List<FieldError> errors() {
        return errors;
    }

    private BallotContent own(int row, Vote vote) {
        ShowOfHandsForm.Hand hand = form.hand(row);
        BallotContent typed = content(vote, hand.grounds(), hand.conditions(), hand.steps());
        BallotContent before = stored.get(row);
        if (before == null || !before.conditions().equals(typed.conditions())) {
            checkDates("hands[" + row + "].conditions", hand.conditions());
        }
        if (before == null || before.vote() != vote) {
            return typed;
        }
        // An empty list of steps was sent on purpose.
        return overlay(before, typed).withSteps(hand.steps() == null ? before.steps() : typed.steps());
    }

    private void share() {
        checkDates("conditions", form.conditions());
        List<Integer> ticked = Stream.ofNullable(form.sharedBy())
                .flatMap(List::stream)
                .map(Integer::valueOf)
                .toList();
        List<Integer> rows = ticked.isEmpty()
                ? ballots.keySet().stream().filter(this::lacksShared).toList()
                : ticked;
        List<Vote> votes = rows.stream()
                .map(it -> ballots.containsKey(it) ? ballot(it).vote() : Vote.APPROVE)
                .toList();
        boolean unused = (shared(Vote.RETURN).grounds() != null && votes.isEmpty())
                || (!shared(Vote.RETURN).steps().isEmpty() && !votes.contains(Vote.RETURN))
                || (!shared(Vote.APPROVE_WITH_CONDITIONS).conditions().isEmpty()
                        && !votes.contains(Vote.APPROVE_WITH_CONDITIONS));
        if (ticked.isEmpty() && rows.size() > 1) {
            errors.add(error(SHARED_BY, "hands-shared-by-whom"));
        } else if (unused || votes.contains(Vote.APPROVE)) {
            errors.add(error(SHARED_BY, "hands-shared-unused"));
        } else {
            rows.forEach(this::giveShared);
        }
    }

    private boolean lacksShared(int row) {
        BallotContent own = ballot(row);
        BallotContent shared = shared(own.vote());
        return (shared.grounds() == null
                        ? own.steps().isEmpty() && !shared.steps().isEmpty()
                        : own.grounds() == null)
                || (own.conditions().isEmpty() && !shared.conditions().isEmpty());
    }

    /** A tick replaces what was stored, but nothing that has just been typed into the row. */
    private void giveShared(int row) {
        BallotContent own = ballot(row);
        BallotContent before = stored.getOrDefault(row, new BallotContent(own.vote(), null, List.of()));
        BallotContent shared = shared(own.vote());
        boolean twice = (shared.grounds() != null
                        && own.grounds() != null
                        && !own.grounds().equals(before.grounds()))
                || (!shared.conditions().isEmpty()
                        && !own.conditions().isEmpty()
                        && !own.conditions().equals(before.conditions()));
        if (form.sharedBy() == null || form.sharedBy().isEmpty()) {
            ballots.put(row, overlay(shared, own));
        } else if (twice) {
            errors.add(error("hands[" + row + "].grounds", "hands-shared-and-own"));
        } else {
            ballots.put(row, overlay(own, shared));
        }
    }

    /** A row that follows the common vote shows no other field, so its error is on the vote. */
    private void checkComplete(int row, BallotContent ballot) {
        // As on a member's own ballot, adopting conditions needs no reasons.
        boolean onlyAdopts = !ballot.conditions().isEmpty() && adopted.containsAll(ballot.conditions());
        boolean noGrounds = ballot.vote().needsGrounds() && ballot.grounds() == null && !onlyAdopts;
        if (noGrounds
                || (ballot.vote() == Vote.APPROVE_WITH_CONDITIONS
                        && ballot.conditions().isEmpty())) {
            String at = "hands[" + row + "].";
            errors.add(
                    form.hand(row).vote() == null
                            ? error(at + "vote", "hands-incomplete")
                            : FieldError.of(at + (noGrounds ? "grounds" : "conditions"), "required"));
        }
    }

    private void checkDates(String list, @Nullable List<ShowOfHandsForm.Row> conditions) {
        for (int i = 0; conditions != null && i < conditions.size(); i++) {
            if (conditions.get(i).due().isBefore(today)) {
                errors.add(FieldError.notBefore(list + "[" + i + "].due", today));
            }
        }
    }

    private BallotContent ballot(int row) {
        return Objects.requireNonNull(ballots.get(row));
    }

    private BallotContent shared(Vote vote) {
        List<ShowOfHandsForm.Row> conditions = Stream.concat(
                        adopted.stream().map(it -> new ShowOfHandsForm.Row(it.text(), it.due())),
                        Stream.ofNullable(form.conditions()).flatMap(List::stream))
                .toList();
        return content(vote, form.grounds(), conditions, form.steps());
    }

    /** Only the answers that go with the vote. */
    private static BallotContent content(
            Vote vote,
            @Nullable String grounds,
            @Nullable List<ShowOfHandsForm.Row> conditions,
            @Nullable JsonNode steps) {
        return new BallotContent(
                        vote,
                        grounds == null || grounds.isBlank() || !vote.needsGrounds() ? null : grounds.strip(),
                        conditions == null || vote != Vote.APPROVE_WITH_CONDITIONS
                                ? List.of()
                                : conditions.stream()
                                        .map(it -> new Condition(it.text().strip(), it.due()))
                                        .toList())
                .withSteps(BallotSteps.named(steps));
    }

    private static BallotContent overlay(BallotContent base, BallotContent top) {
        return new BallotContent(
                        top.vote(),
                        top.grounds() == null ? base.grounds() : top.grounds(),
                        top.conditions().isEmpty() ? base.conditions() : top.conditions())
                .withSteps(top.steps().isEmpty() ? base.steps() : top.steps());
    }

    static FieldError error(String field, String kind) {
        return new FieldError(field, "option", Map.of("kind", kind));
    }
}
