package org.hito.modelling.editor;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.Point;
import java.awt.Rectangle;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.Lane;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.region.TaskAssignment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.w3c.dom.Element;

/** A step can be inserted after every task of the extensible processes, and the diagram stays tidy. */
class StepInsertionTest {

    private static final Wording NAME = new Wording("Revisión jurídica", "Legal review");
    private static final StepInsertion.Condition CONDITION =
            new StepInsertion.Condition("needsPermit", Wording.same("¿Permiso?"), Wording.YES);

    static Stream<String> processes() {
        return ShippedModels.files().keySet().stream()
                .filter(it -> it.endsWith(".bpmn")
                        && TaskAssignment.isExtensible(ModelXml.id(model(it).first("process")))
                        && !StepInsertion.predecessors(model(it)).isEmpty());
    }

    @ParameterizedTest
    @MethodSource("processes")
    void theNewStepIsInItsLaneAndCoversNothing(String file) {
        for (Element previous : StepInsertion.predecessors(model(file))) {
            for (String who : List.of(Performers.of(previous), "legal")) {
                insertAndCheck(file, ModelXml.id(previous), who, null);
                insertAndCheck(file, ModelXml.id(previous), who, CONDITION);
            }
        }
    }

    @Test
    void noStepIsOfferedBetweenASubmissionAndItsVoteOrAfterTheClosing() {
        assertThat(processes().flatMap(it -> StepInsertion.predecessors(model(it)).stream()))
                .extracting(it -> it.getAttributeNS(ModelXml.CAMUNDA, "formRef"))
                .contains("map-cluster")
                .doesNotContain("report-year", "close-in-order");
    }

    @Test
    void aSecondStepOfAGroupSharesItsLaneAndGetsItsOwnId() {
        ModelXml model = model("bpmn/creation/phase-strategy.bpmn");

        new StepInsertion(model, "UserTask_MapCluster").insert(step("legal", null));
        new StepInsertion(model, "UserTask_ReworkStep").insert(step("legal", CONDITION));

        assertThat(Bpmn.readModelFromStream(new ByteArrayInputStream(model.bytes()))
                        .<Lane>getModelElementById("Lane_Juridica")
                        .getFlowNodeRefs())
                .extracting(FlowNode::getId)
                .containsExactly("UserTask_RevisionJuridica", "UserTask_RevisionJuridica2");
    }

    private static void insertAndCheck(String file, String after, String who, StepInsertion.Condition condition) {
        ModelXml model = model(file);
        new StepInsertion(model, after).insert(step(who, condition));
        assertThat(flaws(model))
                .as("after %s for %s if %s", after, who, condition)
                .isEmpty();
    }

    private static List<String> flaws(ModelXml model) {
        DiagramCanvas canvas = new DiagramCanvas(model);
        Map<String, Rectangle> nodes = model.all("*").stream()
                .filter(it -> it.getLocalName().matches(".*(Task|Gateway|Event|Activity)"))
                .collect(Collectors.toMap(ModelXml::id, canvas::bounds));
        List<String> flaws = new ArrayList<>();
        for (Element flow : model.all("sequenceFlow")) {
            List<Point> route = canvas.waypoints(flow);
            nodes.forEach((id, box) -> {
                boolean connected =
                        id.equals(flow.getAttribute("sourceRef")) || id.equals(flow.getAttribute("targetRef"));
                if (DiagramCanvas.crosses(route, grown(box, connected ? 2 : -2)) != connected) {
                    flaws.add(ModelXml.id(flow) + (connected ? " misses " : " crosses ") + id);
                }
            });
            if (IntStream.range(1, route.size())
                    .anyMatch(i -> route.get(i).x != route.get(i - 1).x && route.get(i).y != route.get(i - 1).y)) {
                flaws.add(ModelXml.id(flow) + " is diagonal");
            }
        }
        for (Element reference : model.all("flowNodeRef")) {
            Rectangle box = nodes.get(reference.getTextContent());
            if (box != null
                    && !canvas.bounds((Element) reference.getParentNode()).contains(box)) {
                flaws.add(reference.getTextContent() + " is outside its lane");
            }
        }
        if (nodes.values().stream()
                        .filter(nodes.get("UserTask_RevisionJuridica")::intersects)
                        .count()
                > 1) {
            flaws.add("the step covers a node");
        }
        return flaws;
    }

    private static Rectangle grown(Rectangle box, int margin) {
        Rectangle copy = new Rectangle(box);
        copy.grow(margin, margin);
        return copy;
    }

    private static StepInsertion.Step step(String who, StepInsertion.Condition condition) {
        return new StepInsertion.Step(NAME, NAME, "legal-review", who, Wording.same("Jurídica"), 5, condition);
    }

    private static ModelXml model(String file) {
        return new ModelXml(ShippedModels.files().get(file));
    }
}
