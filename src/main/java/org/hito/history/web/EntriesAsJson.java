package org.hito.history.web;

import java.io.PrintWriter;
import java.util.stream.Stream;
import org.hito.history.InitiativeHistory.Told;
import org.hito.platform.CommunityCalendar;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Entries as a file for programs, one a line and written as they are read, so that their number does not matter. */
@Component
public class EntriesAsJson {

    private final JsonMapper json;
    private final CommunityCalendar calendar;

    EntriesAsJson(JsonMapper json, CommunityCalendar calendar) {
        this.json = json;
        this.calendar = calendar;
    }

    public void write(Stream<Told> entries, PrintWriter out) {
        String[] before = {"[\n"};
        entries.forEach(it -> {
            out.write(before[0]);
            out.write(json.writeValueAsString(EntryJson.of(it, calendar)));
            before[0] = ",\n";
        });
        // a filter may leave nothing
        out.write(before[0].startsWith("[") ? "[]\n" : "\n]\n");
    }
}
