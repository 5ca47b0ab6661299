package org.hito.initiative;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** Creates an initiative without a database. */
public final class SampleInitiative {

    private SampleInitiative() {}

    /** One that was just registered, with a milestone every three months. */
    public static Initiative registered(String name, LocalDate day) {
        List<LocalDate> planned = Stream.of(3, 6, 9, 12).map(day::plusMonths).toList();
        return Initiative.registered(
                UUID.randomUUID(),
                "IC-2027-001",
                new Registration(name, "0127", "Cacao", "Urabá", planned, null, null, null, false),
                UUID.randomUUID(),
                day.atStartOfDay().toInstant(ZoneOffset.UTC));
    }
}
