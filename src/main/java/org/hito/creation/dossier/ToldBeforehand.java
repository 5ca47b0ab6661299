package org.hito.creation.dossier;

import java.util.List;
import org.hito.workflow.correction.AnswersCorrected;

/** What a correction changes beyond the answers and nobody can take back: whoever corrects reads it before it is done. */
public interface ToldBeforehand {

    /** In sentences; nothing is changed by asking. */
    List<String> of(AnswersCorrected correction);
}
