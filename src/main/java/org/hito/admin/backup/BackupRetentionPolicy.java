package org.hito.admin.backup;

import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.temporal.IsoFields;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.hito.platform.backup.BackupFolder.StoredBackup;

/** The retention policy for backups: the last backup of each of seven days, five weeks and twelve months is retained. */
record BackupRetentionPolicy(ZoneId zone) {

    private static final int DAYS = 7;
    private static final int WEEKS = 5;
    private static final int MONTHS = 12;

    /** @param all newest first */
    List<StoredBackup> superfluous(List<StoredBackup> all) {
        Set<Object> days = new HashSet<>();
        Set<Object> weeks = new HashSet<>();
        Set<Object> months = new HashSet<>();
        List<StoredBackup> gone = new ArrayList<>();
        for (StoredBackup one : all) {
            LocalDate day = one.at().atZone(zone).toLocalDate();
            String week = day.get(IsoFields.WEEK_BASED_YEAR) + " " + day.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR);
            boolean kept = days.size() < DAYS && days.add(day);
            kept |= weeks.size() < WEEKS && weeks.add(week);
            kept |= months.size() < MONTHS && months.add(YearMonth.from(day));
            if (!kept) {
                gone.add(one);
            }
        }
        return gone;
    }
}
