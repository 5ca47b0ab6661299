package org.hito.organisation.register;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.form.FieldError;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.text.NameNormaliser;
import org.hito.workflow.task.form.Answers;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Validates and registers the tax ids that a form gives for its participants. A registered tax id takes precedence over the
 * name.
 */
@Component
public class ParticipantTaxIds {

    private final OrganisationTable table;
    private final Organisations organisations;

    ParticipantTaxIds(OrganisationTable table, Organisations organisations) {
        this.table = table;
        this.organisations = organisations;
    }

    /** Validates a list whose rows have the fields {@code name} and {@code taxId}. */
    public List<FieldError> errors(Answers answers, String list) {
        List<FieldError> errors = new ArrayList<>();
        Map<String, TaxId> earlier = new HashMap<>();
        List<Answers> rows = answers.rows(list);
        for (int i = 0; i < rows.size(); i++) {
            String prefix = list + "[" + i + "].";
            Answers row = rows.get(i);
            row.text("taxId")
                    .filter(it -> !it.isEmpty())
                    .flatMap(it -> TaxIdRule.wrong(it)
                            .or(() -> conflict(row.text("name").orElse(""), it, earlier)))
                    .ifPresent(it -> errors.add(new FieldError(prefix + it.field(), it.code(), it.args())));
        }
        return errors;
    }

    /** Forms refer to participants by name, so the name must not lead to an organisation with another tax id. */
    private Optional<FieldError> conflict(String name, String typed, Map<String, TaxId> earlier) {
        TaxId taxId = TaxId.read(typed).map(TaxId.Typed::taxId).orElse(null);
        if (taxId == null) {
            return Optional.of(new FieldError("taxId", "pattern", Map.of("kind", "taxIdLength")));
        }
        Organisation holder = table.byTaxId(taxId).orElse(null);
        String used = holder == null ? name : holder.name();
        boolean conflict = !taxId.equals(earlier.computeIfAbsent(NameNormaliser.withoutLegalForm(name), it -> taxId))
                || table.byName(ClusterParticipant.normalised(used))
                        .filter(it ->
                                holder == null ? it.taxId() != null : !it.id().equals(holder.id()))
                        .isPresent();
        return conflict
                ? Optional.of(new FieldError("taxId", "option", Map.of("kind", "otherTaxId", "limit", used)))
                : Optional.empty();
    }

    /** Finds or registers the organisation with this tax id, and returns its name in the register. */
    @Transactional(propagation = Propagation.MANDATORY)
    public String register(OrganisationFacts facts, TaxId taxId, UUID initiative) {
        organisations.lock();
        return table.byTaxId(taxId)
                .orElseGet(() -> organisations.addOrChange(
                        facts.name(),
                        initiative,
                        it -> it.completedWith(facts).withTaxId(Objects.requireNonNullElse(it.taxId(), taxId))))
                .name();
    }
}
