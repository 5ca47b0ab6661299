package org.hito.workflow.paste;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.form.FormField;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.IgnoredPart;
import org.hito.spreadsheet.table.Sheet;

/**
 * Hito's pages and documents put long answers below their row, as in "Argumentos: …". This turns such lines back into columns, so
 * that they do not become rows.
 */
final class DetailRows {

    private final Pattern label;

    DetailRows(FormField list) {
        String labels = FormField.flatten(list.children()).stream()
                .map(FormField::label)
                .filter(it -> !it.isBlank())
                .map(it -> Pattern.quote(it) + (it.endsWith("?") || it.endsWith(":") ? "" : ":"))
                .collect(Collectors.joining("|", "(?!)|", ""));
        label = Pattern.compile("(?:^|\\n| · )(" + labels + ")");
    }

    /** The sheet with a further column for each label that occurs below its rows. */
    Sheet addTo(Sheet sheet) {
        if (sheet.header().size() < 2 || sheet.lines().isEmpty()) {
            return sheet;
        }
        TreeMap<Integer, Map<String, String>> details = new TreeMap<>();
        List<Sheet.Line> rows =
                sheet.lines().stream().filter(it -> !isDetail(it)).toList();
        rows.forEach(it -> details.put(it.number(), new LinkedHashMap<>()));
        int end = sheet.left().stream()
                .filter(it -> it.kind() == IgnoredPart.Kind.OTHER_TABLE)
                .mapToInt(IgnoredPart::line)
                .findFirst()
                .orElse(Integer.MAX_VALUE);
        Set<Integer> read = new HashSet<>();
        List<Sheet.Line> all = Stream.concat(sheet.lines().stream(), sheet.skipped().stream())
                .sorted(Comparator.comparingInt(Sheet.Line::number))
                .toList();
        for (Sheet.Line line : all) {
            Map.Entry<Integer, Map<String, String>> owner = details.lowerEntry(line.number());
            boolean follows = details.containsKey(line.number() - 1) || read.contains(line.number() - 1);
            if (owner != null
                    && follows
                    && line.number() < end
                    && isDetail(line)
                    && add(line, sheet, owner.getValue())) {
                read.add(line.number());
            }
        }
        return read.isEmpty() ? sheet : withColumns(sheet, details, read);
    }

    private boolean isDetail(Sheet.Line line) {
        return line.filled() == 1 && label.matcher(line.multiline(0)).lookingAt();
    }

    /** Returns false for a note about the whole table, such as a source, whose label is already that of a column. */
    private boolean add(Sheet.Line line, Sheet sheet, Map<String, String> values) {
        String text = line.multiline(0);
        List<MatchResult> labels = label.matcher(text).results().toList();
        if (sheet.header().contains(heading(labels.getFirst()))) {
            return false;
        }
        for (int i = 0; i < labels.size(); i++) {
            int end = i + 1 < labels.size() ? labels.get(i + 1).start() : text.length();
            String value = text.substring(labels.get(i).end(), end).strip();
            values.merge(heading(labels.get(i)), value, (earlier, later) -> earlier + "\n" + later);
        }
        return true;
    }

    private static String heading(MatchResult label) {
        return label.group(1).replaceFirst(":$", "");
    }

    private static Sheet withColumns(Sheet sheet, Map<Integer, Map<String, String>> details, Set<Integer> read) {
        List<String> added = details.values().stream()
                .flatMap(it -> it.keySet().stream())
                .distinct()
                .toList();
        List<Sheet.Line> lines = new ArrayList<>();
        List<Sheet.Line> skipped = new ArrayList<>(sheet.skipped());
        for (Sheet.Line line : sheet.lines()) {
            if (read.contains(line.number())) {
                skipped.add(line);
                continue;
            }
            Map<String, String> values = details.getOrDefault(line.number(), Map.of());
            List<Cell> cells = Stream.concat(
                            IntStream.range(0, sheet.header().size()).mapToObj(line::stored),
                            added.stream().map(it -> Cell.of(values.getOrDefault(it, ""))))
                    .toList();
            lines.add(Sheet.Line.of(line.number(), cells, line.struckOut(), line.commented()));
        }
        return new Sheet(
                sheet.name(),
                Stream.concat(sheet.header().stream(), added.stream()).toList(),
                sheet.headingRows(),
                lines,
                sheet.left().stream().filter(it -> !read.contains(it.line())).toList(),
                skipped);
    }
}
