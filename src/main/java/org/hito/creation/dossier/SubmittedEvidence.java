package org.hito.creation.dossier;

import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.condition.ConditionEvidence;
import org.hito.document.DocumentView;
import org.hito.document.SubmittedFiles;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.document.DocumentReadRule;
import org.hito.initiative.document.FileNamingTexts;
import org.hito.platform.problem.NotFound;
import org.springframework.stereotype.Component;

/**
 * The access rule that lets council members read only those files of an initiative that were submitted to them, in a
 * dossier or as evidence for a condition of an approval. The team's drafts stay hidden.
 */
@Component
class SubmittedEvidence implements DocumentReadRule, SubmittedFiles, FileNamingTexts {

    private final FrozenDossiers dossiers;
    private final ConditionEvidence conditions;

    SubmittedEvidence(FrozenDossiers dossiers, ConditionEvidence conditions) {
        this.dossiers = dossiers;
        this.conditions = conditions;
    }

    @Override
    public Stream<String> namingTexts() {
        return Stream.of("SELECT content FROM creation_dossier WHERE initiative = :owner", ConditionEvidence.TEXTS);
    }

    @Override
    public void check(DocumentView document, Sight sight) {
        if (sight.submittedOnly() && !submitted(document, sight)) {
            throw new NotFound("problem.document-not-found");
        }
    }

    @Override
    public Set<String> ids(UUID initiative) {
        return dossiers.ids(initiative);
    }

    private boolean submitted(DocumentView document, Sight sight) {
        return dossiers.names(document.initiative(), document.id())
                || (sight == Sight.BODY && conditions.names(document.initiative(), document.id()));
    }
}
