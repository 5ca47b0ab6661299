package org.hito.workflow.task.web;
import io.swagger.v3.oas.annotations.media.Schema;

import io.swagger.v3.oas.annotations.Operation;
import java.time.OffsetDateTime;
import java.util.UUID;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.platform.web.MessageFormatter;
import org.hito.workflow.task.Notices;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that lists the current user's notifications. */
@RestController
@RequestMapping("/api/notices")
class NoticeApi {

    /**
     * @param text the notification in the requested language
     * @param path the page that it is about, if there is one
     */
    @Schema(name = "NoticeJson")
    record NoticeJson(
            UUID id, String event, String text, @Nullable UUID initiative, @Nullable String path, OffsetDateTime at) {}

    private final Notices notices;
    private final MessageFormatter messageFormatter;
    private final CommunityCalendar calendar;

    NoticeApi(Notices notices, MessageFormatter messageFormatter, CommunityCalendar calendar) {
        this.notices = notices;
        this.messageFormatter = messageFormatter;
        this.calendar = calendar;
    }

    @GetMapping
    @Operation(operationId = "notice_mine", summary = "List the notices in your inbox, newest first")
    PageOf<NoticeJson> mine(@RequestParam(required = false) @Nullable Integer limit) {
        return new PageOf<>(
                notices.mine(PageLimit.of(limit)).stream().map(this::json).toList(), null);
    }

    private NoticeJson json(Notices.Notice notice) {
        return new NoticeJson(
                notice.id(),
                notice.event(),
                messageFormatter.format("notice." + notice.event(), notice.args()),
                notice.initiative(),
                notice.path(),
                calendar.at(notice.at()));
    }
}
