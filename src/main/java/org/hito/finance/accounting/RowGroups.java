package org.hito.finance.accounting;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.mapping.ImportField;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.table.Sheet;
import org.springframework.util.StringUtils;

/**
 * A way to divide the entries of an accounting file into a few groups: by the values of a column, or by the subtitles above them.
 *
 * @param key of the answer that chooses among the groups
 * @param values the group of each entry, by row number
 * @param unused whether its values are stored in no field
 */
record RowGroups(String key, Message name, Kind kind, Map<Integer, String> values, boolean unused) {

    static final String KEY = "rows";
    static final String BLANK = "-";

    /** A column with such a value is a status, whatever its heading. */
    private static final Pattern UNPAID = Pattern.compile(
            "(?i)\\b(rechazad|devuelt|pendiente|fallid|anulad|no se pag|no pagad|por pagar|rejected|pending|failed|unpaid)");

    private static final int MAX_OFFERED = 12;
    private static final int MAX_VALUE = 100;

    /** Hito asks about all but the last. */
    enum Kind {
        ACCOUNT(
                "((cod|codigo|nombre|nro|no|numero) (de (la )?)?)?(cuenta|cta)(?! de cobro| destino)\\b.*|codigo contable|puc|auxiliar|(gl |ledger )?account\\b.*"),
        COST_CENTRE(
                ".*\\b(centros? (de )?costos?|c ?costos?|ceco|cost cent(re|er))\\b.*|(iniciativa|initiative|cluster)\\b.*"),
        /** May divide the chamber or the initiative itself. */
        DIVISION("(unidad de negocio|dependencia|programa|area|fondo)\\b.*"),
        STATUS("(estado|status|situacion)\\b.*|(tipo|clase) (de )?(comprobante|doc|documento)|voucher type"),
        OTHER(".*");

        private final Pattern heading;

        Kind(String heading) {
            this.heading = Pattern.compile(heading);
        }

        static Kind of(String text) {
            String plain = NameNormaliser.of(text);
            return Stream.of(values())
                    .filter(it -> it.heading.matcher(plain).matches())
                    .findFirst()
                    .orElse(OTHER);
        }
    }

    /** The recognised ones come first. */
    static List<RowGroups> in(RowCells cells, List<FileRow> rows) {
        MappedSheet sheet = cells.sheet();
        List<RowGroups> found = new ArrayList<>();
        for (int column = 0; column < sheet.sheet().header().size(); column++) {
            ImportField field = sheet.field(column);
            if (field == null || field.type() == ImportField.Type.TEXT) {
                found.add(ofColumn(cells, rows, column));
            }
        }
        found.removeIf(it -> it.values.values().stream().allMatch(BLANK::equals));
        for (Kind kind : List.of(Kind.ACCOUNT, Kind.COST_CENTRE, Kind.DIVISION, Kind.OTHER)) {
            if (kind == Kind.OTHER || found.stream().noneMatch(it -> it.kind == kind)) {
                found.add(ofSections(cells, rows, kind));
            }
        }
        found.sort(Comparator.comparing(RowGroups::kind));
        return found;
    }

    /** A grouped report names its account once, above the rows. */
    private static RowGroups ofColumn(RowCells cells, List<FileRow> rows, int column) {
        MappedSheet sheet = cells.sheet();
        Kind kind = sheet.field(column) == null ? Kind.of(sheet.sheet().header().get(column)) : Kind.OTHER;
        if (sheet.columns(AccountingField.TYPE.name()).contains(column)
                && !cells.has(AccountingField.AMOUNT)
                && rows.stream().anyMatch(it -> it.isEntry() && cells.side(it.line()) == null)) {
            kind = Kind.STATUS;
        }
        if (kind == Kind.OTHER
                && sheet.field(column) == null
                && rows.stream()
                        .anyMatch(it -> it.isEntry()
                                && UNPAID.matcher(it.line().cell(column)).find())) {
            kind = Kind.STATUS;
        }
        Map<Integer, String> values = new LinkedHashMap<>();
        String above = "";
        for (FileRow row : rows) {
            String own = row.line().cell(column);
            if (row.isEntry()) {
                values.put(row.number(), value(own.isEmpty() ? above : own));
            }
            if (kind != Kind.OTHER
                    && !own.isEmpty()
                    && !own.equals(sheet.sheet().header().get(column))
                    && RowWording.of(own).isEmpty()) {
                above = kind == Kind.ACCOUNT || (kind != Kind.STATUS && row.day() == null) ? own : "";
            }
        }
        return new RowGroups(
                sheet.answerKey(KEY, Sheet.letter(column)),
                Message.text(sheet.names(List.of(column))),
                kind,
                values,
                sheet.field(column) == null);
    }

    private static RowGroups ofSections(RowCells cells, List<FileRow> rows, Kind kind) {
        MappedSheet sheet = cells.sheet();
        String section = sheet.sheet().skipped().stream()
                .filter(it -> it.number() < sheet.sheet().headingRow()
                        && sectionKind(it) == kind
                        && (kind != Kind.OTHER
                                || it.number() + 1 == sheet.sheet().headingRow()))
                .map(RowGroups::sectionName)
                .reduce("", (earlier, later) -> later);
        Map<Integer, String> values = new LinkedHashMap<>();
        for (FileRow row : rows) {
            Sheet.Line line = row.line();
            if (row.isEntry()) {
                values.put(row.number(), value(section));
            } else if (row.day() == null
                    && sectionKind(line) == kind
                    && (kind != Kind.OTHER || !cells.titles().isRepeatedBy(line))
                    && RowWording.of(line.words()).isEmpty()
                    && !sheet.sheet().header().contains(line.words())) {
                section = sectionName(line);
            }
        }
        return new RowGroups(sheet.answerKey(KEY, kind.name()), Message.of("accounting.sections"), kind, values, true);
    }

    /** Such as "Cuenta contable: 111005 Bancos", which can carry the totals of its rows. */
    static boolean isSectionHeading(Sheet.Line line) {
        return line.words().contains(":") && sectionKind(line) != Kind.OTHER;
    }

    private static Kind sectionKind(Sheet.Line line) {
        return line.words().matches("\\d{4,}[ -]+\\p{L}.*") ? Kind.ACCOUNT : Kind.of(line.words());
    }

    private static String sectionName(Sheet.Line line) {
        return line.cells().stream()
                .filter(it -> !it.isEmpty())
                .distinct()
                .limit(line.words().matches(".*(\\d|: ?\\S).*") ? 1 : 2)
                .collect(Collectors.joining(" "));
    }

    private static String value(String text) {
        return text.isEmpty() ? BLANK : StringUtils.truncate(text.replace(Question.SEPARATOR, "/"), MAX_VALUE);
    }

    String of(FileRow entry) {
        return values.getOrDefault(entry.number(), BLANK);
    }

    Set<String> distinct() {
        return new LinkedHashSet<>(values.values());
    }

    boolean canChoose() {
        int count = distinct().size();
        return count > 1 && (kind != Kind.OTHER || (count <= MAX_OFFERED && count < values.size()));
    }

    /** Whether both make the same groups, as an account's code and its name do. */
    boolean mirrors(RowGroups other) {
        if (kind != other.kind || kind == Kind.OTHER) {
            return false;
        }
        long pairs = values.entrySet().stream()
                .map(it -> it.getValue() + "\n" + other.values.get(it.getKey()))
                .distinct()
                .count();
        return pairs == distinct().size() && pairs == other.distinct().size();
    }
}
