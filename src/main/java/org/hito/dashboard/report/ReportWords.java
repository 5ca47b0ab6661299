package org.hito.dashboard.report;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.hito.dashboard.PlanMoved;
import org.hito.dashboard.cockpit.Cockpit;
import org.hito.dashboard.cockpit.Stations.Station;
import org.hito.dashboard.cockpit.Stations.Why;
import org.hito.initiative.InitiativeList;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.MilestonePlan.Move;
import org.hito.initiative.Phase;
import org.hito.platform.web.Amounts;
import org.hito.platform.web.Moments;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Says what both forms of the report share in the language of its reader. */
@Component
class ReportWords {

    private final MessageSource texts;
    private final Moments moments;
    private final Amounts amounts;
    private final PlanMoved planMoved;

    ReportWords(MessageSource texts, Moments moments, Amounts amounts, PlanMoved planMoved) {
        this.texts = texts;
        this.moments = moments;
        this.amounts = amounts;
        this.planMoved = planMoved;
    }

    String say(String key, Object... values) {
        return Objects.requireNonNull(texts.getMessage(key, values, LocaleContextHolder.getLocale()));
    }

    List<String> headings(String... keys) {
        return List.of(keys).stream()
                .map(it -> say("portfolio.report.column." + it))
                .toList();
    }

    String day(@Nullable LocalDate day) {
        return day == null ? "" : whole(moments.day(day));
    }

    /** Its day, or why nobody can name one. */
    String expected(Station it) {
        if (it.expected() != null || it.why() == null) {
            return day(it.expected());
        }
        return say(it.why() == Why.NO_SESSION ? "portfolio.report.no-session" : "portfolio.report.no-date");
    }

    String day(Instant at) {
        return whole(moments.day(at));
    }

    /** A date does not break in a narrow column. */
    private static String whole(String day) {
        return day.replace(' ', '\u00a0');
    }

    String amount(@Nullable BigDecimal amount) {
        return amount == null ? "" : amounts.of(amount);
    }

    String phase(@Nullable Phase phase) {
        return phase == null ? "" : phase.numeral() + ". " + say("Phase." + phase);
    }

    /** The phase it is in, and whether it rests; where it is in none, how it stands. */
    String standing(Cockpit.Line line) {
        InitiativeList.Row it = line.initiative();
        if (it.phase() == null) {
            return say("status." + it.status());
        }
        return it.status() == InitiativeStatus.ON_HOLD ? phase(it.phase()) + " · " + rests(it) : phase(it.phase());
    }

    private String rests(InitiativeList.Row it) {
        return it.heldUntil() == null ? say("status." + it.status()) : say("portfolio.held-until", day(it.heldUntil()));
    }

    Move moved(Cockpit.Line line, Station it) {
        return planMoved.of(line.initiative(), it.milestone().phase());
    }

    /** The first plan and how far it was moved, with nothing to add where it holds. */
    String first(Cockpit.Line line, Station it) {
        Move move = moved(line, it);
        return move.from().equals(move.to()) ? day(move.from()) : day(move.from()) + ", " + planMoved.by(move);
    }

    /** A milestone with its phase and, where its day was moved, the first one. */
    String milestone(Cockpit.Line line, Station it) {
        Phase phase = it.milestone().phase();
        String moved = planMoved.said(line.initiative(), phase);
        return phase.milestone() + " · " + say("Phase." + phase) + (moved.isEmpty() ? "" : ". " + moved);
    }

    /** The day of its approval, and whether that was before the initiative came here. */
    String reached(Station it) {
        return it.milestone().broughtIn()
                ? say("portfolio.report.elsewhere", day(Objects.requireNonNull(it.reached())))
                : day(it.reached());
    }

    /** The milestone that closes the running phase. */
    static Optional<Station> next(Cockpit.Line line) {
        return line.stations().stream()
                .filter(it -> it.milestone().phase() == line.initiative().phase())
                .findFirst();
    }
}
