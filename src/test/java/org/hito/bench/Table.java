package org.hito.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Prints the results as a Markdown table, to the console and to a file that is updated with each row. */
final class Table {

    private static final List<String> HEAD = List.of("measured", "Hito", "beside it", "ratio", "aim", "", "A/A");

    private final Path file;
    private final List<Row> rows = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    Table(Path file) {
        this.file = file;
    }

    void add(Row row) throws IOException {
        rows.add(row);
        System.out.println(line(row.cells()));
        write();
    }

    void note(String words) throws IOException {
        notes.add(words);
        System.out.println(words);
        write();
    }

    List<String> missed() {
        return rows.stream().filter(row -> !row.met()).map(Row::name).toList();
    }

    private void write() throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text());
    }

    String text() {
        List<String> lines = new ArrayList<>();
        lines.add(line(HEAD));
        lines.add("|---".repeat(HEAD.size()) + "|");
        rows.forEach(it -> lines.add(line(it.cells())));
        lines.add("");
        lines.add(String.format(
                Locale.ROOT,
                "%d of %d aims are met.",
                rows.stream().filter(Row::met).count(),
                rows.size()));
        lines.addAll(notes);
        return String.join("\n", lines) + "\n";
    }

    private static String line(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |";
    }
}
