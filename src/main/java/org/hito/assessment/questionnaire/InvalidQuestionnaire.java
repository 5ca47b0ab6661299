package org.hito.assessment.questionnaire;

import java.util.List;
import org.hito.platform.InvalidData;

/** A questionnaire file with all its errors. */
public class InvalidQuestionnaire extends InvalidData {

    InvalidQuestionnaire(List<Error> errors) {
        super(errors, "problem.questionnaire-invalid");
    }
}
