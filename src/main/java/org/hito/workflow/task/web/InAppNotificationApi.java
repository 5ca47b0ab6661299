package org.hito.workflow.task.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.OffsetDateTime;
import java.util.UUID;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.i18n.MessageFormatter;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.workflow.task.pending.InAppNotifications;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that lists the current user's notifications. */
@RestController
@RequestMapping("/api/notices")
class InAppNotificationApi {

    /**
     * @param text the notification in the requested language
     * @param path the page that it is about, if there is one
     */
    @Schema(name = "NoticeJson")
    record NotificationJson(
            UUID id,
            String event,
            String text,
            @Nullable UUID initiative,
            @Nullable String path,
            OffsetDateTime at) {}

    private final InAppNotifications inAppNotifications;
    private final MessageFormatter messageFormatter;
    private final CommunityCalendar calendar;

    InAppNotificationApi(
            InAppNotifications inAppNotifications, MessageFormatter messageFormatter, CommunityCalendar calendar) {
        this.inAppNotifications = inAppNotifications;
        this.messageFormatter = messageFormatter;
        this.calendar = calendar;
    }

    @GetMapping
    @Operation(operationId = "notice_mine", summary = "List the notices in your inbox, newest first")
    PageOf<NotificationJson> mine(@RequestParam(required = false) @Nullable Integer limit) {
        return new PageOf<>(
                inAppNotifications.mine(PageLimit.of(limit)).stream()
                        .map(this::json)
                        .toList(),
                null);
    }

    private NotificationJson json(InAppNotifications.InAppNotification inAppNotification) {
        return new NotificationJson(
                inAppNotification.id(),
                inAppNotification.event(),
                messageFormatter.format("notice." + inAppNotification.event(), inAppNotification.args()),
                inAppNotification.initiative(),
                inAppNotification.path(),
                calendar.at(inAppNotification.at()));
    }
}
