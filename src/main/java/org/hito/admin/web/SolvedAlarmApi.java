package org.hito.admin.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.stream.Stream;
import org.hito.admin.SolvedAlarms;
import org.hito.audit.TrailAlarm;
import org.hito.platform.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Alarms about histories that are right again, and those that still stand where they are asked for, for administrators and auditors. */
@RestController
@RequestMapping("/api/audit/alarms")
class SolvedAlarmApi {

    /** Which alarms are asked for. */
    enum Asked {
        SOLVED,
        STANDING,
        ALL
    }

    /**
     * @param seq number of the entry, or 0 where it is about the whole history
     * @param solvedAt null while it stands
     */
    @Schema(name = "SolvedAlarm")
    record AlarmJson(String stream, long seq, String flaw, OffsetDateTime at, @Nullable OffsetDateTime solvedAt) {}

    private final SolvedAlarms alarms;
    private final CommunityCalendar calendar;

    SolvedAlarmApi(SolvedAlarms alarms, CommunityCalendar calendar) {
        this.alarms = alarms;
        this.calendar = calendar;
    }

    @GetMapping
    @Operation(
            summary = "List audit integrity alarms, newest first",
            description =
                    "Returns resolved alarms by default. Use `state=STANDING` for open ones or `state=ALL` for both.")
    List<AlarmJson> all(@RequestParam(defaultValue = "SOLVED") Asked state) {
        return Stream.concat(
                        state == Asked.SOLVED ? Stream.of() : alarms.standing().stream(),
                        state == Asked.STANDING ? Stream.of() : alarms.all().stream())
                .map(this::json)
                .toList();
    }

    private AlarmJson json(TrailAlarm alarm) {
        Instant solved = alarm.mended();
        return new AlarmJson(
                alarm.stream(),
                alarm.seq(),
                alarm.flaw().name(),
                calendar.at(alarm.at()),
                solved == null ? null : calendar.at(solved));
    }
}
