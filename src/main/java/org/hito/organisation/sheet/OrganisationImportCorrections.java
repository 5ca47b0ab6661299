package org.hito.organisation.sheet;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.hito.annulment.batch.ImportBatches;
import org.hito.annulment.batch.ImportItem;
import org.hito.organisation.correction.ImportedOrganisations;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationBatches;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Shows, field by field, where an uploaded spreadsheet differs from registered organisations, and applies the selected
 * changes. The others stay listed until the file is deleted.
 */
@Component
public class OrganisationImportCorrections {

    private final OrganisationImportLoader imports;
    private final ImportTable table;
    private final OrganisationBatches organisationBatches;
    private final RegisterExport export;
    private final ImportedOrganisations imported;
    private final ImportBatches batches;

    OrganisationImportCorrections(
            OrganisationImportLoader imports,
            ImportTable table,
            OrganisationBatches organisationBatches,
            RegisterExport export,
            ImportedOrganisations imported,
            ImportBatches batches) {
        this.imports = imports;
        this.table = table;
        this.organisationBatches = organisationBatches;
        this.export = export;
        this.imported = imported;
        this.batches = batches;
    }

    /**
     * One organisation that a line corrects.
     *
     * @param line the spreadsheet's row number
     * @param name its name in the directory
     */
    public record Corrected(int line, UUID organisation, String name, List<Field> fields) {}

    /** The values in the directory and in the file, in the reader's language. */
    public record Field(Column column, String before, String after) {}

    /** @param columns the columns to apply; all if it is omitted */
    @Schema(name = "Taken")
    public record SelectedCorrection(int line, @Nullable Set<Column> columns) {

        boolean holds(Column column) {
            return columns == null || columns.contains(column);
        }
    }

    /** In the order of the file. */
    public PageOf<Corrected> of(OrganisationImport read, @Nullable String after, int limit) {
        PageOf<ImportLine> lines = imports.correcting(read, after, limit);
        Map<UUID, Organisation> registered = registered(lines.items());
        List<Corrected> shown = new ArrayList<>();
        for (ImportLine line : lines.items()) {
            Organisation before = registered.get(correction(line).organisation());
            Corrected corrected = before == null ? null : shown(line, before);
            if (corrected != null && !corrected.fields().isEmpty()) {
                shown.add(corrected);
            }
        }
        return new PageOf<>(shown, lines.next());
    }

    /** @param taken null to apply all corrections in the file */
    OrganisationImport apply(UUID id, @Nullable List<SelectedCorrection> taken) {
        organisationBatches.lock();
        table.lock(id);
        Map<Integer, SelectedCorrection> selected = taken == null
                ? Map.of()
                : taken.stream()
                        .filter(Objects::nonNull)
                        .collect(Collectors.toMap(SelectedCorrection::line, it -> it, (one, other) -> one));
        OrganisationImport file = imports.get(id);
        UUID batch = batches.open(ImportRecords.KIND, null, file.fileName(), file.sha256())
                .id();
        AtomicBoolean found = new AtomicBoolean();
        table.inBatches(id, ImportTable.LineFilter.CORRECTING, some -> {
            List<ImportLine> lines = some.stream()
                    .filter(it -> taken == null || selected.containsKey(it.number()))
                    .toList();
            batches.add(batch, correct(lines, selected));
            table.markCorrected(id, lines.stream().map(ImportLine::number).toList());
            found.compareAndSet(false, !lines.isEmpty());
        });
        if (!found.get()) {
            throw StateConflict.harmless("problem.actor-import-no-correction");
        }
        table.batch(id, batch);
        return imports.get(id);
    }

    private List<ImportItem> correct(List<ImportLine> lines, Map<Integer, SelectedCorrection> selected) {
        Map<UUID, Organisation> registered = registered(lines);
        List<ImportItem> items = new ArrayList<>();
        for (ImportLine line : lines) {
            Organisation before = registered.get(correction(line).organisation());
            SelectedCorrection of = selected.get(line.number());
            Organisation after = before == null ? null : correction(line).of(before, it -> of == null || of.holds(it));
            if (before != null && after != null && !after.equals(before)) {
                items.add(correct(before, after));
            }
        }
        return items;
    }

    /** Fails the whole operation if another organisation has got the tax id in the meantime. */
    private ImportItem correct(Organisation before, Organisation after) {
        TaxId taxId = after.taxId();
        if (taxId != null && !taxId.equals(before.taxId())) {
            Organisation other =
                    organisationBatches.numbered(List.of(taxId.digits())).get(taxId.digits());
            if (other != null) {
                throw StateConflict.harmless("problem.actor-import-tax-id-taken", taxId.toString(), other.name());
            }
        }
        return imported.correct(before, after);
    }

    private Corrected shown(ImportLine line, Organisation before) {
        Locale locale = LocaleContextHolder.getLocale();
        Organisation after = correction(line).of(before, column -> true);
        List<Field> fields = new ArrayList<>();
        Arrays.stream(Column.values()).forEach(column -> {
            String was = export.cell(before, column, locale);
            String is = export.cell(after, column, locale);
            if (!was.equals(is)) {
                fields.add(new Field(column, was, is));
            }
        });
        return new Corrected(line.number(), before.id(), before.name(), fields);
    }

    private Map<UUID, Organisation> registered(List<ImportLine> lines) {
        return organisationBatches.standing(
                lines.stream().map(it -> correction(it).organisation()).toList());
    }

    private static OrganisationRowCorrection correction(ImportLine line) {
        return Objects.requireNonNull(line.correction());
    }
}
