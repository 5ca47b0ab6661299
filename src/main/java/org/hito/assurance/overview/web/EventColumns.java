package org.hito.assurance.overview.web;

import java.util.Objects;
import java.util.function.Function;
import org.hito.assurance.overview.LoggedEvents.LoggedEvent;
import org.hito.platform.download.ListExport;
import org.hito.platform.list.RecordList;

/** The columns that all lists of audit entries share. */
final class EventColumns {

    private EventColumns() {}

    /** Where, who and when. The search also covers every logged value. */
    static <T> void add(RecordList<T> list, Function<T, LoggedEvent> event) {
        list.text("initiative", event.andThen(LoggedEvent::history))
                .sql("initiative")
                .searched();
        list.text("person", event.andThen(EventColumns::who)).sql("person").searched();
        list.time("date", event.andThen(it -> it.entry().at())).sql("at").filter();
        list.text("entry-hash", event.andThen(it -> it.entry().hash()))
                .sql("concat(stream, ' ', data)")
                .searched()
                .exportOnly();
    }

    private static Object who(LoggedEvent event) {
        return Objects.requireNonNullElse(
                event.person(), ListExport.text(event.byVote() ? "waivers.council" : "audit.process"));
    }
}
