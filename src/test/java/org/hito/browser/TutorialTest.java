package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.assurance.proof.UnpackedProof;
import org.hito.journey.ApiClient;
import org.hito.testing.As;
import org.hito.testing.DemoTest;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import tools.jackson.databind.JsonNode;

/** Follows the tutorial through the pages, in its order, and asserts what each section promises. */
@DemoTest
class TutorialTest {

    private static final String OWN = "Muebles del Oriente";
    private static final String HYPOTHESIS = "Formulate the hypothesis";
    private static final String ENVIRONMENT = "Assess the environment";
    private static final String ACTORS = "Identify the key actors";
    private static final String REQUIREMENT = "A favourable business environment";
    private static final String MY_TASKS = "My tasks";

    @LocalServerPort
    int port;

    @Autowired
    As as;

    private String section = "";

    @Test
    void everySectionDoesWhatItPromises(@TempDir Path folder) throws Exception {
        register();
        divideAndDraft();
        completeSteps();
        approveAMilestone();
        auditTheDecision(folder);
        clearOverdueWork();
        unblockAnInitiative();
        callTheApi();
    }

    private void register() throws IOException {
        read("2. Register an initiative");
        TutorialReader director = signIn("director").opens("Initiatives", "Register an initiative");
        director.sees("Juliana Tobón Prieto");
        PlainForm form = director.page
                .form()
                .fill("name", director.types(OWN))
                .fill("economicActivity", director.types("3110"))
                .pick("professional", "Juliana Tobón Prieto")
                .fill("secretary", "secretary");
        director.presses("Register the initiative", form.answer())
                .sees("Phase I: 0 of 6 steps", "What milestone 1 needs")
                .seesItem(HYPOTHESIS, "Open")
                .seesItem(REQUIREMENT, "Not yet answered")
                .opens("Phase II", "Identify the markets")
                .sees("Questions");
    }

    private void divideAndDraft() throws IOException {
        read("3. Divide the work and draft ahead");
        TutorialReader director = signIn("director").opensInitiative(OWN).sees("Assign", "Target date");
        PlainForm assignment = director.page
                .formTo("/identify-actors/assignment")
                .pick("responsible", "Juliana Tobón Prieto")
                .fill("target", TestClock.today().plusWeeks(1).toString());
        director.presses("Assign the step", assignment).seesItem(ACTORS, "Juliana Tobón Prieto");

        PlainForm ratings = director.opens(ENVIRONMENT).sees("High").page.form();
        Stream.of("businessCapacity", "institutionalCapacity", "politicalWill", "marketDynamics")
                .forEach(it -> ratings.choose(it, "HIGH"));
        director.presses("Save and return to the phase", ratings.answer())
                .seesItem(ENVIRONMENT, "Drafted")
                .seesItem(REQUIREMENT, "Not yet answered");

        TutorialReader colleague = signIn("professional").opens(MY_TASKS, ACTORS);
        PlainForm actors = colleague.page.form().fill("actors[0].name", colleague.types("Maderas La Ceja"));
        colleague.presses("Save and return to the phase", actors).seesItem(ACTORS, "Drafted");
    }

    private void completeSteps() throws IOException {
        read("4. Complete the steps");
        TutorialReader director = signIn("director").opensInitiative(OWN).opens(HYPOTHESIS);
        director.presses("Complete task", director.page.form().answer()).sees(ENVIRONMENT);
        // Nothing is typed here, so the required answers come from the draft.
        director.presses("Complete task", director.page.form())
                .sees("Phase I: 2 of 6 steps")
                .seesItem("All four business environment conditions are medium or high", "Met")
                .seesItem(ACTORS, "Open");

        PlainForm actors = signIn("professional")
                .opens(MY_TASKS, ACTORS)
                .sees("Complete task")
                .page
                .form();
        assertThat(actors.parameters().getFirst("actors[0].name")).isEqualTo("Maderas La Ceja");
    }

    private void approveAMilestone() throws IOException {
        read("5. Approve a milestone");
        approve("council4").sees("Construcción");
        assertThat(round(approve("chair")).path("status").asString()).isEqualTo("OPEN");
        TutorialReader last = approve("council5");
        assertApproved(last);
        assertThat(last.page.text()).contains("4 votes in favour, 1 conditional", "6 members could vote; 1 recused");
    }

    private void auditTheDecision(Path folder) throws Exception {
        read("6. Audit the decision");
        TutorialReader auditor =
                signIn("auditor").opensInitiative("Construcción").sees("As-of date");
        String overview = auditor.page.path();
        auditor.opens("History").sees("The council approved milestone 3");
        auditor.opens("Activity").sees("The council decided milestone 3 in submission 1: Approved");
        for (String member : List.of("council4", "chair", "council5")) {
            assertThat(auditor.page.listItem(as.view(member).displayName() + " voted"))
                    .contains("Milestone 3", ": Approve.");
        }
        auditor.opens("Verify integrity").sees("The history is intact");

        auditor.page.open(overview + "?at=" + TestClock.today().minusDays(1));
        auditor.sees("Voting open").opens("Back to today");
        assertThat(auditor.page.text()).contains("Milestone 3 Approved").doesNotContain("Voting open");

        auditor.opens("History", "Proof for auditors").presses("Prepare proof", auditor.page.formTo("/proof"));
        String file = await().atMost(Duration.ofMinutes(2))
                .until(() -> auditor.page.open(auditor.page.path()).link("/", "Download ("), Optional::isPresent)
                .orElseThrow();
        UnpackedProof.Verdict verdict =
                UnpackedProof.of(auditor.page.download(file), folder).verifyFromSource();
        assertThat(verdict.exitCode()).as(verdict.output()).isZero();

        auditor.opens("Home", "Who can read each initiative, and why");
    }

    private void clearOverdueWork() throws IOException {
        read("7. Clear the overdue work");
        assertThat(level("energia")).isEqualTo("AT_RISK");
        assertThat(overdue()).hasSize(3);
        TutorialReader director = signIn("director").opens(MY_TASKS, "Crear la red de montadores certificados");
        PlainVisitor page = director.page;
        director.presses("Save progress", page.formTo(page.path()).fill("progress", director.types("100")));
        director.opens(MY_TASKS, "Banco Aburrá", "Record a receipt")
                .presses("Record receipt", page.form().answer());
        director.opens(MY_TASKS, "Mediciones Bello", "Record a payment")
                .presses("Record the payment", page.form().answer());

        assertThat(overdue()).isEmpty();
        assertThat(level("energia")).isEqualTo("ON_TRACK");
    }

    private void unblockAnInitiative() throws IOException {
        read("8. Unblock an initiative");
        TutorialReader director = signIn("director").opens(MY_TASKS, "Resume the project");
        director.presses("Complete task", director.page.form().answer());
        assertThat(level("tecnologias")).isEqualTo("AT_RISK");
        TutorialReader chair =
                signIn("chair").opensInitiative("Tecnologías de la Información").opens("no quorum");
        chair.presses("Resume matter", chair.page.formTo("/resume"));
        List.of("chair", "council1", "council2").forEach(this::approve);
        assertApproved(approve("council4"));

        assertThat(get("/api/portfolio").findValuesAsString("overall"))
                .hasSize(7)
                .containsOnly("ON_TRACK");
    }

    private void callTheApi() throws IOException {
        read("9. Call the API");
        assertThat(section).contains("director:hito-demo", "/api/tokens", "/api/tasks");
        assertThat(new ApiClient(port)
                        .get("director", "/api/tasks")
                        .must(200)
                        .body()
                        .path("items"))
                .isNotEmpty();
    }

    private TutorialReader approve(String username) {
        TutorialReader member =
                signIn(username).opens(MY_TASKS, "Vote on the item").sees("Approve");
        return member.presses("Vote", member.page.formTo("/ballot").choose("vote", "APPROVE"));
    }

    /** An open vote has an outcome too, in its provisional tally. */
    private void assertApproved(TutorialReader lastVoter) {
        JsonNode round = round(lastVoter);
        assertThat(round.path("status").asString()).isEqualTo("CLOSED");
        assertThat(round.path("outcome").asString()).isEqualTo("APPROVED");
    }

    private JsonNode round(TutorialReader voter) {
        return get("/api" + voter.page.path());
    }

    private void read(String heading) throws IOException {
        section = Stream.of(
                        Files.readString(Path.of("src/docs/getting-started.md")).split("\n## ", -1))
                .filter(it -> it.startsWith(heading))
                .findFirst()
                .orElseThrow(() -> new AssertionError("The tutorial has no section " + heading))
                .replaceAll("\\s+", " ");
    }

    private TutorialReader signIn(String username) {
        assertThat(section).contains("`" + username + "`");
        return new TutorialReader(new PlainVisitor(port, as.session(username)), section);
    }

    private List<JsonNode> overdue() {
        return get("/api/inbox")
                .path("items")
                .valueStream()
                .filter(it -> it.path("overdue").asBoolean())
                .toList();
    }

    private String level(String name) {
        String id = get("/api/initiatives?q=" + name).at("/items/0/id").asString();
        return get("/api/initiatives/" + id + "/status").path("overall").asString();
    }

    private JsonNode get(String path) {
        return new ApiClient(port, as).get("director", path).must(200).body();
    }
}
