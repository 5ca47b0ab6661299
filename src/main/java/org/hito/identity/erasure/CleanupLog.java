package org.hito.identity.erasure;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.LocalDate;
import java.util.EnumMap;
import java.util.Map;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Records automatic clean-ups at the end of retention periods: for each kind of data, the last day on which any was removed. */
@Component
public class CleanupLog {

    /** @param number the number of deleted mails, or of processes whose history was compacted */
    @Schema(name = "LastGone")
    public record LastCleanup(LocalDate day, long number) {}

    private final JdbcClient jdbc;
    private final CommunityCalendar calendar;

    CleanupLog(JdbcClient jdbc, CommunityCalendar calendar) {
        this.jdbc = jdbc;
        this.calendar = calendar;
    }

    public void note(StorageCategory kind, int number) {
        if (number > 0) {
            jdbc.sql("""
                            INSERT INTO keeping_gone AS g (kind, day, number) VALUES (?, ?, ?) ON CONFLICT (kind) DO UPDATE
                            SET day = excluded.day, number = excluded.number + CASE WHEN g.day = excluded.day THEN g.number ELSE 0 END
                            """).params(kind.name(), calendar.today(), number).update();
        }
    }

    public Map<StorageCategory, LastCleanup> last() {
        Map<StorageCategory, LastCleanup> last = new EnumMap<>(StorageCategory.class);
        jdbc.sql("SELECT kind, day, number FROM keeping_gone").query(row -> {
            last.put(
                    StorageCategory.valueOf(row.getString("kind")),
                    new LastCleanup(row.getObject("day", LocalDate.class), row.getLong("number")));
        });
        return last;
    }
}
