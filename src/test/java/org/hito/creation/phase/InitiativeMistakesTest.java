package org.hito.creation.phase;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.RecordCheck;
import org.hito.audit.record.LiveTables;
import org.hito.council.item.Item;
import org.hito.council.round.ballot.CastBallot;
import org.hito.council.rule.Vote;
import org.hito.council.session.SessionMode;
import org.hito.council.session.convening.ConveneSession;
import org.hito.creation.dossier.FrozenDossiers;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.finance.MoneyFixture;
import org.hito.initiative.MilestoneStatus;
import org.hito.initiative.Phase;
import org.hito.platform.MovableClock;
import org.hito.project.proposal.ProposeProjectStart;
import org.hito.testing.Api;
import org.hito.testing.AtDepth;
import org.hito.testing.Community;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.workflow.task.command.FormCommands;
import org.hito.workflow.task.form.TaskForms;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** An initiative is renamed, annulled or marked as a trial, and a submission is recalled. */
@HitoTest
@AtDepth(Depth.CI)
class InitiativeMistakesTest {

    private static final Map<String, String> GROUNDS = Map.of("grounds", "Se hizo por error.");

    @Autowired
    ApplicationContext context;

    @Autowired
    CreationFixture fixture;

    @Autowired
    RecordCheck records;

    @Autowired
    FrozenDossiers frozen;

    @Autowired
    LiveTables tables;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    MovableClock clock;

    private MoneyFixture money;
    private Api api;
    private Stage stage;
    private UUID director;
    private String page;
    private String record;

    @BeforeEach
    void anInitiative() {
        money = new MoneyFixture(context);
        api = money.api;
        stage = money.stage;
        director = stage.director();
        page = "/initiatives/" + stage.initiative();
        record = "/records/initiative/" + stage.initiative();
    }

    @AfterEach
    void nothingDiffersFromTheAuditLog() {
        assertThat(records.findAll())
                .filteredOn(it -> it.concerns(AuditStream.initiative(stage.initiative())))
                .isEmpty();
    }

    @Test
    void theNameIsCorrectedAfterTheFirstMilestone() {
        String before = name();
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.APPROVE);
        LocalDate earlier = nextDay();
        String name = "Cacao " + UUID.randomUUID();

        assertThat(api.page(director, record + "/correct")).contains(before).doesNotContain("plannedM1");
        correct(403, money.member("PROFESSIONAL"), "name", name);
        correct(422, director, "name", "");
        correct(422, director, "opportunity", "Otra oportunidad");
        correct(200, director, "name", name);

        assertThat(name()).isEqualTo(name);
        assertThat(api.get(director, "/api" + page + "?at=" + earlier)
                        .path("name")
                        .asString())
                .isEqualTo(before);
        assertThat(frozen.of(stage.initiative()).get(0).content())
                .contains(before)
                .doesNotContain(name);
        assertThat(api.get(director, "/api/search?q=" + name).toString()).contains(page);
        assertThat(api.page(director, page + "/history")).contains(before, name);
    }

    @Test
    void aRecalledMilestoneIsCorrectedAndSubmittedAgain() {
        fixture.completeAllSteps(stage);
        String round = openRound();
        UUID chair = fixture.chair(stage);
        assertThat(api.page(director, round)).contains(round + "/recall");
        assertThat(api.page(chair, round)).doesNotContain(round + "/recall");
        recall(403, chair, round);

        assertThat(recall(200, director, round).path("status").asString()).isEqualTo("WITHDRAWN");

        recall(409, director, round);
        assertThat(fixture.initiative(stage).milestone(Phase.MOBILISATION).status())
                .isEqualTo(MilestoneStatus.PENDING);
        assertThat(api.get(chair, "/api/notices").toString()).contains(round, "Ya no hace falta votar");
        assertThat(api.page(director, page + "/history")).contains("retiró el envío 1");
        api.page(director, page);
        api.page(chair, round);
        nothingDiffersFromTheAuditLog();
        submitAgainAndApprove();
    }

    @Test
    void aMilestoneIsRecalledFromAnAgenda() {
        fixture.completeAllSteps(stage);
        String round = openRound();
        UUID session = convene();

        recall(200, director, round);

        assertThat(api.get(director, "/api" + round).path("status").asString()).isEqualTo("WITHDRAWN");
        assertThat(api.get(fixture.chair(stage), "/api/sessions/" + session).toString())
                .contains("LEFT_OUT");
        api.page(fixture.chair(stage), "/sessions/" + session);
        assertThat(records.on("/sessions/" + session)).isEmpty();
        nothingDiffersFromTheAuditLog();
        submitAgainAndApprove();
    }

    @Test
    void anAdjournedMilestoneIsRecalled() {
        fixture.completeAllSteps(stage);
        String round = openRound();
        api.call(
                200,
                fixture.chair(stage),
                "POST /api" + round + "/adjourn",
                Map.of("grounds", "Falta un estudio.", "until", money.today.plusDays(20)));

        recall(200, director, round);

        assertThat(fixture.openSteps(stage)).containsExactly("answer-remarks");
    }

    @Test
    void aSubmissionIsNotRecalledOnceSomebodyHasVoted() {
        fixture.completeAllSteps(stage);
        UUID id = fixture.openRound(stage).id();
        String round = openRound();
        fixture.as(fixture.chair(stage), () -> {
            context.getBean(CastBallot.class).execute(id, Community.ballot(Vote.APPROVE));
            return id;
        });

        assertThat(recall(409, director, round).path("detail").asString()).contains("ya votó");
        assertThat(api.page(director, round)).doesNotContain(round + "/recall");
    }

    @Test
    void aYearlyPlanIsRecalled() {
        for (int phase = 0; phase < Phase.values().length; phase++) {
            fixture.completeAllSteps(stage);
            fixture.council(stage, Vote.APPROVE);
        }
        fixture.workOn(stage, "plan-year");

        recall(200, director, openRound());

        fixture.workOn(stage, "plan-year");
        assertThat(fixture.openRound(stage).item().submission()).isEqualTo(2);
    }

    @Test
    void aRecalledYearlyReportIsSubmittedAgainInTheSameYear() {
        for (int phase = 0; phase < Phase.values().length; phase++) {
            fixture.completeAllSteps(stage);
            fixture.council(stage, Vote.APPROVE);
        }
        fixture.workOn(stage, "plan-year");
        fixture.council(stage, Vote.APPROVE);
        fixture.workUntil(stage, "report-year");
        fixture.workOn(stage, "report-year", data -> data.put("summary", "Un resumen apresurado"));
        String round = openRound();

        recall(200, director, round);

        assertThat(fixture.openSteps(stage)).contains("report-year").doesNotContain("plan-year");
        assertThat(api.get(fixture.chair(stage), "/api/tasks").toString())
                .doesNotContain(stage.initiative().toString());
        assertThat(api.page(director, page + "/history")).contains("retiró el envío del informe");
        assertThat(api.page(director, page + "/years/" + money.today.getYear())).doesNotContain("apresurado");
        nothingDiffersFromTheAuditLog();
        fixture.workOn(
                stage,
                "report-year",
                data -> assertThat(data.path("summary").asString()).contains("apresurado"));
        assertThat(fixture.openRound(stage).item().submission()).isEqualTo(2);
        fixture.council(stage, Vote.APPROVE);
        assertThat(fixture.openSteps(stage)).contains("plan-year");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRecalledProjectIsFormulatedAgainWithoutRepeatingAGate(boolean adjourned) {
        for (int phase = 0; phase < Phase.values().length; phase++) {
            fixture.completeAllSteps(stage);
            fixture.council(stage, Vote.APPROVE);
        }
        String project = proposeMacroProject();
        for (String step : List.of("decide-gate", "screen-project", "decide-gate", "formulate-project")) {
            fixture.workOn(stage, step);
        }
        String round = openRound();
        if (adjourned) {
            api.call(200, fixture.chair(stage), "POST /api" + round + "/adjourn", GROUNDS);
        }

        recall(200, director, round);

        JsonNode recalled = api.get(director, "/api" + project);
        assertThat(recalled.path("status").asString()).isEqualTo("ACTIVE");
        assertThat(recalled.path("decisions")).hasSize(2);
        assertThat(api.page(director, project + "/history")).contains("retiró el envío del proyecto");
        api.page(director, project);
        api.page(director, project + "/diagram");
        nothingDiffersFromTheAuditLog();
        fixture.workOn(stage, "formulate-project");
        assertThat(fixture.openRound(stage).item().submission()).isEqualTo(2);
        api.page(fixture.chair(stage), openRound());
        fixture.council(stage, Vote.APPROVE);
        assertThat(api.get(director, "/api" + project).path("gate").asString()).isEqualTo("G3");
    }

    @Test
    void anInitiativeIsAnnulledOnceItHasNoMoney() {
        String id = stage.initiative().toString();
        UUID auditor = fixture.person("auditor", "AUDITOR");
        String pledge = money.pledge(1_000_000);
        assertThat(api.page(director, record + "/annul"))
                .contains("con decisiones o dinero", "/contributions/" + pledge)
                .doesNotContain("name=\"grounds\"");
        JsonNode refused = api.call(409, director, "POST /api" + record + "/annul", GROUNDS);
        assertThat(refused.at("/records/0/id").asString()).isEqualTo(pledge);
        api.call(200, director, "POST /api/records/contribution/" + pledge + "/annul", GROUNDS);
        LocalDate earlier = nextDay();
        api.call(403, money.member("PROFESSIONAL"), "POST /api" + record + "/annul", GROUNDS);

        api.call(200, director, "POST /api" + record + "/annul", GROUNDS);

        assertThat(fixture.openSteps(stage)).isEmpty();
        assertThat(jdbc.sql("SELECT id_ FROM act_ru_execution WHERE business_key_ = ?")
                        .param(id)
                        .query()
                        .listOfRows())
                .isEmpty();
        for (UUID reader : List.of(director, auditor)) {
            String list = "/api/initiatives?q=" + name();
            assertThat(api.get(reader, list).path("items")).isEmpty();
            assertThat(api.get(reader, list + "&annulled=true")
                            .at("/items/0/annulled")
                            .asBoolean())
                    .isTrue();
            assertThat(api.get(reader, "/api/search?q=" + name()).toString()).doesNotContain(id);
            assertThat(api.page(reader, page))
                    .contains("Anulada", "No alcanzado")
                    .doesNotContain("por alcanzar");
            assertIsInNoReport(reader);
        }
        assertThat(api.page(director, "/initiatives?annulled=true")).contains(id, "· Anulada");
        assertThat(api.page(director, page + "?at=" + earlier)).contains(name()).doesNotContain("Anulada");
        for (String other : List.of("/initiatives", "/cockpit", "/calendar", "/")) {
            assertThat(api.page(director, other)).as(other).doesNotContain("\"" + page + "\"");
        }
        correct(409, director, "name", "Otro nombre");
        api.call(409, director, "POST /api" + page + "/trial", GROUNDS);
    }

    @Test
    void onlyThoseWhoCanMigrateFindMigrationInTheMenu() {
        String history = page + "/history";
        String link = page + "/migration";

        assertThat(api.page(director, history)).contains(link);
        assertThat(api.page(fixture.member(stage, "PROFESSIONAL"), history)).doesNotContain(link);
        assertThat(api.page(fixture.person("auditor", "AUDITOR"), history)).doesNotContain(link);
    }

    @Test
    void aTrialWithADecisionIsClosedAndLeavesTheReports() {
        fixture.completeAllSteps(stage);
        String round = openRound();
        fixture.council(stage, Vote.APPROVE);
        JsonNode refused = api.call(409, director, "POST /api" + record + "/annul", GROUNDS);
        assertThat(refused.at("/records/0/path").asString()).isEqualTo(round);
        assertThat(refused.path("detail").asString()).contains("márquela como prueba");
        assertThat(api.page(director, page))
                .containsOnlyOnce(page + "/trial")
                .containsSubsequence("Más acciones", page + "/trial", "id=\"page\"");
        assertThat(api.page(fixture.member(stage, "PROFESSIONAL"), page)).doesNotContain(page + "/trial");
        assertThat(api.page(director, "/reports")).contains(name());

        JsonNode marked = api.call(200, director, "POST /api" + page + "/trial", GROUNDS);

        assertThat(marked.path("status").asString()).isEqualTo("CLOSED");
        assertThat(marked.path("trial").asBoolean()).isTrue();
        assertThat(api.page(director, "/initiatives")).contains(name(), "De prueba");
        assertThat(api.page(director, page)).doesNotContain(page + "/trial");
        assertThat(api.get(fixture.chair(stage), "/api/notices").toString()).contains("«" + name() + "» como prueba");
        assertIsInNoReport(director);
        assertIsInNoReport(fixture.person("auditor", "AUDITOR"));
    }

    @Test
    void anExclusionWithoutItsAuditEntryIsDetected() {
        String update = "UPDATE initiative SET exclusion = ? WHERE id = ?";
        jdbc.sql(update).params("TRIAL", stage.initiative()).update();

        assertThat(records.on(page)).isNotEmpty();

        jdbc.sql(update).param(null).param(stage.initiative()).update();
    }

    private void assertIsInNoReport(UUID reader) {
        assertThat(api.page(reader, "/reports")).doesNotContain(name());
        assertThat(tables.all()).isNotEmpty().allSatisfy(table -> {
            String path = "/api/tables/" + table.name() + ".json?initiative=" + stage.initiative();
            assertThat(api.get(reader, path).toString()).as(table.name()).doesNotContain(name());
        });
    }

    private void submitAgainAndApprove() {
        assertThat(fixture.openSteps(stage)).containsExactly("answer-remarks");
        assertThat(api.page(director, "/tasks/" + fixture.open(stage).get(0).id()))
                .contains("El envío se retiró", "El envío del hito se retiró")
                .doesNotContain("devolvió");
        fixture.work(stage, data -> data.putArray("reopen").add("formulate-hypothesis"));
        fixture.completeAllSteps(stage);
        assertThat(fixture.openRound(stage).item().submission()).isEqualTo(2);
        fixture.council(stage, Vote.APPROVE);
        assertThat(fixture.initiative(stage).phase()).isEqualTo(Phase.STRATEGY);
    }

    /** Returns its page. */
    private String proposeMacroProject() {
        FormCommands commands = context.getBean(FormCommands.class);
        return "/projects/"
                + fixture.as(director, () -> {
                    TaskForms.PreparedForm form =
                            fixture.inTransaction(() -> commands.form(ProposeProjectStart.class, stage.initiative()));
                    ObjectNode data = stage.client()
                            .answer(form.schema(), form.initial())
                            .put("executionEstimate", 2_000_000_000L);
                    return commands.submit(ProposeProjectStart.class, stage.initiative(), data)
                            .id();
                });
    }

    private UUID convene() {
        Item item = fixture.openRound(stage).item();
        ConveneSession.Plan plan = new ConveneSession.Plan(
                item.body(),
                money.member("SECRETARY"),
                clock.instant().plus(Duration.ofDays(30)),
                60,
                SessionMode.IN_PERSON,
                "Sala 1",
                "Correo",
                List.of(item.id()),
                List.of());
        return fixture.as(
                fixture.chair(stage),
                () -> context.getBean(ConveneSession.class).execute(plan));
    }

    /** Moves the clock, and returns the day that has ended. */
    private LocalDate nextDay() {
        clock.moveTo(clock.instant().plus(Duration.ofDays(1)));
        return money.today;
    }

    private String name() {
        return fixture.initiative(stage).name();
    }

    private String openRound() {
        return "/rounds/" + fixture.openRound(stage).id();
    }

    private JsonNode recall(int status, UUID user, String round) {
        return api.call(status, user, "POST /api" + round + "/recall", GROUNDS);
    }

    private void correct(int status, UUID user, String field, String value) {
        api.call(
                status,
                user,
                "POST /api" + record + "/correct",
                Map.of("data", Map.of(field, value), "grounds", "Estaba mal escrito."));
    }
}
