package org.hito.briefing.brief;

import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.briefing.brief.Brief.Line;
import org.hito.briefing.brief.Brief.Section;
import org.hito.briefing.brief.SubmissionReader.Previous;
import org.hito.council.condition.ConditionList;
import org.hito.council.condition.TrackedCondition;
import org.hito.council.item.Item;
import org.hito.council.round.ConditionStatus;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundList;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Builds the sections of a council member's voting brief that show the status of the remarks and conditions from the last
 * decision on the same matter.
 */
@Component
class PreviousDecisionSections {

    private final RoundList rounds;
    private final RoundAccess access;
    private final ConditionList conditions;
    private final BriefTexts texts;

    PreviousDecisionSections(RoundList rounds, RoundAccess access, ConditionList conditions, BriefTexts texts) {
        this.rounds = rounds;
        this.access = access;
        this.conditions = conditions;
        this.texts = texts;
    }

    List<Section> of(Item item, @Nullable Previous previous) {
        UUID earlier = previous == null ? item.supersedes() : previous.item();
        if (earlier == null || !access.mayReadDocuments(earlier)) {
            return List.of();
        }
        List<Line> answers = previous == null ? List.of() : previous.answers();
        return rounds.last(earlier)
                .filter(it -> it.end().outcome() != null && access.sees(it))
                .map(it -> List.of(
                        new Section(texts.get("brief.remarks"), answers.isEmpty() ? remarks(it) : answers),
                        new Section(texts.get("brief.conditions"), conditions(it))))
                .orElseGet(() -> List.of(new Section(texts.get("brief.remarks"), answers)));
    }

    private List<Line> remarks(Round round) {
        return round.remarksBySide(texts::get).stream()
                .map(it -> Line.of(it.institution(), it.grounds()))
                .toList();
    }

    private List<Line> conditions(Round round) {
        List<Line> adopted = conditions.ofRounds(List.of(round.id())).stream()
                .map(this::line)
                .toList();
        if (!adopted.isEmpty()) {
            return adopted;
        }
        return round.proposedConditions().stream()
                .map(it -> Line.of(texts.get("brief.condition.proposed"), it.text()))
                .distinct()
                .toList();
    }

    private Line line(TrackedCondition condition) {
        TrackedCondition.Evidence evidence = condition.evidence();
        return new Line(
                texts.get("status." + condition.status()),
                condition.text(),
                Stream.of(
                                texts.get("council.round.due", texts.day(condition.due())),
                                evidence == null ? "" : evidence.text(),
                                condition.status() == ConditionStatus.MET
                                        ? ""
                                        : texts.labelled("council.grounds", condition.grounds()))
                        .filter(it -> !it.isEmpty())
                        .collect(Collectors.joining(" · ")));
    }
}
