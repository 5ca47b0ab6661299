package org.hito.workflow.validation;

import java.util.Objects;
import java.util.Optional;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperties;

/** Reads the extension properties that Hito gives a meaning on a user task. */
public final class ExtensionProperties {

    /** The ids of other tasks, whose people may not do this one. */
    public static final String DIFFERENT_FROM = "differentFrom";

    private static final String REVIEW = "review";

    private ExtensionProperties() {}

    static boolean isReview(FlowNode task) {
        return value(task, REVIEW).filter(it -> !it.matches("(?i)false|no")).isPresent();
    }

    static Optional<String> value(FlowNode task, String name) {
        return StandardSteps.extensions(task)
                .filter(CamundaProperties.class::isInstance)
                .flatMap(it -> ((CamundaProperties) it).getCamundaProperties().stream())
                .filter(it ->
                        name.equals(Objects.toString(it.getCamundaName(), "").strip()))
                .map(it -> Objects.toString(it.getCamundaValue(), "").strip())
                .reduce((first, second) -> first + "," + second);
    }
}
