package org.hito.workflow.engine;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.w3c.dom.Element;

/**
 * Checks that each step of a BPMN model is drawn in the lane of the people who do it. The engine ignores lanes, so
 * nothing else would detect a wrong one.
 */
class ModelLanesTest {

    /** The candidate groups and called processes that belong in each lane. */
    private static final Map<String, Set<String>> PERFORMERS = Map.ofEntries(
            entry("Lane_Advisers", Set.of("adviser", "advisory-opinion")),
            entry("Lane_Auditor", Set.of("owner")),
            entry("Lane_Chair", Set.of("chair")),
            entry("Lane_ChairOrSecretary", Set.of("chair,secretary", "chair,owner")),
            entry("Lane_Council", Set.of("council-approval")),
            entry("Lane_Decider", Set.of("director", "project-gate")),
            entry("Lane_Director", Set.of("director")),
            entry("Lane_Members", Set.of("seat")),
            entry("Lane_Owner", Set.of("owner")),
            entry("Lane_ProjectTeam", Set.of("director,professional,group", "project-stage", "project-short-stage")),
            entry(
                    "Lane_Team",
                    Set.of(
                            "director,professional",
                            "phase-mobilisation",
                            "phase-strategy",
                            "phase-structuring",
                            "phase-implementation")));

    static List<ModelFile> models() {
        return ModelFile.processes();
    }

    @ParameterizedTest
    @MethodSource("models")
    void everyStepIsInTheLaneOfThoseWhoDoIt(ModelFile model) {
        assertThat(model.nodes())
                .filteredOn(node -> !performer(node).isEmpty())
                .isNotEmpty()
                .allSatisfy(node -> assertThat(PERFORMERS.get(lane(model, node)))
                        .as(model.where(node))
                        .contains(performer(node)));
    }

    @ParameterizedTest
    @MethodSource("models")
    void everyNodeIsDrawnInsideItsLane(ModelFile model) {
        Diagram diagram = Diagram.of(model);

        assertThat(model.nodes())
                .filteredOn(node -> node.getParentNode().getLocalName().equals("process"))
                .isNotEmpty()
                .allSatisfy(node -> {
                    Rectangle2D lane = diagram.swimlanes().get(lane(model, node));
                    assertThat(lane.contains(diagram.shapes().get(node.getAttribute("id"))))
                            .as(model.where(node))
                            .isTrue();
                });
    }

    private static String performer(Element node) {
        return ModelFile.camunda(node, "candidateGroups") + node.getAttribute("calledElement");
    }

    private static String lane(ModelFile model, Element node) {
        List<String> lanes = model.elements("flowNodeRef").stream()
                .filter(it -> it.getTextContent().equals(node.getAttribute("id")))
                .map(it -> ((Element) it.getParentNode()).getAttribute("id"))
                .toList();
        assertThat(lanes).as("lanes of " + model.where(node)).hasSize(1);
        return lanes.get(0);
    }
}
