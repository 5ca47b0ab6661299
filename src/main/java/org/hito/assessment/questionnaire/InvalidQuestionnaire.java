package org.hito.assessment.questionnaire;

import java.util.List;
import org.hito.platform.problem.InvalidData;

/** Thrown when a questionnaire file is invalid. It lists all the errors. */
public class InvalidQuestionnaire extends InvalidData {

    InvalidQuestionnaire(List<Error> errors) {
        super(errors, "problem.questionnaire-invalid");
    }
}
