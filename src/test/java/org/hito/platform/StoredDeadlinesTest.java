package org.hito.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import org.hito.council.round.CouncilScene;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** A new holiday changes the deadlines that are calculated afterwards, and none that people were already given. */
@HitoTest
class StoredDeadlinesTest {

    @Autowired
    CouncilScene scene;

    @Autowired
    CommunityProfile community;

    @Autowired
    CommunityCalendar calendar;

    @AfterEach
    void removeTheHoliday() {
        community.hold(Map.of());
    }

    @Test
    void anOpenVoteKeepsItsDeadlineWhenAHolidayIsAddedBeforeIt() {
        CouncilScene.Before open = scene.council(3);
        Instant deadline = scene.last(open).deadline();
        List<Instant> tasksDue = scene.dueOfTasks(open);
        LocalDate holiday = calendar.dayOf(deadline);

        community.hold(Map.of(CommunityProfile.DAYS_OFF, holiday.format(DateTimeFormatter.ofPattern("dd/MM/uuuu"))));

        assertThat(scene.last(scene.council(3)).deadline()).isAfter(deadline);
        assertThat(scene.last(open).deadline()).isEqualTo(deadline);
        assertThat(scene.dueOfTasks(open)).isNotEmpty().isEqualTo(tasksDue);
    }
}
