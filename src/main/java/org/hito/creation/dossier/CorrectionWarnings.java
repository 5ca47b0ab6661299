package org.hito.creation.dossier;

import java.util.List;
import org.hito.workflow.correction.AnswersCorrected;

/** Supplies warnings about the irreversible side effects of a correction, which the user reads before confirming it. */
public interface CorrectionWarnings {

    /** Returns the warnings as sentences, without changing anything. */
    List<String> of(AnswersCorrected correction);
}
