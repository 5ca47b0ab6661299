package org.hito.organisation.register;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.text.NameNormaliser;
import org.springframework.stereotype.Component;

/**
 * Previews the organisations that {@link ParticipantRegister#register} would store for a form's rows. It changes
 * nothing and runs a fixed number of queries.
 */
@Component
public class RegisterPreview {

    private final OrganisationBatchTable table;
    private final ParticipantTable participants;
    private final FormerNames formerNames;

    RegisterPreview(OrganisationBatchTable table, ParticipantTable participants, FormerNames formerNames) {
        this.table = table;
        this.participants = participants;
        this.formerNames = formerNames;
    }

    /**
     * One organisation for each row, in order. Those that are not registered get a temporary id.
     *
     * @param corrected they replace the stored ones
     */
    public List<Organisation> after(UUID initiative, List<OrganisationFacts> rows, List<Organisation> corrected) {
        Map<String, Organisation> byName = new HashMap<>(byFormerName(initiative));
        byName.putAll(table.matching(
                rows.stream().map(it -> NameNormaliser.of(it.name())).toList()));
        Map<String, Organisation> byTaxId = table.organisationsByTaxId(
                rows.stream().flatMap(it -> taxId(it).stream()).toList());
        Map<UUID, Organisation> newData = corrected.stream().collect(Collectors.toMap(Organisation::id, it -> it));
        byName.replaceAll((name, it) -> newData.getOrDefault(it.id(), it));
        return rows.stream()
                .map(row -> taxId(row)
                        .map(byTaxId::get)
                        .map(it -> newData.getOrDefault(it.id(), it))
                        .orElseGet(() ->
                                byName.getOrDefault(NameNormaliser.of(row.name()), Organisation.named(row.name())))
                        .completedWith(row))
                .toList();
    }

    private Map<String, Organisation> byFormerName(UUID initiative) {
        Map<String, UUID> former = formerNames.participants(initiative);
        if (former.isEmpty()) {
            return Map.of();
        }
        Map<UUID, UUID> ids = participants.organisations(initiative);
        Map<UUID, Organisation> byId =
                table.unmerged(ids.values()).stream().collect(Collectors.toMap(Organisation::id, it -> it));
        Map<String, Organisation> found = new HashMap<>();
        former.forEach((name, actor) ->
                Optional.ofNullable(ids.get(actor)).map(byId::get).ifPresent(it -> found.put(name, it)));
        return found;
    }

    private static Optional<String> taxId(OrganisationFacts row) {
        return TaxId.read(row.name())
                .filter(TaxId.Typed::hasValidCheckDigit)
                .map(it -> it.taxId().digits());
    }
}
