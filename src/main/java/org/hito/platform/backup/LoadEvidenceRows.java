package org.hito.platform.backup;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;
import org.hito.platform.backup.BackupManifest.Table;
import org.postgresql.copy.PGCopyOutputStream;

/**
 * Loads a table of evidence files from a nightly backup, streaming each content from the {@link EvidenceStore}. A missing or damaged
 * file is reported and does not stop the other data from being restored.
 *
 * @param withContent false to verify the files where they are and leave their content in the table empty
 */
record LoadEvidenceRows(BackupFile file, boolean withContent, Consumer<String> problems) {

    /** @return the number of rows */
    long into(PGCopyOutputStream copy, Table table) throws IOException, SQLException {
        List<String> columns = table.columnNames();
        try (BufferedReader lines = file.lines(table)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                List<String> values = List.of(line.split("\t", -1));
                if (values.size() != columns.size()) {
                    throw new IOException(table.file() + " is damaged");
                }
                String sha256 = values.getLast();
                copy.write(line.substring(0, line.length() - sha256.length()).getBytes(StandardCharsets.UTF_8));
                OutputStream content = HexOutput.begin(copy);
                boolean intact = file.evidence().read(sha256, withContent ? content : OutputStream.nullOutputStream());
                copy.write('\n');

                String document = values.get(columns.indexOf("id"));
                var stored = file.evidence().file(sha256);
                if (!intact) {
                    problems.accept("The evidence file %s of document %s is %s."
                            .formatted(stored, document, Files.exists(stored) ? "damaged" : "missing"));
                } else if (!sha256.equals(values.get(columns.indexOf("sha256")))
                        || !String.valueOf(Files.size(stored)).equals(values.get(columns.indexOf("size")))) {
                    problems.accept(
                            "The evidence file of document %s had been changed in the database before the backup."
                                    .formatted(document));
                }
            }
        }
        return copy.endCopy();
    }
}
