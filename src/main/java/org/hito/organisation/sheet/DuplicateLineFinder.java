package org.hito.organisation.sheet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.hito.form.FieldError;
import org.hito.organisation.register.ClusterParticipant;
import org.hito.organisation.register.OrganisationBatches;
import org.hito.organisation.register.RegisterActorForm;
import org.hito.organisation.register.TaxIdRule;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.text.NameNormaliser;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/**
 * Marks the rows of an uploaded spreadsheet that duplicate or resemble a registered organisation or an earlier row. One
 * instance handles all batches of one file.
 */
final class DuplicateLineFinder {

    private final OrganisationBatches batches;
    private final Supplier<Function<String, Optional<String>>> registeredNames;
    private final Map<String, Integer> seenTaxIds = new HashMap<>();
    private final Map<String, Integer> seenNames = new HashMap<>();
    private final Map<String, String> seenBareNames = new HashMap<>();

    DuplicateLineFinder(OrganisationBatches batches) {
        this.batches = batches;
        this.registeredNames = SingletonSupplier.of(batches::similarNames);
    }

    /** Returns the lines, marking those whose tax id or name is already taken as invalid. */
    List<ImportLine> markDuplicates(List<ImportLine> lines) {
        Map<String, String> taxIds = batches.byTaxIds(lines.stream()
                .map(DuplicateLineFinder::taxId)
                .filter(Objects::nonNull)
                .toList());
        Map<String, String> names = batches.byNames(lines.stream()
                .filter(ImportLine::isValid)
                .map(DuplicateLineFinder::name)
                .toList());
        List<ImportLine> found = new ArrayList<>(lines.size());
        for (ImportLine line : lines) {
            FieldError error = line.isValid() ? error(line, taxIds, names) : null;
            found.add(error == null ? line : line.withError(error));
        }
        return found;
    }

    /** The good lines with nearly the name of an organisation, or of an earlier line. */
    List<ImportLine> markSimilar(List<ImportLine> lines) {
        return lines.stream()
                .map(line -> {
                    if (!line.isValid()) {
                        return line;
                    }
                    String bare = NameNormaliser.withoutLegalForm(name(line));
                    String earlier = seenBareNames.putIfAbsent(bare, Objects.requireNonNull(line.name()));
                    String other = registeredNames.get().apply(name(line)).orElse(earlier);
                    return other == null ? line : line.withSimilar(other);
                })
                .toList();
    }

    private @Nullable FieldError error(ImportLine line, Map<String, String> taxIds, Map<String, String> names) {
        String taxId = taxId(line);
        if (taxId != null && taxIds.containsKey(taxId)) {
            return TaxIdRule.taken(Objects.requireNonNull(taxIds.get(taxId)));
        }
        if (names.containsKey(name(line))) {
            return new FieldError(
                    "name", "option", Map.of("kind", "named", "limit", Objects.requireNonNull(names.get(name(line)))));
        }
        Integer sameTaxId = taxId == null ? null : seenTaxIds.putIfAbsent(taxId, line.number());
        if (sameTaxId != null) {
            return repeated("taxId", sameTaxId);
        }
        Integer sameName = seenNames.putIfAbsent(name(line), line.number());
        return sameName == null ? null : repeated("name", sameName);
    }

    private static FieldError repeated(String field, int line) {
        return new FieldError(field, "option", Map.of("kind", "repeated", "limit", line));
    }

    private static String name(ImportLine line) {
        return ClusterParticipant.normalised(Objects.requireNonNull(line.name()));
    }

    private static @Nullable String taxId(ImportLine line) {
        RegisterActorForm facts = line.facts();
        return facts == null || facts.taxId() == null
                ? null
                : TaxId.read(facts.taxId()).map(it -> it.taxId().digits()).orElse(null);
    }
}
