package org.hito.results.importing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationBatches;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.text.NameNormaliser;
import org.jspecify.annotations.Nullable;

/**
 * Finds the firms named in an uploaded sheet of measurements, by tax id or else by name. It needs two queries for the
 * whole file.
 */
final class FirmLookup {
    private final Map<String, Organisation> byTaxId = new HashMap<>();
    private final Map<String, Organisation> byName = new HashMap<>();

    FirmLookup(List<SheetValue> values, OrganisationBatches batches) {
        List<ValueCell> cells = values.stream()
                .map(SheetValue::cell)
                .filter(ValueCell::isOfFirm)
                .toList();
        if (!cells.isEmpty()) {
            byTaxId.putAll(batches.numbered(
                    cells.stream().flatMap(it -> taxId(it).stream()).distinct().toList()));
            batches.named(cells.stream()
                            .map(it -> NameNormaliser.of(it.firm()))
                            .distinct()
                            .toList())
                    .forEach(it -> byName.putIfAbsent(NameNormaliser.of(it.name()), it));
        }
    }

    @Nullable
    Organisation find(ValueCell cell) {
        return cell.isOfFirm()
                ? taxId(cell).map(byTaxId::get).orElse(byName.get(NameNormaliser.of(cell.firm())))
                : null;
    }

    private static Optional<String> taxId(ValueCell cell) {
        return TaxId.read(cell.taxId())
                .or(() -> TaxId.read(cell.firm()))
                .map(it -> it.taxId().digits());
    }
}
