package org.hito.audit.record;

import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.hito.audit.AuditLogAlarm;
import org.hito.audit.AuditStream;
import org.hito.audit.Checkpoints;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.hito.platform.AsOfTime;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Holds the differences between database records and the audit log that the tamper checks have found so far. Every integrity
 * verdict and warning on a page, in a file or in the API comes from here. While nothing is known to differ, no method reads
 * the database.
 */
@Component
public class KnownDifferences {

    private final RecordCheck records;
    private final PastRecordCheck pastRecordCheck;
    private final DisplayedRecordsCheck displayedRecordsCheck;
    private final Checkpoints checkpoints;
    private final CommunityCalendar calendar;
    private final MessageSource texts;

    KnownDifferences(
            RecordCheck records,
            PastRecordCheck pastRecordCheck,
            DisplayedRecordsCheck displayedRecordsCheck,
            Checkpoints checkpoints,
            CommunityCalendar calendar,
            MessageSource texts) {
        this.records = records;
        this.pastRecordCheck = pastRecordCheck;
        this.displayedRecordsCheck = displayedRecordsCheck;
        this.checkpoints = checkpoints;
        this.calendar = calendar;
        this.texts = texts;
    }

    /** Those of today and of earlier days. */
    public List<Difference> all() {
        return Stream.concat(records.last().stream(), pastRecordCheck.last().stream())
                .toList();
    }

    /** Those of the day that is being read. The process history of an earlier day is computed from today's rows. */
    public List<Difference> current() {
        Instant past = AsOfTime.read();
        return past == null
                ? records.last()
                : Stream.concat(
                                pastRecordCheck.on(calendar.dayOf(past)).stream(),
                                records.last().stream().filter(it -> Difference.PROCESS_KINDS.contains(it.kind())))
                        .toList();
    }

    /** Those that concern what this page shows. */
    public List<Difference> on(String page) {
        List<Difference> known = current();
        if (known.isEmpty()) {
            return known;
        }
        Predicate<Difference> summary = displayedRecordsCheck.shownOn(page);
        return known.stream()
                .filter(it -> page.equals(it.path()) || summary.test(it))
                .toList();
    }

    /** Whether the stream has an alarm. Its entries then prove nothing, even where the tables agree with them. */
    public boolean isBroken(AuditStream stream) {
        return checkpoints.alarms(stream).stream().anyMatch(AuditLogAlarm::stands);
    }

    /** The warning for files and the API, in the reader's language. It gives no values, which only auditors may read. */
    public String warning() {
        return texts.getMessage("integrity.warning", null, LocaleContextHolder.getLocale());
    }
}
