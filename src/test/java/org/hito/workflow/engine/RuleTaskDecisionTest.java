package org.hito.workflow.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.builder.BusinessRuleTaskBuilder;
import org.junit.jupiter.api.Test;

class RuleTaskDecisionTest {

    private final BusinessRuleTaskBuilder task =
            Bpmn.createExecutableProcess().startEvent().businessRuleTask();

    @Test
    void aChambersTaskAppliesTheTableThatItRefersToWhateverItsDocumentationSays() {
        task.camundaDecisionRef("travel-limit").documentation("Como phase-readiness.dmn");

        assertThat(ModelSteps.decisionOf(task.getElement())).contains("travel-limit");
    }

    @Test
    void rewordedDocumentationStillNamesTheTable() {
        task.documentation("Vea\nbpmn/creation/phase-readiness.dmn.");

        assertThat(ModelSteps.decisionOf(task.getElement())).contains("phase-readiness");
    }

    @Test
    void aTaskThatNamesNoFileHasNoTable() {
        assertThat(ModelSteps.decisionOf(task.getElement())).isEmpty();
    }
}
