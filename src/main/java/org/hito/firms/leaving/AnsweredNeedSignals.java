package org.hito.firms.leaving;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.firms.leaving.EngagementSignal.Kind;
import org.hito.firms.need.AnswerKind;
import org.hito.firms.need.Need;
import org.hito.firms.need.NeedAnswer;
import org.hito.firms.need.Needs;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.stereotype.Component;

/**
 * Supplies answered needs as input for estimating which firms may leave: an answer counts as a benefit, and the firm's
 * rating of it is a further signal.
 */
@Component
class AnsweredNeedSignals implements EngagementSignalSource {

    private final Needs needs;
    private final CommunityCalendar calendar;

    AnsweredNeedSignals(Needs needs, CommunityCalendar calendar) {
        this.needs = needs;
        this.calendar = calendar;
    }

    @Override
    public List<EngagementSignal> of(UUID initiative) {
        return needs.answered(initiative).stream()
                .flatMap(it -> Stream.concat(answerSignals(it), referred(it)))
                .toList();
    }

    private static Stream<EngagementSignal> referred(Need need) {
        return need.firm() == null || need.referred() == null
                ? Stream.empty()
                : Stream.of(new EngagementSignal(
                        need.firm().id(), Kind.GOT, need.referred().day()));
    }

    private Stream<EngagementSignal> answerSignals(Need need) {
        NeedAnswer needAnswer = need.answer();
        Need.Firm firm = need.firm();
        if (needAnswer == null || needAnswer.kind() == AnswerKind.NOTHING || firm == null) {
            return Stream.empty();
        }
        EngagementSignal got = new EngagementSignal(firm.id(), Kind.GOT, calendar.dayOf(needAnswer.at()));
        NeedAnswer.Outcome outcome = needAnswer.outcome();
        if (outcome == null) {
            return Stream.of(got);
        }
        EngagementSignal answerSignal = new EngagementSignal(
                firm.id(),
                switch (outcome.content()) {
                    case CONTENT, PARTLY -> Kind.CONTENT;
                    case DISCONTENT -> Kind.DISCONTENT;
                    case NOT_TAKEN -> Kind.SAID_NO;
                },
                calendar.dayOf(outcome.at()));
        return answerSignal.kind() == Kind.SAID_NO ? Stream.of(answerSignal) : Stream.of(got, answerSignal);
    }
}
