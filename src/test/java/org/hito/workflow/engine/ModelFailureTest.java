package org.hito.workflow.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchRuntimeException;

import java.util.List;
import org.camunda.bpm.engine.ProcessEngineException;
import org.junit.jupiter.api.Test;

class ModelFailureTest {

    @Test
    void anErrorInHitosCodeDoesNotBlameTheModelOrQuoteItsMessage() {
        RuntimeException own = catchRuntimeException(() -> Integer.parseInt("una respuesta"));

        for (RuntimeException thrown :
                List.of(own, new ProcessEngineException("Error while evaluating expression: ${plannedDate}", own))) {
            ModelFailure failure = ModelFailure.of(thrown).orElseThrow();
            assertThat(failure.kind()).isEqualTo(ModelFailure.Cause.OWN_CODE);
            assertThat(failure.messageKey()).isEqualTo("problem.step-failed");
            assertThat(failure.modelPart()).startsWith("NumberFormatException, ModelFailureTest.java:");
        }
    }

    @Test
    void aModelThatSkipsAGateIsStillAtFault() {
        ModelFailure failure =
                ModelFailure.of(new ModelFailure.WrongOrder("G2 before G1")).orElseThrow();

        assertThat(failure.type()).isEqualTo("model-failed");
    }
}
