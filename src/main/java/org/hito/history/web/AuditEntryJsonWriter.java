package org.hito.history.web;

import java.io.PrintWriter;
import java.util.stream.Stream;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Streams audit entries as a JSON array, one per line, so that any number of entries can be exported. */
@Component
public class AuditEntryJsonWriter {

    private final JsonMapper json;
    private final CommunityCalendar calendar;

    AuditEntryJsonWriter(JsonMapper json, CommunityCalendar calendar) {
        this.json = json;
        this.calendar = calendar;
    }

    public void write(Stream<DescribedEntry> entries, PrintWriter out) {
        String[] before = {"[\n"};
        entries.forEach(it -> {
            out.write(before[0]);
            out.write(json.writeValueAsString(AuditEntryJson.of(it, calendar)));
            before[0] = ",\n";
        });
        // the filter may match no entries
        out.write(before[0].startsWith("[") ? "[]\n" : "\n]\n");
    }
}
