package org.hito.admin.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.hito.admin.SolvedAlarms;
import org.hito.audit.AuditLogAlarm;
import org.hito.audit.RecordAlarm;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that lists audit integrity alarms, for administrators and auditors. */
@RestController
@RequestMapping("/api/audit/alarms")
class SolvedAlarmApi {

    /** Selects which alarms to list. */
    enum StateFilter {
        SOLVED,
        STANDING,
        ALL
    }

    /**
     * @param seq the number of the audit entry, or 0 if the alarm concerns the whole history
     * @param flaw {@code RECORD_DIFFERS} for a changed record
     * @param solvedAt null while the alarm is open
     * @param record the kind of a changed record, or null for an alarm about the audit log
     */
    @Schema(name = "SolvedAlarm")
    record AlarmJson(
            String stream,
            long seq,
            String flaw,
            OffsetDateTime at,
            @Nullable OffsetDateTime solvedAt,
            @Nullable String record) {}

    private final SolvedAlarms alarms;
    private final CommunityCalendar calendar;

    SolvedAlarmApi(SolvedAlarms alarms, CommunityCalendar calendar) {
        this.alarms = alarms;
        this.calendar = calendar;
    }

    @GetMapping
    @Operation(
            summary = "List audit integrity alarms, open ones first",
            description = "Use `state=STANDING` for open ones only, or `state=SOLVED` for resolved ones.")
    List<AlarmJson> all(@RequestParam(defaultValue = "ALL") StateFilter state) {
        Stream<AlarmJson> ofLog = Stream.concat(
                        state == StateFilter.SOLVED ? Stream.of() : alarms.unresolved().stream(),
                        state == StateFilter.STANDING ? Stream.of() : alarms.all().stream())
                .map(this::json);
        Stream<AlarmJson> ofRecords = alarms.ofRecords().stream()
                .filter(it -> state == StateFilter.ALL || it.isOpen() == (state == StateFilter.STANDING))
                .map(this::json);
        return Stream.concat(ofLog, ofRecords)
                .sorted(Comparator.comparing((AlarmJson it) -> it.solvedAt() == null)
                        .thenComparing(it -> Objects.requireNonNullElse(it.solvedAt(), it.at()))
                        .reversed())
                .toList();
    }

    private AlarmJson json(RecordAlarm alarm) {
        Instant resolved = alarm.resolvedAt();
        return new AlarmJson(
                alarm.stream(),
                0,
                "RECORD_DIFFERS",
                calendar.at(alarm.foundAt()),
                resolved == null ? null : calendar.at(resolved),
                alarm.kind());
    }

    private AlarmJson json(AuditLogAlarm alarm) {
        Instant solved = alarm.mended();
        return new AlarmJson(
                alarm.stream(),
                alarm.seq(),
                alarm.flaw().name(),
                calendar.at(alarm.at()),
                solved == null ? null : calendar.at(solved),
                null);
    }
}
