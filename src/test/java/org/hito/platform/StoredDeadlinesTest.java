package org.hito.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.hito.council.round.CouncilFixture;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.CommunityProfile;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

/** Checks that a new holiday affects deadlines calculated afterwards, but not those that were already set. */
@HitoTest
class StoredDeadlinesTest {

    @Autowired
    CouncilFixture fixture;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CommunityCalendar calendar;

    @Test
    void anOpenVoteKeepsItsDeadlineWhenAHolidayIsAddedBeforeIt() throws Exception {
        CouncilFixture.SubmittedMilestone open = fixture.council(3);
        Instant deadline = fixture.last(open).deadline();
        List<Instant> tasksDue = fixture.taskDueDates(open);
        LocalDate holiday = calendar.dayOf(deadline);

        mvc.perform(post("/community")
                        .param(CommunityProfile.DAYS_OFF, holiday.format(DateTimeFormatter.ofPattern("dd/MM/uuuu")))
                        .with(as.visitor("admin"))
                        .with(csrf()))
                .andExpect(status().is3xxRedirection());

        assertThat(fixture.last(fixture.council(3)).deadline()).isAfter(deadline);
        assertThat(fixture.last(open).deadline()).isEqualTo(deadline);
        assertThat(fixture.taskDueDates(open)).isNotEmpty().isEqualTo(tasksDue);
    }
}
