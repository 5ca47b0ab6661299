package org.hito.council.round.recusal;

import org.hito.council.round.RoundAccess;
import org.hito.document.DocumentView;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.document.DocumentReadRule;
import org.hito.platform.problem.NotAllowed;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Denies a recused council member access to the initiative's files. */
@Component
@Order(DocumentReadRule.EXPLAINED_REFUSAL)
class RecusalDocumentRule implements DocumentReadRule {

    private final RoundAccess access;

    RecusalDocumentRule(RoundAccess access) {
        this.access = access;
    }

    @Override
    public void check(DocumentView document, Sight sight) {
        if (sight == Sight.BODY
                && access.restrictedDocuments(document.initiative()).cover(document.uploadedAt())) {
            throw new NotAllowed("problem.recused");
        }
    }
}
