package org.hito.integration.event.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.hito.integration.event.CloudEvents;
import org.hito.integration.event.EventTypes;
import org.hito.integration.event.VisibleEvents;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageLimit;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

/** Lets every signed-in user poll the events that they may read. */
@RestController
class EventApi {

    private static final String LATEST = "latest";

    @Schema(description = "An event in the JSON format of CloudEvents 1.0")
    record CloudEvent(
            String specversion,
            String id,
            String source,
            String type,
            String datacontenttype,

            @Schema(description = "The path of the record's page")
            String subject,

            @Schema(format = "date-time") String time,

            @Schema(description = "Ids such as `initiative` and `project`, and the links `url` and `apiUrl`")
            Map<String, String> data) {}

    record EventPage(
            List<CloudEvent> items,

            @Schema(description = "Pass this as `after` in the next call. It is always set")
            String next) {}

    record EventType(String type, String label) {}

    record EventTypeList(List<EventType> items) {}

    private final VisibleEvents events;
    private final EventTypes types;
    private final CloudEvents cloudEvents;
    private final JsonMapper json;

    EventApi(VisibleEvents events, EventTypes types, CloudEvents cloudEvents, JsonMapper json) {
        this.events = events;
        this.types = types;
        this.cloudEvents = cloudEvents;
        this.json = json;
    }

    @GetMapping("/api/events")
    @Operation(summary = "Poll events, oldest first")
    EventPage poll(
            @Parameter(description = "`next` of the previous call, or `latest` to skip all earlier events")
                    @RequestParam(required = false)
                    @Nullable
                    String after,
            @Parameter(description = "Event types, or prefixes such as `hito.milestone.*`")
                    @RequestParam(required = false)
                    @Nullable
                    List<String> types,
            @RequestParam(required = false) @Nullable UUID initiative,
            @RequestParam(required = false) @Nullable Integer limit) {
        List<String> wanted = this.types.matching(types == null ? List.of() : types);
        VisibleEvents.Page page = LATEST.equals(after)
                ? events.latest()
                : events.after(position(after), wanted, initiative, PageLimit.of(limit));
        return new EventPage(
                page.events().stream()
                        .map(it -> json.readValue(cloudEvents.json(it), CloudEvent.class))
                        .toList(),
                Cursor.of(page.next()).encoded());
    }

    @GetMapping("/api/event-types")
    @Operation(summary = "List the event types")
    EventTypeList types(Locale locale) {
        return new EventTypeList(types.names().stream()
                .map(it -> new EventType(it, types.label(it, locale)))
                .toList());
    }

    private static long position(@Nullable String after) {
        Cursor cursor = Cursor.parse(after, 1);
        return cursor == null ? 0 : cursor.number(0);
    }
}
