package org.hito.dashboard.help;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

@HitoTest
class DirectorChecklistTest {

    @Autowired
    CreationFixture fixture;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void aNewDirectorIsAskedToRegisterAnInitiative() throws Exception {
        assertThat(nextStep(fixture.person("director", "DIRECTOR"))).contains("/initiatives/new");
    }

    @Test
    void theChecklistFollowsTheWorkAndEndsWithTheFirstMilestone() throws Exception {
        Stage stage = fixture.registered();
        assertThat(nextStep(stage.director())).contains("/inbox");

        fixture.completeAllSteps(stage);

        assertThat(nextStep(stage.director())).isEmpty();
    }

    private Optional<String> nextStep(UUID director) throws Exception {
        String home = mvc.perform(get("/").with(as.visitor(director)))
                .andReturn()
                .getResponse()
                .getContentAsString();
        return Pattern.compile("(?s)checklist-title.*?aria-current=\"step\".*?href=\"([^\"]+)\"")
                .matcher(home)
                .results()
                .map(it -> it.group(1))
                .findFirst();
    }
}
