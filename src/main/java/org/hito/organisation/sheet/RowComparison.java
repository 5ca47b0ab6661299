package org.hito.organisation.sheet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.table.Sheet;
import org.jspecify.annotations.Nullable;

/**
 * Validates the rows of an uploaded spreadsheet of organisations, and compares them with the registered organisations
 * and with each other, a batch at a time.
 */
final class RowComparison {

    /**
     * @param lines the rows that are new, differ from the register or are invalid
     * @param organisations the organisation of each valid row, by its number
     * @param repeated the rows that only add a person to an earlier row's organisation
     */
    record Batch(List<ImportLine> lines, Map<Integer, UUID> organisations, Set<Integer> repeated) {}

    private final UUID file;
    private final OrganisationSheetColumns organisationSheetColumns;
    private final OrganisationRowValidator check;
    private final UnchangedRowFinder unchangedRowFinder;
    private final CorrectionFinder corrections;
    private final DuplicateLineFinder duplicateLineFinder;
    private final Set<UUID> registered = new HashSet<>();

    /** The organisation of each name and tax id so far. Null unless the file names people, of whom a firm can have several. */
    private final @Nullable Map<String, UUID> earlier;

    RowComparison(
            UUID file,
            OrganisationSheetColumns organisationSheetColumns,
            OrganisationRowValidator check,
            UnchangedRowFinder unchangedRowFinder,
            CorrectionFinder corrections,
            DuplicateLineFinder duplicateLineFinder,
            boolean namesPeople) {
        this.file = file;
        this.organisationSheetColumns = organisationSheetColumns;
        this.check = check;
        this.unchangedRowFinder = unchangedRowFinder;
        this.corrections = corrections;
        this.duplicateLineFinder = duplicateLineFinder;
        this.earlier = namesPeople ? new HashMap<>() : null;
    }

    Batch of(List<Sheet.Line> rows) {
        Map<Integer, UUID> organisations = new HashMap<>(unchangedRowFinder.of(rows, organisationSheetColumns));
        Map<String, Integer> firstRows = new HashMap<>();
        Map<Integer, String> repeated = new HashMap<>();
        List<ImportLine> checked = new ArrayList<>();
        for (Sheet.Line row : rows) {
            if (!organisations.containsKey(row.number())) {
                ImportLine line = check.check(row);
                if (isRepeated(line, firstRows)) {
                    repeated.put(line.number(), identity(line));
                } else {
                    checked.add(line);
                }
            }
        }
        List<ImportLine> lines = compare(checked, organisations);
        Map<String, UUID> seen = earlier == null ? new HashMap<>() : earlier;
        firstRows.forEach((identity, row) -> seen.computeIfAbsent(identity, it -> organisations.get(row)));
        for (Sheet.Line row : rows) {
            String identity = repeated.get(row.number());
            if (identity != null && seen.containsKey(identity)) {
                organisations.put(row.number(), seen.get(identity));
            } else if (identity != null) {
                // The earlier row is in conflict with something, and so is this one.
                repeated.remove(row.number());
                lines.addAll(compare(List.of(check.check(row)), organisations));
            }
        }
        return new Batch(lines, organisations, repeated.keySet());
    }

    private boolean isRepeated(ImportLine line, Map<String, Integer> firstRows) {
        return earlier != null
                && line.isValid()
                && (earlier.containsKey(identity(line))
                        || firstRows.putIfAbsent(identity(line), line.number()) != null);
    }

    private static String identity(ImportLine line) {
        return line.taxId() + " "
                + NameNormaliser.withoutLegalForm(Objects.requireNonNull(line.name()))
                        .replace(" ", "");
    }

    /** Marks corrections, conflicts and similar names, and drops the lines that change nothing. */
    private List<ImportLine> compare(List<ImportLine> checked, Map<Integer, UUID> organisations) {
        CorrectionFinder.Found found = corrections.in(checked, organisationSheetColumns.has(Column.KIND), registered);
        organisations.putAll(found.same());
        found.lines().forEach((line, it) -> organisations.put(line, it.organisation()));
        List<ImportLine> lines = duplicateLineFinder.markSimilar(duplicateLineFinder.markDuplicates(checked.stream()
                .filter(it -> !found.same().containsKey(it.number()))
                .map(it -> it.withCorrection(found.lines().get(it.number())))
                .toList()));
        lines.stream()
                .filter(ImportLine::isValid)
                .forEach(it -> organisations.put(it.number(), OrganisationImport.newOrganisation(file, it.number())));
        return new ArrayList<>(lines);
    }
}
