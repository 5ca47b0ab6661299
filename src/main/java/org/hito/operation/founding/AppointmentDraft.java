package org.hito.operation.founding;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiatives;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.stereotype.Component;

/**
 * Proposes the next term of office of an initiative's director, starting today or when the last term ends. The length
 * of two years is Hito's own default.
 */
@Component
public class AppointmentDraft {

    private static final int YEARS = 2;

    public record Term(String director, List<String> profile, LocalDate since, LocalDate until) {}

    private final Initiatives initiatives;
    private final Appointments appointments;
    private final Design design;
    private final People people;
    private final CommunityCalendar calendar;

    AppointmentDraft(
            Initiatives initiatives,
            Appointments appointments,
            Design design,
            People people,
            CommunityCalendar calendar) {
        this.initiatives = initiatives;
        this.appointments = appointments;
        this.design = design;
        this.people = people;
        this.calendar = calendar;
    }

    public Term of(UUID initiative) {
        UUID director = initiatives.get(initiative).director();
        Optional<Appointment> last =
                appointments.last(initiative).filter(it -> it.person().equals(director));
        LocalDate since = last.map(it -> it.until().plusDays(1))
                .filter(it -> !calendar.past(it))
                .orElse(calendar.today());
        return new Term(
                people.find(director).map(PersonView::displayName).orElse(""),
                last.map(Appointment::profile).orElseGet(() -> design.profile(initiative)),
                since,
                since.plusYears(YEARS).minusDays(1));
    }
}
