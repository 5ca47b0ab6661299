package org.hito.council.session.process;

import java.util.List;
import org.hito.council.session.AttendanceChoice;
import org.jspecify.annotations.Nullable;

/** The attendance form, with one row per filled seat in seat order. */
record RecordAttendanceForm(List<Row> seats) {

    public record Row(@Nullable String name, AttendanceChoice mode) {}
}
