package org.hito.workflow.logic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hito.workflow.logic.ChangedPhase.AMOUNT;
import static org.hito.workflow.logic.ChangedPhase.CHECKBOX;
import static org.hito.workflow.logic.ChangedPhase.NOTES;
import static org.hito.workflow.logic.ChangedPhase.asking;
import static org.hito.workflow.logic.ChangedPhase.table;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.util.function.Consumer;
import org.camunda.bpm.engine.RuntimeService;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.Answer;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.hito.workflow.correction.CorrectForm;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.node.ObjectNode;

@AtDepth(Depth.CI)
class CustomLogicEvaluatorIT extends ReleaseTestBase {

    private static final String NEXT = "assess-environment";
    private static final String DATE = "{'type':'datetime','subtype':'date','key':'start','dateLabel':'Inicio'}";
    private static final String ZONE =
            "{'type':'radio','key':'zone','label':'Zona','values':[{'label':'Urbana','value':'CITY'},{'label':'Rural','value':'LAND'}]}";

    @Autowired
    RuntimeService runtime;

    @Autowired
    FormEntries entries;

    @Autowired
    CorrectForm correctForm;

    @Autowired
    History history;

    @Test
    void anInclusiveGatewayFollowsEachKindOfAnswerAndTheEngineStoresNone() {
        activate(asking(CHECKBOX, AMOUNT, DATE, ZONE)
                .branch(
                        "inclusiveGateway",
                        "needsPermit",
                        "amount == 5000000000",
                        "start < '2020-06-01'",
                        "zone == 'LAND'")
                .files());

        assertThat(creation.openSteps(answered(it -> {}))).containsExactly(NEXT);
        assertThat(creation.openSteps(
                        answered(it -> it.put("start", "2020-05-31").put("zone", "LAND"))))
                .containsExactlyInAnyOrder("extra2", "extra3");
        Stage stage = answered(
                it -> it.put("needsPermit", true).put("amount", 5_000_000_000L).put("start", "2020-06-01"));
        creation.workOn(stage, "extra0");
        assertThat(creation.openSteps(stage)).containsExactly("extra1");
        creation.work(stage);
        assertThat(creation.openSteps(stage)).containsExactly(NEXT);
        assertThat(runtime.createVariableInstanceQuery()
                        .variableNameIn("needsPermit", "amount", "start", "zone")
                        .count())
                .isZero();
    }

    @Test
    void aFlowThatLeavesATaskFollowsItsCondition() {
        activate(asking(CHECKBOX)
                .branch("exclusiveGateway", "needsPermit")
                .replace(
                        "sourceRef='Split' targetRef='UserTask_Extra0'",
                        "sourceRef='UserTask_Ask' targetRef='UserTask_Extra0'")
                .replace("id='UserTask_Ask'", "id='UserTask_Ask' default='UserTask_Ask_Split'")
                .files());

        assertThat(creation.openSteps(answered(it -> it.put("needsPermit", true))))
                .containsExactly("extra0");
        assertThat(creation.openSteps(answered(it -> {}))).containsExactly(NEXT);
    }

    @Test
    void aLaterRoundReadsReworkedAndEarlierAnswers() {
        activate(asking(CHECKBOX, AMOUNT)
                .decide(table("amount", "integer", "> 5", "<= 5"))
                .after("ServiceTask_CheckMobilisation")
                .branch("exclusiveGateway", "needsPermit and risk == 'R0'")
                .files());
        Stage stage = answered(it -> it.put("amount", 1));

        returnAndReopen(stage, "ask");
        creation.work(stage, it -> it.put("needsPermit", true).put("amount", 9));
        assertThat(creation.openSteps(stage)).containsExactly("extra0");

        returnAndReopen(stage, "formulate-hypothesis");
        creation.work(stage);
        assertThat(creation.openSteps(stage)).containsExactly("extra0");
    }

    @Test
    void aTableOfTheInstancesOwnReleaseDecidesAndIsLogged() {
        activate(asking(AMOUNT)
                .decide(table("amount", "integer", "> 5", "<= 5"))
                .branch("exclusiveGateway", "risk == 'R0'")
                .files());
        assertThat(creation.openSteps(answered(it -> {}))).as("no rule matches").containsExactly(NEXT);
        Stage stage = creation.registered();
        creation.work(stage);
        activate(asking(DATE)
                .decide(table("start", "date", "date and time(\"2020-06-01T00:00:00\")"))
                .branch("exclusiveGateway", "risk == 'R0'")
                .files());

        creation.work(stage, it -> it.put("amount", 5_000_000_000L));

        assertThat(creation.openSteps(stage)).containsExactly("extra0");
        HistoryEntry entry = history.find(
                        AuditStream.initiative(stage.initiative()), "process.table-evaluated", "element", "Risk")
                .orElseThrow();
        assertThat(entry.reference()).startsWith("risk-class:");
        assertThat(String.valueOf(entry.data())).contains("amount=5000000000", "rules=[Rule0]", "result=R0");
        assertThat(page(stage, "/initiatives/" + stage.initiative() + "/history"))
                .contains("del paso «Clasificar»");
        assertThat(creation.openSteps(answered(it -> it.put("start", "2020-06-01"))))
                .containsExactly("extra0");
    }

    @Test
    void readOnlyFieldsShowCorrectedAnswersButADecidingAnswerCannotBeCorrected() {
        activate(asking(CHECKBOX, NOTES, ZONE)
                .branch("exclusiveGateway", "needsPermit")
                .form(
                        "extra0",
                        NOTES.replace("}", ",'readonly':true}"),
                        "{'type':'textfield','key':'zone','label':'Zona','readonly':true}",
                        AMOUNT)
                .files());
        Stage stage = answered(
                it -> it.put("needsPermit", true).put("notes", "Junto al río").put("zone", "LAND"));
        String task = "/tasks/" + creation.open(stage).get(0).id();
        assertThat(page(stage, task)).contains("Junto al río", "Rural");

        correct(stage, it -> it.put("notes", "Junto al lago"));

        assertThat(page(stage, task)).contains("Junto al lago");
        assertThatThrownBy(() -> correct(stage, it -> it.put("needsPermit", false)))
                .hasMessage("problem.correction-decides-path");
        assertThat(creation.work(stage)).isEqualTo("extra0");
    }

    @Test
    void anExternalTaskWaitsVisibly() {
        activate(asking(NOTES).external().files());

        Stage stage = answered(it -> {});

        assertThat(creation.openSteps(stage)).isEmpty();
        assertThat(page(stage, "/initiatives/" + stage.initiative()))
                .contains("Crear centro de costo", "Sistema externo");
        assertThat(Answer.of(mvc, 200, get("/incidents").with(as.visitor("admin"))))
                .contains("Crear centro de costo", "erp-centre");
    }

    private Stage answered(Consumer<ObjectNode> answers) {
        Stage stage = creation.registered();
        creation.work(stage);
        creation.workOn(stage, "ask", it -> answers.accept(it.removeAll()));
        return stage;
    }

    private void returnAndReopen(Stage stage, String form) {
        creation.completeAllSteps(stage);
        creation.council(stage, Vote.RETURN);
        creation.workOn(stage, "answer-remarks", it -> it.putArray("reopen").add(form));
    }

    private void correct(Stage stage, Consumer<ObjectNode> change) {
        FormEntry entry =
                entries.newestAbout(stage.initiative().toString(), "ask").orElseThrow();
        ObjectNode data = entry.data().deepCopy().put("correctionGrounds", "Se anotó por error");
        change.accept(data);
        creation.as(
                stage.director(),
                () -> creation.inTransaction(() -> {
                    correctForm.execute(entry, data, true);
                    return data;
                }));
    }

    private String page(Stage stage, String path) {
        return Answer.of(mvc, 200, get(path).with(as.visitor(stage.director())));
    }
}
