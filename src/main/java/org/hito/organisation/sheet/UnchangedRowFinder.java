package org.hito.organisation.sheet;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationBatches;
import org.hito.platform.colombia.Municipalities;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.table.Sheet;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Finds the spreadsheet rows that match an already registered organisation. It runs before validation, because a re-imported
 * export may hold organisations that the form would reject, such as one without a kind, or one that was merged into another.
 */
@Component
class UnchangedRowFinder {

    private final OrganisationBatches batches;
    private final OrganisationSheetLabels sheetLabels;

    UnchangedRowFinder(OrganisationBatches batches, OrganisationSheetLabels sheetLabels) {
        this.batches = batches;
        this.sheetLabels = sheetLabels;
    }

    /** The organisation of each such row, by its number. */
    Map<Integer, UUID> of(List<Sheet.Line> lines, OrganisationSheetColumns organisationSheetColumns) {
        Map<String, List<Sheet.Line>> byName = lines.stream()
                .collect(Collectors.groupingBy(it -> NameNormaliser.of(organisationSheetColumns.of(it, Column.NAME))));
        Map<Integer, UUID> found = new HashMap<>();
        for (Organisation known : batches.namedIncludingMerged(byName.keySet())) {
            byName.getOrDefault(NameNormaliser.of(known.name()), List.of()).stream()
                    .filter(line -> Stream.of(Column.values())
                            .filter(organisationSheetColumns::has)
                            .allMatch(it -> agrees(line, organisationSheetColumns, it, known)))
                    .forEach(line -> found.putIfAbsent(line.number(), known.id()));
        }
        return found;
    }

    /** An empty cell agrees with anything, except that a namesake without the registered tax id may be another organisation. */
    private boolean agrees(
            Sheet.Line line, OrganisationSheetColumns organisationSheetColumns, Column column, Organisation known) {
        String cell = column == Column.TAX_ID
                ? organisationSheetColumns.taxIds().of(line)
                : organisationSheetColumns.of(line, column);
        if (cell.isEmpty()) {
            return column != Column.TAX_ID || known.taxId() == null;
        }
        return switch (column) {
            case NAME, CHECK_DIGIT -> true;
            case TAX_ID -> sameTaxId(cell, known.taxId());
            case KIND ->
                known.kind() != null && known.kind().name().equals(organisationSheetColumns.choice(line, column));
            case SIZE ->
                known.size() != null && known.size().name().equals(organisationSheetColumns.choice(line, column));
            case CHAIN_LINKS ->
                sameLinks(
                        organisationSheetColumns.links(line),
                        organisationSheetColumns.mapped().heading(column.name()),
                        known);
            case ANCHOR -> Objects.equals(known.anchor(), organisationSheetColumns.answer(line, column));
            case CONSTITUTED ->
                known.constituted() != null
                        && known.constituted().equals(organisationSheetColumns.answer(line, column));
            case MUNICIPALITY ->
                known.municipality() != null
                        && letters(Municipalities.name(known.municipality())).equals(letters(cell));
        };
    }

    private static boolean sameTaxId(String cell, @Nullable TaxId known) {
        return known != null
                && (cell.equals(known.digits()) || letters(cell).equals(known.digits() + known.checkDigit()));
    }

    /** The lists of an initiative show only one link of each firm. */
    private boolean sameLinks(List<String> links, String heading, Organisation known) {
        List<String> registered = known.chainLinks().stream().map(Enum::name).toList();
        return registered.containsAll(links)
                && (links.containsAll(registered) || sheetLabels.is(heading, OrganisationSheetLabels.Hint.ONE_LINK));
    }

    private static String letters(String text) {
        return NameNormaliser.of(text).replace(" ", "");
    }
}
