package org.hito.platform.backup;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The manifest of a backup, stored in {@code backup.json}.
 *
 * @param format the file format; later versions of Hito read all earlier formats
 * @param version the version of Hito that wrote it
 * @param at when the rows were read
 * @param migrations the versions of all applied migrations
 * @param checkpoint the number of its last checkpoint, 0 for none
 * @param sequences the next value of each sequence
 */
public record BackupManifest(
        int format,
        String version,
        Instant at,
        List<String> migrations,
        long checkpoint,
        List<Table> tables,
        Map<String, Long> sequences) {

    /** Everything is in the zip file. Earlier versions read this format too, which makes it the way back from an upgrade. */
    static final int SELF_CONTAINED = 1;

    /** Evidence files are in the {@link EvidenceStore} beside the zip file. */
    static final int SHARED_EVIDENCE = 2;

    /**
     * @param past whether the table holds earlier versions of rows
     * @param columns the SQL column names
     */
    public record Table(String name, boolean past, String columns, long rows) {

        String file() {
            return "tables/" + (past ? "past/" : "") + name + ".copy";
        }

        List<String> columnNames() {
            return List.of(columns.split(", ", -1));
        }

        boolean holdsEvidence() {
            return name.equals("document");
        }
    }

    public boolean sharesEvidence() {
        return format == SHARED_EVIDENCE;
    }

    public long rows() {
        return tables.stream().mapToLong(Table::rows).sum();
    }
}
