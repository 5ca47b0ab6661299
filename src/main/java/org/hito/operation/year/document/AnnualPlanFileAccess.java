package org.hito.operation.year.document;

import java.util.List;
import java.util.stream.Stream;
import org.hito.council.item.MatterType;
import org.hito.council.round.RoundAccess;
import org.hito.document.DocumentView;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.document.FileNamingTexts;
import org.hito.initiative.document.ReadGrant;
import org.springframework.stereotype.Component;

/**
 * Lets council members read the files attached to an annual plan or report that was submitted to them, unless they are
 * recused for a conflict of interest.
 */
@Component
class AnnualPlanFileAccess implements ReadGrant, FileNamingTexts {

    private final YearDocuments documents;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final RoundAccess rounds;

    AnnualPlanFileAccess(
            YearDocuments documents, Initiatives initiatives, InitiativeAccess access, RoundAccess rounds) {
        this.documents = documents;
        this.initiatives = initiatives;
        this.access = access;
        this.rounds = rounds;
    }

    @Override
    public Stream<String> namingTexts() {
        return Stream.of(
                "SELECT p.content FROM operation_paper p JOIN operation_year y ON y.id = p.year WHERE y.initiative = :owner");
    }

    @Override
    public boolean mayRead(DocumentView document) {
        List<YearDocument> naming = documents.containingFile(document.initiative(), document.id());
        return !naming.isEmpty()
                && access.sight(initiatives.get(document.initiative())).submittedOnly()
                && naming.stream()
                        .anyMatch(it -> it.item() == null
                                ? rounds.mayReadDocuments(MatterType.ANNUAL_PLAN, it.year())
                                : rounds.mayReadDocuments(it.item()));
    }
}
