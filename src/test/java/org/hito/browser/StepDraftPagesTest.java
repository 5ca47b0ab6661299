package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.initiative.Phase.MOBILISATION;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.creation.progress.StepsClient;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.Pdfs;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;

/** Two people write a step on its page while the phase moves on. */
@HitoTest
class StepDraftPagesTest {

    private static final String STEP = "assess-environment";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    private Api api;
    private Stage stage;
    private StepsClient team;
    private UUID director;
    private UUID colleague;

    @BeforeEach
    void register() {
        api = new Api(mvc, as);
        stage = creation.registered();
        team = new StepsClient(api, stage);
        director = stage.director();
        colleague = creation.member(stage, "PROFESSIONAL");
    }

    @Test
    void savingAnUntouchedPageStartsNoDraft() {
        List<String> before = team.states(MOBILISATION);

        for (String step :
                List.of(STEP, "identify-actors", "convene-actors", "benchmark-experiences", "record-commitments")) {
            assertThat(tab(director, step).press("leave")).as(step).isEqualTo(302);
        }

        assertThat(team.states(MOBILISATION)).isEqualTo(before);
    }

    @Test
    void untouchedFieldsTakeTheInitialValuesOfTheMomentWhenTheStepOpens() {
        FormTab his = tab(colleague, STEP);
        his.type("interviewFindings", "Hay demanda").autosave();

        creation.work(stage, data -> data.putArray("policies").addObject().put("name", "Plan cafetero"));
        assertThat(task().fields().toString()).contains("Hay demanda", "Plan cafetero");

        his.type("firmCount", "120").autosave();
        assertThat(task().fields().toString()).contains("Hay demanda", "Plan cafetero", "firmCount=[120]");
    }

    @Test
    void bothTextsOfAConflictReachTheTask() {
        FormTab hers = tab(director, STEP);
        tab(colleague, STEP).type("interviewFindings", "Texto de él").autosave();

        assertThat(hers.type("interviewFindings", "Texto de ella").press("leave"))
                .isEqualTo(200);
        team.draft(STEP, Map.of("firmCount", 120));
        assertThat(api.page(colleague, team.home())).contains("Hay dos versiones");
        creation.work(stage);

        assertThat(task().text("draft-review")).contains("Texto de él", "Texto de ella");
    }

    @Test
    void aTextThatComesAfterTheCompletionIsOfferedAsACorrection() {
        FormTab his = tab(colleague, STEP).type("interviewFindings", "Llegó tarde");
        creation.workUntil(stage, "identify-actors");

        assertThat(his.autosave().path("detail").asString()).contains("ya se completó");
        assertThat(his.press("draft")).isEqualTo(409);
        assertThat(his.text("late-input")).contains("Llegó tarde", "Usarlo en una corrección");
    }

    @Test
    void finishingOnesPartEndsTheTodoAndCompletesNoStep() {
        team.assign(
                204,
                director,
                STEP,
                colleague,
                creation.initiative(stage).milestone(MOBILISATION).planned());

        assertThat(tab(colleague, STEP).type("interviewFindings", "Hay demanda").press("finish"))
                .isEqualTo(422);
        FormTab his = tab(colleague, STEP);
        assertThat(his.value("interviewFindings")).isEqualTo("Hay demanda");
        Stream.of("businessCapacity", "institutionalCapacity", "politicalWill", "marketDynamics")
                .forEach(it -> his.type(it, "HIGH").type(it + "Grounds", "Lo dicen las cifras"));
        assertThat(his.press("finish")).isEqualTo(302);

        assertThat(api.page(director, "/inbox")).contains("terminó su parte de «Valorar el entorno»");

        assertThat(api.page(colleague, "/inbox")).doesNotContain("/steps/" + STEP);
        assertThat(api.page(director, team.home())).contains("terminó su parte");
        assertThat(team.states(MOBILISATION)).contains(STEP + " DRAFTED");
    }

    @Test
    void somebodyWhoTypedNothingIsNotToldOfLostChanges() {
        FormTab hers = task();
        creation.work(stage);

        assertThat(hers.press("complete")).isEqualTo(409);
        assertThat(hers.text("page")).contains("Volver a la fase").doesNotContain("Sus últimos cambios");
    }

    @Test
    void aFileIsAttachedAndARefusedOneLosesNoText() {
        assertThat(attach(415, "programa.exe", new byte[] {'M', 'Z', 0, 1})).contains("Mi texto");

        attach(302, "estudio.pdf", Pdfs.blank());

        assertThat(api.page(director, page(STEP))).contains("Mi texto", "estudio.pdf");
    }

    private String attach(int status, String name, byte[] content) {
        return Answer.of(
                mvc,
                status,
                MockMvcRequestBuilders.multipart(page(STEP))
                        .file(new MockMultipartFile("marketDynamicsEvidence", name, null, content))
                        .params(tab(colleague, STEP)
                                .type("interviewFindings", "Mi texto")
                                .type("_action", "draft")
                                .fields())
                        .with(as.visitor(colleague)));
    }

    private FormTab task() {
        return new FormTab(
                mvc,
                as.visitor(director),
                "/tasks/" + creation.open(stage).get(0).id());
    }

    private FormTab tab(UUID person, String step) {
        return new FormTab(mvc, as.visitor(person), page(step));
    }

    private String page(String step) {
        return team.home() + "/steps/" + step + "/draft";
    }
}
