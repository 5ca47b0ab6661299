package org.hito.council.session.process;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.rule.RuleMessage;
import org.hito.council.rule.VoteCall;
import org.hito.council.session.SessionAccess;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.ApiWarning;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Finds non-blocking warnings about a planned session, such as too few filled seats for a quorum. They are shown before it
 * is convened.
 */
@Component
public class ConveneWarnings {

    private static final VoteCall AT_A_SESSION = new VoteCall(true, false);

    private final SessionAccess access;
    private final Bodies bodies;
    private final CommunityCalendar calendar;
    private final DateFormatter dateFormatter;
    private final MessageSource texts;

    ConveneWarnings(
            SessionAccess access,
            Bodies bodies,
            CommunityCalendar calendar,
            DateFormatter dateFormatter,
            MessageSource texts) {
        this.access = access;
        this.bodies = bodies;
        this.calendar = calendar;
        this.dateFormatter = dateFormatter;
        this.texts = texts;
    }

    /** An invalid date or time produces no warning. */
    public List<String> of(UUID id, @Nullable String date, @Nullable String time) {
        Body body = bodies.get(id);
        access.convenePermission(body).require();
        return of(body, date, time).map(ApiWarning::text).toList();
    }

    Stream<ApiWarning> of(Body body, @Nullable String date, @Nullable String time) {
        Locale language = LocaleContextHolder.getLocale();
        return Stream.concat(
                quorumUnreachable(body)
                        .map(it -> new ApiWarning("QUORUM_UNREACHABLE", it.in(texts, language)))
                        .stream(),
                timePassed(date, time).map(it -> new ApiWarning("TIME_PASSED", it.in(texts, language))).stream());
    }

    private Optional<RuleMessage> quorumUnreachable(Body body) {
        int filled = (int) bodies.seats(body.id()).stream()
                .filter(seat -> seat.holder() != null)
                .count();
        int needed = body.rule().quorumOf(filled, AT_A_SESSION);
        return needed > filled
                ? Optional.of(RuleMessage.of("council.session.warning.quorum", needed, filled))
                : Optional.empty();
    }

    /** Warns of a time today that has passed; a past day is rejected elsewhere. */
    private Optional<RuleMessage> timePassed(@Nullable String date, @Nullable String time) {
        if (date == null || time == null) {
            return Optional.empty();
        }
        try {
            Instant planned = calendar.at(LocalDate.parse(date), LocalTime.parse(time));
            return dateFormatter.past(planned) && calendar.dayOf(planned).equals(calendar.today())
                    ? Optional.of(RuleMessage.of("council.session.warning.past-hour", dateFormatter.time(planned)))
                    : Optional.empty();
        } catch (DateTimeParseException notAMoment) {
            return Optional.empty();
        }
    }
}
