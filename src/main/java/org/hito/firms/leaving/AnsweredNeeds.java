package org.hito.firms.leaving;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.firms.leaving.FirmEvent.Kind;
import org.hito.firms.need.Answer;
import org.hito.firms.need.AnswerKind;
import org.hito.firms.need.Need;
import org.hito.firms.need.Needs;
import org.hito.platform.CommunityCalendar;
import org.springframework.stereotype.Component;

/** Supplies engagement signals from needs: an answer counts as a benefit, and the firm's rating of it is a further signal. */
@Component
class AnsweredNeeds implements FirmEvents {

    private final Needs needs;
    private final CommunityCalendar calendar;

    AnsweredNeeds(Needs needs, CommunityCalendar calendar) {
        this.needs = needs;
        this.calendar = calendar;
    }

    @Override
    public List<FirmEvent> of(UUID initiative) {
        return needs.answered(initiative).stream()
                .flatMap(it -> Stream.concat(told(it), referred(it)))
                .toList();
    }

    private static Stream<FirmEvent> referred(Need need) {
        return need.firm() == null || need.referred() == null
                ? Stream.empty()
                : Stream.of(new FirmEvent(
                        need.firm().id(), Kind.GOT, need.referred().day()));
    }

    private Stream<FirmEvent> told(Need need) {
        Answer answer = need.answer();
        Need.Firm firm = need.firm();
        if (answer == null || answer.kind() == AnswerKind.NOTHING || firm == null) {
            return Stream.empty();
        }
        FirmEvent got = new FirmEvent(firm.id(), Kind.GOT, calendar.dayOf(answer.at()));
        Answer.Outcome outcome = answer.outcome();
        if (outcome == null) {
            return Stream.of(got);
        }
        FirmEvent said = new FirmEvent(
                firm.id(),
                switch (outcome.content()) {
                    case CONTENT, PARTLY -> Kind.CONTENT;
                    case DISCONTENT -> Kind.DISCONTENT;
                    case NOT_TAKEN -> Kind.SAID_NO;
                },
                calendar.dayOf(outcome.at()));
        return said.kind() == Kind.SAID_NO ? Stream.of(said) : Stream.of(got, said);
    }
}
