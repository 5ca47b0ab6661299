package org.hito.project.register;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.hito.workflow.engine.Deployments;
import org.hito.workflow.engine.Models;
import org.hito.workflow.engine.Processes;
import org.springframework.stereotype.Component;

/** Says what the project models in use can do. A chamber's own models may lack the short path or the corrections. */
@Component
public class ProjectModelFeatures {

    /** @param expectsOldOutcomes whether its stage or gate model tests for a return, and knows no correction */
    private record OwnFiles(boolean any, boolean expectsOldOutcomes) {}

    private final Map<String, OwnFiles> byDeployment = new ConcurrentHashMap<>();
    private final Deployments deployments;
    private final Models models;
    private final Processes processes;

    ProjectModelFeatures(Deployments deployments, Models models, Processes processes) {
        this.deployments = deployments;
        this.models = models;
        this.processes = processes;
    }

    /** Whether the chamber has project models or forms of its own. */
    boolean areCustomised() {
        return own().any();
    }

    /** Whether the model that a new project follows has the short path. */
    public boolean hasShortPath() {
        return models.latestId(ProjectModels.GATING)
                .filter(it -> models.hasElement(it, ProjectModels.stageOf(ProjectPath.SHORT, Gate.G2)))
                .isPresent();
    }

    /** Whether the project's own model can take it back to the stage that it has just finished. */
    public boolean allowsCorrection(Project project) {
        if (!project.path().hasStageBefore(project.gate())) {
            return true;
        }
        String flow = ProjectModels.stageOf(project.path(), project.gate()).replace("CallActivity", "Flow")
                + "Outcome_Rework";
        return !own().expectsOldOutcomes()
                && processes
                        .runningDefinition(ProjectModels.GATING, project.id().toString())
                        .filter(it -> models.hasFlow(it, flow))
                        .isPresent();
    }

    private OwnFiles own() {
        return deployments
                .latest()
                .map(it -> byDeployment.computeIfAbsent(it.id(), this::read))
                .orElse(new OwnFiles(false, false));
    }

    private OwnFiles read(String deployment) {
        Map<String, byte[]> files = deployments.ownFiles(deployment);
        return new OwnFiles(
                files.keySet().stream().anyMatch(it -> it.matches("(bpmn|forms)/project/.*(bpmn|form)")),
                Stream.of(ProjectModels.STAGE, ProjectModels.GATE)
                        .flatMap(it -> Stream.ofNullable(files.get("bpmn/project/" + it + ".bpmn")))
                        .map(it -> new String(it, StandardCharsets.UTF_8))
                        .anyMatch(it -> it.contains(GateOutcome.RECYCLE.name()) && !it.contains(GateResult.REWORK)));
    }
}
