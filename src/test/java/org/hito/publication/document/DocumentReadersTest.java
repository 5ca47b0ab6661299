package org.hito.publication.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.platform.MovableClock;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

/** Checks what each reader finds in the cluster's document while an initiative goes through its phases. */
@HitoTest
@AtDepth(Depth.CI)
class DocumentReadersTest {

    private static final String HYPOTHESIS = "El cacao de aroma puede triplicar su precio";
    private static final String BACKGROUND = "Hoy el grano sale sin fermentar";
    private static final String UNAPPROVED = "Aún sin aprobación del consejo";

    @Autowired
    CreationFixture fixture;

    @Autowired
    As as;

    @Autowired
    MockMvc mvc;

    @Autowired
    MovableClock clock;

    @Test
    void theCouncilReadsWhatWasSubmittedAndTheTeamAlsoWhatIsCompleted() throws IOException {
        CreationFixture.Stage stage = fixture.registered();
        DocumentReader director = reader(stage, stage.director());
        DocumentReader chair = reader(stage, fixture.chair(stage));

        fixture.workOn(stage, "formulate-hypothesis", it -> it.put("hypothesis", HYPOTHESIS));
        assertThat(director.formats(""))
                .hasSize(3)
                .allSatisfy(it -> assertThat(it)
                        .contains(HYPOTHESIS, UNAPPROVED)
                        .doesNotContain("La estrategia", "aprobado por el consejo"));
        assertThat(chair.formats("")).hasSize(3).noneMatch(it -> it.contains(HYPOTHESIS));

        fixture.completeAllSteps(stage);
        assertThat(chair.formats("")).hasSize(3).allSatisfy(it -> assertThat(it).contains(HYPOTHESIS, UNAPPROVED));

        fixture.council(stage, Vote.APPROVE);
        fixture.workOn(stage, "describe-background", it -> it.put("currentSituation", BACKGROUND));
        String approved = "Capítulo aprobado por el consejo promotor el "
                + DateTimeFormatter.ofPattern("d 'de' MMMM 'de' y", Locale.forLanguageTag("es"))
                        .format(TestClock.today());
        assertThat(director.formats(""))
                .hasSize(3)
                .allSatisfy(it -> assertThat(it)
                        .containsSubsequence(approved, HYPOTHESIS, "Antecedentes " + UNAPPROVED, BACKGROUND));
        for (List<String> copy : List.of(chair.formats(""), director.formats("?approvedOnly=true"))) {
            assertThat(copy)
                    .hasSize(3)
                    .allSatisfy(
                            it -> assertThat(it).contains(approved, HYPOTHESIS).doesNotContain(BACKGROUND, UNAPPROVED));
        }
        assertThat(director.page("")).contains("?approvedOnly=true");
        assertThat(chair.page("")).doesNotContain("?approvedOnly=true");
    }

    @Test
    void aDraftIsInNoCopy() throws IOException {
        CreationFixture.Stage stage = fixture.registered();
        new Api(mvc, as)
                .call(
                        204,
                        stage.director(),
                        "PATCH /api/initiatives/" + stage.initiative() + "/steps/formulate-hypothesis/draft",
                        Map.of("data", Map.of("hypothesis", HYPOTHESIS)));

        assertThat(reader(stage, stage.director()).formats("")).hasSize(3).noneMatch(it -> it.contains(HYPOTHESIS));
    }

    @Test
    void aPastDayHasWhatWasCompletedThen() throws IOException {
        CreationFixture.Stage stage = fixture.registered();
        LocalDate registered = TestClock.today();
        clock.advance(Duration.ofDays(3));
        fixture.workOn(stage, "formulate-hypothesis", it -> it.put("hypothesis", HYPOTHESIS));
        DocumentReader director = reader(stage, stage.director());

        assertThat(director.formats("?at=" + registered))
                .hasSize(3)
                .allSatisfy(it -> assertThat(it).contains("La oportunidad").doesNotContain(HYPOTHESIS));
        assertThat(director.formats("")).hasSize(3).allMatch(it -> it.contains(HYPOTHESIS));
    }

    @Test
    void itIsLinkedForItsReadersAndDoesNotExistForOthers() {
        CreationFixture.Stage stage = fixture.registered();
        String overview = "/initiatives/" + stage.initiative();
        String link = "class=\"document-link\"";
        Api api = new Api(mvc, as);

        assertThat(api.page(stage.director(), overview)).contains(link);
        assertThat(api.page(stage.director(), overview + "/phases/STRATEGY")).contains(link);
        for (String role : List.of("DIRECTOR", "ADMINISTRATOR")) {
            DocumentReader outsider = reader(stage, fixture.person("outsider", role));
            outsider.file(404, "pdf");
            outsider.file(404, "docx");
            Answer.of(mvc, 404, get(outsider.path()).cookie(as.cookie(outsider.person())));
        }
    }

    private DocumentReader reader(CreationFixture.Stage stage, UUID person) {
        return new DocumentReader(mvc, as, person, stage.initiative());
    }
}
