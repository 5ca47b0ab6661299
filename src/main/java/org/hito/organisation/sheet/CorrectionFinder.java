package org.hito.organisation.sheet;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationBatches;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.text.NameNormaliser;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Finds the rows of an uploaded spreadsheet that would change an already registered organisation. Rows are matched by
 * tax id, or by name if either side has none. Of several rows about one organisation, the first counts.
 */
@Component
class CorrectionFinder {

    private final OrganisationBatches batches;

    CorrectionFinder(OrganisationBatches batches) {
        this.batches = batches;
    }

    /**
     * @param same the lines that match an organisation's tax id and all its values
     * @param lines the corrections of the other lines, by line number
     */
    record Found(Map<Integer, UUID> same, Map<Integer, OrganisationRowCorrection> lines) {}

    /** @param seen the organisations of earlier lines; those of these lines are added */
    Found in(List<ImportLine> lines, boolean kindGiven, Set<UUID> seen) {
        List<ImportLine> good = lines.stream().filter(ImportLine::isValid).toList();
        Map<String, Organisation> numbered = batches.numbered(good.stream()
                .map(CorrectionFinder::taxId)
                .filter(Objects::nonNull)
                .toList());
        Map<String, Organisation> named = new HashMap<>();
        batches.named(good.stream().map(CorrectionFinder::name).toList())
                .forEach(it -> named.putIfAbsent(NameNormaliser.of(it.name()), it));
        Found found = new Found(new HashMap<>(), new HashMap<>());
        for (ImportLine line : good) {
            Organisation byNumber = numbered.get(taxId(line));
            Organisation byName = named.get(name(line));
            Organisation before = byNumber != null ? byNumber : unnumbered(line, byName);
            if (before == null || byName != null && !byName.id().equals(before.id()) || !seen.add(before.id())) {
                continue;
            }
            OrganisationRowCorrection organisationRowCorrection =
                    new OrganisationRowCorrection(before.id(), Objects.requireNonNull(line.facts()), kindGiven);
            if (!organisationRowCorrection.of(before, column -> true).equals(before)) {
                found.lines().put(line.number(), organisationRowCorrection);
            } else if (byNumber != null) {
                found.same().put(line.number(), before.id());
            }
        }
        return found;
    }

    /** Different tax ids mean different organisations, whatever their names. */
    private static @Nullable Organisation unnumbered(ImportLine line, @Nullable Organisation byName) {
        return byName == null || taxId(line) != null && byName.taxId() != null ? null : byName;
    }

    private static String name(ImportLine line) {
        return NameNormaliser.of(Objects.requireNonNull(line.name()));
    }

    private static @Nullable String taxId(ImportLine line) {
        String typed = Objects.requireNonNull(line.facts()).taxId();
        return typed == null
                ? null
                : TaxId.read(typed).map(it -> it.taxId().digits()).orElse(null);
    }
}
