package org.hito.journey.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.journey.recording.Chamber.find;
import static org.hito.journey.recording.Chamber.id;
import static org.hito.journey.recording.Chamber.json;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.hito.journey.DemoUserDriver;
import org.hito.testing.ChangedProcess;
import tools.jackson.databind.JsonNode;

/**
 * The council approves a model release with a new request type, and with a legal review and an external task in phase II.
 * "Cacao" has passed that point when it is migrated, so it gets a catch-up task. "Lácteos" and "Miel" are migrated earlier in the
 * phase, and then wait for the external task.
 */
record ModelScenario(Chamber chamber) {

    /** The answers to the guided editor's form for a new request type. */
    private static final String PURCHASE = "_action=save&name=Compra&nameEnglish=Purchase"
            + "&starters=director&starters=professional"
            + "&review=ABOVE&reviewLimit=5000000&who=director&vote=ABOVE&voteLimit=20000000";

    void play() throws Exception {
        String cocoa = inPhaseTwo("Cacao del Magdalena", "submit-milestone");
        String dairy = inPhaseTwo("Lácteos del Norte", "write-narrative");
        String honey = inPhaseTwo("Miel del Suroeste", "write-narrative");
        String group = "{data: {name: 'Oficina jurídica', key: 'juridica', members: ['secretary']}}";
        chamber.post("admin", "/api/task-groups", group, 201);

        String release = draft(changedStrategy());
        String editor = "/model-releases/" + release + "/edit/request";
        new PageSession(chamber.url(), "admin").submit(editor, editor, PURCHASE);
        activate(release);

        String migration = "{release: '%s', grounds: 'Rige el nuevo proceso', skipped: 'CATCH_UP'}".formatted(release);
        for (String initiative : List.of(cocoa, dairy, honey)) {
            chamber.post("director", "/api/initiatives/" + initiative + "/migration", migration, 200);
        }
        for (String initiative : List.of(dairy, honey)) {
            chamber.answer(initiative, "write-narrative", "{}");
            chamber.work("secretary", initiative, "{}");
        }
    }

    private String inPhaseTwo(String name, String step) {
        String initiative = chamber.register(name, 1);
        chamber.workUntil(initiative, step);
        return initiative;
    }

    /** Returns the id of a draft that has the files of the active release and the added ones. */
    private String draft(Map<String, byte[]> added) throws Exception {
        JsonNode releases = chamber.get("admin", "/api/model-releases").path("items");
        String active = "/api/model-releases/" + id(find(releases, "/status", "ACTIVE"));
        Map<String, byte[]> files = new TreeMap<>();
        for (JsonNode name : chamber.get("admin", active).path("files")) {
            files.put(name.asString(), chamber.client().bytes("admin", active + "/file?name=" + name.asString()));
        }
        files.putAll(added);
        JsonNode draft = chamber.client()
                .uploadFile("admin", "/api/model-releases", "release.zip", zip(files))
                .must(201)
                .body();
        assertThat(draft.path("problems")).isEmpty();
        return id(draft);
    }

    private void activate(String release) {
        String path = "/api/model-releases/" + release;
        String round = chamber.post("admin", path + "/submit", "{grounds: 'La cámara exige un concepto jurídico'}", 200)
                .path("round")
                .asString();
        for (String person : DemoUserDriver.COUNCIL) {
            if (chamber.get("admin", path).path("status").asString().equals("SUBMITTED")) {
                chamber.client()
                        .put(person, "/api/rounds/" + round + "/ballot", json("{data: {vote: 'APPROVE'}}"))
                        .must(200);
            }
        }
        chamber.post("admin", path + "/activate", "{}", 200);
        chamber.issued()
                .putObject("release")
                .put("id", release)
                .set("hash", chamber.get("admin", path).path("hash"));
    }

    private static Map<String, byte[]> changedStrategy() {
        return new ChangedProcess("creation/phase-strategy")
                .step(
                        "UserTask_WriteNarrative",
                        "legal-review",
                        "camunda:candidateGroups=\"juridica\" camunda:dueDate=\"P5D\"")
                .reminder("Task_legal-review", "P3D", "remindDelegate", "")
                .replace("sourceRef=\"Task_legal-review\"", "sourceRef=\"ServiceTask_Erp\"")
                .replace("<bpmn:outgoing>Flow_WriteNarrative_SubmitMilestone<", "<bpmn:outgoing>To_Erp<")
                .replace("<bpmn:userTask id=\"UserTask_SubmitMilestone\"", """
                        <bpmn:serviceTask id="ServiceTask_Erp" name="Crear centro de costo" camunda:type="external" camunda:topic="erp-cost-centre">
                          <bpmn:extensionElements><camunda:inputOutput>
                            <camunda:inputParameter name="reference">${initiativeReference}</camunda:inputParameter>
                            <camunda:outputParameter name="costCentre">${costCentre}</camunda:outputParameter>
                          </camunda:inputOutput></bpmn:extensionElements>
                          <bpmn:incoming>To_Erp</bpmn:incoming><bpmn:outgoing>Flow_WriteNarrative_SubmitMilestone</bpmn:outgoing>
                        </bpmn:serviceTask>
                        <bpmn:sequenceFlow id="To_Erp" sourceRef="Task_legal-review" targetRef="ServiceTask_Erp"/>
                        <bpmn:userTask id="UserTask_SubmitMilestone\"""")
                .bytes();
    }

    private static byte[] zip(Map<String, byte[]> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }
}
