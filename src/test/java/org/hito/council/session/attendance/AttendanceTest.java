package org.hito.council.session.attendance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.item.MatterType;
import org.hito.council.item.Question;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.round.RollSeat;
import org.hito.council.round.insession.NoteAttendance;
import org.hito.council.round.lifecycle.OpenRound;
import org.hito.council.round.matter.OpenItem;
import org.hito.council.rule.RuleMessage;
import org.hito.council.rule.RulePack;
import org.hito.council.rule.Tally;
import org.hito.platform.problem.StateConflict;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tests how attendance determines the quorum of a vote at a council session, and that a written vote takes no
 * attendance.
 */
@HitoTest
class AttendanceTest {

    @Autowired
    CouncilFixture fixture;

    @Autowired
    OpenItem openItem;

    @Autowired
    OpenRound openRound;

    @Autowired
    NoteAttendance noteAttendance;

    @Autowired
    TransactionTemplate transaction;

    @Test
    void aBoardsQuorumFollowsArrivalsAndDepartures() {
        SubmittedMilestone council = fixture.council(5, RulePack.COMMERCIAL_CODE_BOARDS.rule(), List.of());
        UUID item = inSession(council);
        assertThat(fixture.last(item).call().inSession()).isTrue();
        assertThat(fixture.last(item).tally().quorum()).isFalse();
        note(item, Set.copyOf(council.seats().subList(0, 3)));
        Tally three = fixture.last(item).tally();
        assertThat(three.quorum()).isTrue();
        assertThat(three.present()).isEqualTo(3);
        assertThat(three.cast()).isZero();
        note(item, Set.copyOf(council.seats().subList(0, 2)));
        assertThat(fixture.last(item).tally().quorum()).isFalse();
        assertThat(fixture.last(item).open()).isTrue();
        assertThat(fixture.last(item).tally().verdict())
                .containsExactly(RuleMessage.of("council.tally.lapsed.present", 2, 5, 3));
    }

    @Test
    void aWrittenVoteHasNoAttendance() {
        SubmittedMilestone council = fixture.council(3);
        assertThatThrownBy(() -> note(council.item(), Set.of())).isInstanceOf(StateConflict.class);
    }

    private UUID inSession(SubmittedMilestone council) {
        return fixture.as(
                council.director(),
                () -> transaction.execute(status -> {
                    UUID item = openItem.execute(new Question(
                            council.body(),
                            MatterType.MOTION,
                            null,
                            null,
                            1,
                            "Sede de la feria",
                            "Un asunto estratégico",
                            List.of(),
                            List.of(),
                            council.director()));
                    openRound.execute(item, true);
                    return item;
                }));
    }

    private void note(UUID item, Set<UUID> attending) {
        Map<UUID, UUID> sitting = fixture.last(item).roll().stream()
                .filter(it -> attending.contains(it.seat()))
                .collect(Collectors.toMap(RollSeat::seat, RollSeat::holder));
        transaction.executeWithoutResult(
                status -> noteAttendance.execute(fixture.last(item).id(), sitting));
    }
}
