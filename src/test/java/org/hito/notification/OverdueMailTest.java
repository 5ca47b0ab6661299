package org.hito.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.finance.MoneyFixture;
import org.hito.platform.MovableClock;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Tests that the daily mail says what is late, when it becomes late and then weekly. */
@MailTest
class OverdueMailTest {

    @Autowired
    ApplicationContext context;

    @Autowired
    RecordingMailSender sender;

    @Autowired
    MailJob job;

    @Autowired
    MovableClock clock;

    @Autowired
    JdbcTemplate jdbc;

    @Test
    void anOverduePledgeIsMailedWeeklyUntilItArrives() {
        LocalDate monday = LocalDate.of(2031, 2, 3);
        pass(monday);
        MoneyFixture money = new MoneyFixture(context);
        UUID director = money.stage.director();
        jdbc.update("UPDATE person SET email = ? WHERE id = ?", NotificationFixture.address(director), director);
        String pledge = money.pledge(100, "due", monday, "contributor", "Fondo Lento");
        money.pledge(100, "due", monday.plusDays(7), "contributor", "Fondo Tardío");

        monday.plusDays(1).datesUntil(monday.plusDays(9)).forEach(this::pass);
        money.receive(pledge, 100);
        pass(monday.plusDays(15));

        assertThat(sender.to(director).stream()
                        .filter(it -> it.kind().equals(Mail.DAILY))
                        .map(Mail::subject))
                .containsExactly(
                        "Resumen diario · Aporte vencido: Fondo Lento: Estudios",
                        "Resumen diario · Aporte vencido: Fondo Lento: Estudios (y un aviso más)",
                        "Resumen diario · Aporte vencido: Fondo Tardío: Estudios");
    }

    /** The job runs before and after the time of the daily mail. */
    private void pass(LocalDate day) {
        for (int hour : List.of(1, 8)) {
            clock.moveTo(day.atTime(hour, 0).atZone(TestClock.ZONE).toInstant());
            job.runTimedWork();
            job.run();
        }
    }
}
