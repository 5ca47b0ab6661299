package org.hito.identity.erasure;

import java.util.Arrays;
import java.util.regex.Pattern;
import org.hito.platform.DirectTableAccess;

/** What takes room in the database; the words of each are {@code keeping.stored.<NAME>} in i18n. */
@DirectTableAccess("Groups all tables to report their size on disk.")
public enum StoredKind {
    /** Entries of the trail, with what proves them and what they are found by. */
    HISTORIES("public\\.audit_"),
    FILES("public\\.(document|spreadsheet_upload_file|council_minutes_file|council_agenda_paper)$"),
    RECORDS("public\\.(?!act_hi_|engine_kept_|notification_)"),
    /** What records said before, which pages of an earlier day are made of. */
    EARLIER("hito_was\\."),
    /** Steps of processes as the engine writes them. */
    STEPS("public\\.act_hi_"),
    /** The same of processes that ended long ago, in less room. */
    OLD_STEPS("public\\.engine_kept_"),
    MAILS("public\\.notification_");

    private final Pattern tables;

    /** @param tables with their schema, by their beginnings; the first kind that fits counts */
    StoredKind(String tables) {
        this.tables = Pattern.compile(tables);
    }

    public static StoredKind of(String table) {
        return Arrays.stream(values())
                .filter(it -> it.tables.matcher(table).lookingAt())
                .findFirst()
                .orElse(RECORDS);
    }
}
