package org.hito.identity.erasure;

import java.util.Arrays;
import java.util.regex.Pattern;
import org.hito.platform.sql.DirectTableAccess;

/** The categories of data that take up space in the database. Each label is {@code keeping.stored.<NAME>} in i18n. */
@DirectTableAccess("Groups all tables to report their size on disk.")
public enum StorageCategory {
    /** Audit entries, with their proofs and search indexes. */
    HISTORIES("public\\.audit_"),
    FILES("public\\.(document|spreadsheet_upload_file|council_minutes_file|council_agenda_paper)$"),
    RECORDS("public\\.(?!act_hi_|engine_kept_|notification_)"),
    /** Earlier row versions, from which pages with an as-of date are built. */
    EARLIER("hito_was\\."),
    /** The process engine's history. */
    STEPS("public\\.act_hi_"),
    /** The compacted history of processes that ended long ago. */
    OLD_STEPS("public\\.engine_kept_"),
    MAILS("public\\.notification_");

    private final Pattern tables;

    /** @param tables matches the start of schema-qualified table names; the first matching kind applies */
    StorageCategory(String tables) {
        this.tables = Pattern.compile(tables);
    }

    public static StorageCategory of(String table) {
        return Arrays.stream(values())
                .filter(it -> it.tables.matcher(table).lookingAt())
                .findFirst()
                .orElse(RECORDS);
    }
}
