package org.hito.results.change;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.round.matter.PutToVote;
import org.hito.platform.CurrentUser;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.register.CorrectionApproval;
import org.hito.register.StoredRow;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.hito.results.indicator.Target;
import org.hito.results.measurement.Measurements;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/**
 * Submits corrections and annulments of an indicator to the council if they would change how its results so far are judged.
 * This applies once it has a frozen baseline and a measurement.
 */
@Component
class IndicatorApproval implements CorrectionApproval {

    private static final List<String> MEANING = List.of("subject", "unit", "direction");

    private final Indicators indicators;
    private final Measurements measurements;
    private final BaselineChanges baselines;
    private final IndicatorChanges changes;
    private final IndicatorQuestion question;
    private final PutToVote putToVote;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;

    IndicatorApproval(
            Indicators indicators,
            Measurements measurements,
            BaselineChanges baselines,
            IndicatorChanges changes,
            IndicatorQuestion question,
            PutToVote putToVote,
            CurrentUser currentUser,
            CommunityCalendar calendar) {
        this.indicators = indicators;
        this.measurements = measurements;
        this.baselines = baselines;
        this.changes = changes;
        this.question = question;
        this.putToVote = putToVote;
        this.currentUser = currentUser;
        this.calendar = calendar;
    }

    boolean isJudged(Indicator indicator) {
        return indicator.baseline() != null && !measurements.of(indicator.id()).isEmpty();
    }

    /** All changed targets go to the council with the rest, because they may be meant in the new unit. */
    @Override
    public Optional<UUID> askToCorrect(StoredRow row, ObjectNode columns, String grounds) {
        Indicator indicator = indicators.ofTask(row.id());
        Map<String, String> meaning = MEANING.stream()
                .filter(it ->
                        columns.has(it) && !row.text(it).equals(columns.path(it).asString("")))
                .collect(Collectors.toMap(it -> it, it -> columns.path(it).asString("")));
        List<Target> targets = columns.has(IndicatorRegister.TARGETS)
                ? IndicatorRegister.targets(columns.path(IndicatorRegister.TARGETS))
                : indicator.running().targets();
        IndicatorChange change = IndicatorChange.correction(indicator, meaning, targets, grounds, currentUser.person());
        boolean pastTargets = Stream.concat(change.removedTargets().stream(), change.addedTargets().stream())
                .anyMatch(it -> !it.by().isAfter(calendar.today()));
        if (meaning.isEmpty() && !pastTargets) {
            return Optional.empty();
        }
        requireNothingPending(indicator);
        if (!isJudged(indicator)) {
            return Optional.empty();
        }
        columns.remove(MEANING).remove(IndicatorRegister.TARGETS);
        return Optional.of(ask(indicator, change));
    }

    /** The council also decides if it was ever asked about the indicator's baseline. */
    @Override
    public boolean isNeededToAnnul(StoredRow row) {
        Indicator indicator = indicators.ofTask(row.id());
        return isJudged(indicator)
                || baselines.exist(row.id())
                || changes.pending(indicator).isPresent();
    }

    @Override
    public UUID askToAnnul(StoredRow row, String grounds) {
        Indicator indicator = indicators.ofTask(row.id());
        requireNothingPending(indicator);
        return ask(indicator, IndicatorChange.annulment(indicator, grounds, currentUser.person()));
    }

    @Override
    public void requireNothingPending(StoredRow row) {
        requireNothingPending(indicators.ofTask(row.id()));
    }

    private void requireNothingPending(Indicator indicator) {
        if (baselines.pending(indicator.id()).isPresent()) {
            throw new StateConflict("problem.baseline-change-pending", indicator.name());
        }
        if (changes.pending(indicator).isPresent()) {
            throw new StateConflict("problem.indicator-change-pending", indicator.name());
        }
    }

    private UUID ask(Indicator indicator, IndicatorChange change) {
        UUID item = putToVote.execute(question.about(indicator, change));
        changes.add(indicator.initiative(), item, change);
        return item;
    }
}
