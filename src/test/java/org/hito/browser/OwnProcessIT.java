package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.microsoft.playwright.Page;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.body.Seat;
import org.hito.council.round.RoundList;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ReleaseStatus;
import org.hito.testing.Answer;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;

/**
 * Checks that an administrator can customise a process model entirely in the browser, from the draft to migrating
 * running instances, with no restart and no file access.
 */
@ExtendWith(Browsers.class)
@AtDepth(Depth.THOROUGH)
class OwnProcessIT extends ReleaseTestBase {

    private static final String REVIEW = "Revisión jurídica";
    private static final String CONFIRM = "#confirmation button[type=submit]";

    @Autowired
    Bodies bodies;

    @Autowired
    RoundList rounds;

    @Test
    void aConditionalLegalReviewReachesRunningInitiatives() {
        CreationFixture.Stage reviewed = creation.registered();
        CreationFixture.Stage exempt = creation.registered();
        try (Visitor admin = Visitor.withSession(port, Visitor.Screen.PHONE, as.session("admin"));
                Visitor lawyer = Visitor.withSession(port, Visitor.Screen.DESK, as.session("counsel"))) {
            createGroup(admin);
            String release = draftRelease(admin);
            addReview(admin);
            approveAndActivate(admin, release, REVIEW);
            migrate(admin, reviewed);
            migrate(admin, exempt);

            assess(exempt, "MEDIUM");
            assertThat(creation.openSteps(exempt)).contains("identify-actors");
            assess(reviewed, "HIGH");
            assertThat(creation.openSteps(reviewed)).doesNotContain("identify-actors");

            lawyer.open("/inbox").press("main a:has-text('" + REVIEW + "')");
            assertThat(lawyer.text()).contains(creation.initiative(reviewed).name(), "Concepto jurídico");
            lawyer.answerEverything("No hay impedimentos legales.");
            lawyer.press("button[value=complete]");
            assertThat(creation.openSteps(reviewed)).contains("identify-actors");
        }
    }

    @Test
    void aRequestTypeMadeByGuidedStepsRunsToItsEnd() {
        CreationFixture.Stage stage = creation.registered();
        String requests = "/initiatives/" + stage.initiative() + "/requests";
        try (Visitor admin = Visitor.withSession(port, Visitor.Screen.PHONE, as.session("admin"));
                Visitor director = visitor(Visitor.Screen.DESK, stage.director());
                Visitor professional = visitor(Visitor.Screen.PHONE, addProfessional(stage))) {
            String release = draftRelease(admin);
            admin.press("a[href$='/edit']").press("a[href$='/edit/request']").assertNoPageProblems();
            admin.page.fill("[name=name]", "Patrocinio");
            admin.page.fill("[name=nameEnglish]", "Sponsorship");
            admin.page.check("[name=vote][value=ABOVE]");
            admin.page.fill("[name=voteLimit]", "5000000");
            assertThat(admin.press("button[value=save]").text()).contains("has no problems");
            approveAndActivate(admin, release, "Patrocinio");

            professional.open(requests).assertNoPageProblems();
            professional.press("a[href*='/requests/new/']").assertNoPageProblems();
            professional.page.fill("[name=purpose]", "Feria del cacao");
            professional.page.fill("[name=amount]", "8000000");
            String request =
                    professional.press("button.btn-primary[value=complete]").path();
            professional.assertNoPageProblems();

            director.open("/inbox").press("main a:has-text('Revisar la solicitud')");
            assertThat(director.text()).contains("Feria del cacao");
            director.page.check("[name=reviewDecision][value=APPROVE]");
            director.press("button.btn-primary[value=complete]");
            try (Visitor chair = visitor(Visitor.Screen.PHONE, creation.chair(stage))) {
                chair.open("/rounds/" + creation.openRound(stage).id());
                assertThat(chair.open(request + "/papers/1").text()).contains("Feria del cacao");
                chair.assertNoPageProblems();
            }
            creation.council(stage, Vote.APPROVE);

            assertThat(professional.open(request).text()).contains("Approved");
            professional.assertNoPageProblems();
            assertThat(professional.open(requests).text()).contains("Feria del cacao", "Approved");
        }
    }

    private Visitor visitor(Visitor.Screen screen, UUID person) {
        return Visitor.withSession(port, screen, as.cookie(person).getValue());
    }

    private UUID addProfessional(CreationFixture.Stage stage) {
        UUID person = creation.person("professional", "PROFESSIONAL");
        Answer.of(
                mvc,
                201,
                post("/api/initiatives/" + stage.initiative() + "/team").with(as.person(stage.director())),
                "{\"person\": \"professional-%s\", \"role\": \"PROFESSIONAL\"}".formatted(person));
        return person;
    }

    private static String draftRelease(Visitor admin) {
        return admin.open("/model-releases")
                .press("form[action$='/drafts'] button")
                .path();
    }

    private void approveAndActivate(Visitor admin, String release, String change) {
        admin.open(release).press("form[action$='/submit'] button").press(CONFIRM);
        approve(releases.get(UUID.fromString(release.substring(release.lastIndexOf('/') + 1))), change);
        admin.open(release).press("form[action$='/activate'] button").press(CONFIRM);
        assertThat(releases.active().path()).isEqualTo(release);
    }

    private static void createGroup(Visitor admin) {
        admin.open("/task-groups/new");
        admin.page.fill("[name=name]", "Oficina jurídica");
        admin.page.fill("[name=key]", "legal-office");
        admin.page.check("[name=members][value=counsel]");
        admin.press("main button.btn-primary");
    }

    private static void addReview(Visitor admin) {
        Page page = admin.page;
        admin.press("a[href$='/edit']").assertNoPageProblems();
        page.selectOption("#file-PROCESS", "bpmn/creation/phase-mobilisation.bpmn");
        admin.press("form:has(#file-PROCESS) .btn-primary").assertNoPageProblems();
        admin.press("a[href*='/change'][href$=UserTask_AssessEnvironment]").assertNoPageProblems();
        page.fill("[name=name]", REVIEW);
        page.fill("[name=nameEnglish]", "Legal review");
        page.fill("[name=instructions]", "Revise los permisos que requiere la iniciativa.");
        page.selectOption("[name=who]", "legal-office");
        page.fill("[name=dueDays]", "5");
        page.selectOption("[name=condition]", "publicResources == 'HIGH'");
        page.fill("[name='questions[0].label']", "Concepto jurídico");
        assertThat(admin.press("button[value=save]").text()).contains("Legal review", "has no problems");
    }

    private void approve(ModelRelease release, String change) {
        UUID round = rounds.last(release.item()).orElseThrow().id();
        for (Seat seat : bodies.seats(bodies.communityCouncil().orElseThrow())) {
            if (seat.holder() != null && releases.get(release.id()).status() == ReleaseStatus.SUBMITTED) {
                try (Visitor member = visitor(Visitor.Screen.DESK, seat.holder())) {
                    assertThat(member.open(release.path() + "/changes").text()).contains(change);
                    member.open("/rounds/" + round).page.check("input[name=vote][value=APPROVE]");
                    member.press("form:has(input[name=vote]) button.btn-primary");
                }
            }
        }
    }

    private static void migrate(Visitor admin, CreationFixture.Stage stage) {
        admin.open("/initiatives/" + stage.initiative() + "/migration").press("#rehearse");
        admin.page.fill("#grounds", "El consejo aprobó la revisión jurídica.");
        admin.press("#migrate");
    }

    private void assess(CreationFixture.Stage stage, String answer) {
        creation.workUntil(stage, "assess-environment");
        creation.workOn(stage, "assess-environment", answers -> answers.put("publicResources", answer));
    }
}
