package org.hito;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Asserts that the generated section at the end of a documentation page is up to date. With {@code -Ddocs.write=true},
 * it rewrites that section first.
 */
public final class GeneratedDocs {

    private static final String MARKER = "<!-- Generated from here on. Do not edit. -->\n";

    private GeneratedDocs() {}

    public static void assertUpToDate(String page, String generated) throws IOException {
        Path file = Path.of("src/docs", page);
        String current = Files.readString(file);
        assertThat(current).contains(MARKER);
        String expected = current.substring(0, current.indexOf(MARKER)) + MARKER + "\n" + generated;
        if (Boolean.getBoolean("docs.write")) {
            Files.writeString(file, expected);
        }
        assertThat(Files.readString(file))
                .as("%s is out of date; run this test with -Ddocs.write=true", file)
                .isEqualTo(expected);
    }

    /** A row of a Markdown table. */
    public static String row(String... cells) {
        StringBuilder row = new StringBuilder("|");
        for (String cell : cells) {
            row.append(' ').append(cell.replace("|", "\\|")).append(" |");
        }
        return row.append('\n').toString();
    }
}
