package org.hito.statement.proof;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.hito.assurance.proof.Excerpt;
import org.hito.assurance.proof.Proofs;
import org.hito.finance.statement.StatementAccount;
import org.hito.finance.statement.StatementScope;
import org.hito.organisation.register.Organisations;
import org.hito.platform.Ids;
import org.hito.statement.export.StatementFiles;
import org.hito.statement.funder.FunderStatement;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Builds the proof of a funder's statement: a ZIP file with the statement, its evidence files and its audit entries, which
 * can be verified offline.
 */
@Component
public class StatementProofs {

    private static final List<String> NOTES =
            List.of("statement.proof.proves", "statement.proof.limits", "statement.proof.withheld");

    private final Proofs proofs;
    private final StatementFiles files;
    private final JsonMapper json;
    private final Organisations organisations;

    StatementProofs(Proofs proofs, StatementFiles files, JsonMapper json, Organisations organisations) {
        this.proofs = proofs;
        this.files = files;
        this.json = json;
        this.organisations = organisations;
    }

    /** The statement is already limited to what its reader may see, and so is the proof. */
    public Proofs.Proof of(FunderStatement statement, StatementScope scope) {
        Map<String, Boolean> checked = new HashMap<>();
        FunderAuditFilter funderAuditFilter = new FunderAuditFilter(
                statement, organisation -> checked.computeIfAbsent(organisation, it -> isFunder(it, statement)));
        return proofs.ofExcerpt(new Excerpt(
                statement.funder().name(),
                "hito-statement-" + statement.funder().id(),
                NOTES,
                new TreeMap<>(Map.of(
                        "statement.json",
                        json.writeValueAsBytes(statement),
                        "statement.pdf",
                        files.pdf(statement, scope))),
                statement.contributions().stream()
                        .map(StatementAccount::initiative)
                        .toList(),
                funderAuditFilter::includes,
                FunderAuditFilter.COMPARISONS,
                funderAuditFilter::dependsOn,
                statement.documents().stream().map(it -> it.id().toString()).collect(Collectors.toSet())));
    }

    private boolean isFunder(String organisation, FunderStatement statement) {
        return Ids.find(organisation)
                .map(id -> organisations.mergedInto(id).orElse(id))
                .filter(statement.funder().id()::equals)
                .isPresent();
    }
}
