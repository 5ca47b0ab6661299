package org.hito.council.minutes.signing;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Redirect;
import org.hito.council.minutes.CanonicalMinutesText;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesAuditWriter;
import org.hito.council.minutes.MinutesContext;
import org.hito.council.minutes.MinutesDrafted;
import org.hito.council.minutes.MinutesId;
import org.hito.council.minutes.MinutesStatus;
import org.hito.council.minutes.MinutesTable;
import org.hito.council.minutes.MinutesText;
import org.hito.council.minutes.MinutesText.Fact;
import org.hito.council.minutes.MinutesText.Part;
import org.hito.council.minutes.SignsAs;
import org.hito.council.minutes.draft.DraftMinutes;
import org.hito.council.minutes.text.MinutesFormatter;
import org.hito.council.minutes.text.SessionMinutes;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.MessageSource;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;

/**
 * The command with which the secretary corrects signed minutes. Signed minutes never change, so it drafts additional
 * minutes with the council's next number, and links the two to each other.
 */
@Order(3)
@CommandRoute(
        name = "correct-minutes",
        summary = "Correct signed minutes with additional ones",
        page = "/minutes/{id}/corrections",
        operation = "minutes_correct",
        status = HttpStatus.CREATED,
        optionalBody = true,
        may = "correct",
        notice = "council.minutes.corrected-notice")
public class CorrectMinutes implements InputCommand<MinutesContext, MinutesCorrectionRequest, MinutesId> {

    private static final int MAX_TEXT = 20_000;

    private final MinutesTable table;
    private final CanonicalMinutesText canonical;
    private final MinutesAuditWriter auditLog;
    private final MessageSource texts;
    private final CommunityCalendar calendar;
    private final ApplicationEventPublisher events;
    private final Clock clock;

    CorrectMinutes(
            MinutesTable table,
            CanonicalMinutesText canonical,
            MinutesAuditWriter auditLog,
            MessageSource texts,
            CommunityCalendar calendar,
            ApplicationEventPublisher events,
            Clock clock) {
        this.table = table;
        this.canonical = canonical;
        this.auditLog = auditLog;
        this.texts = texts;
        this.calendar = calendar;
        this.events = events;
        this.clock = clock;
    }

    @Override
    public Permission permission(MinutesContext context) {
        return Permission.granted()
                .unless(
                        !context.standing().includes(SignsAs.SECRETARY),
                        () -> new NotAllowed("problem.minutes-only.SECRETARY"));
    }

    @Override
    public Permission precondition(MinutesContext context) {
        return Permission.granted()
                .unless(
                        context.minutes().status() != MinutesStatus.SIGNED,
                        () -> new StateConflict("problem.minutes-not-signed"));
    }

    @Override
    public MinutesId execute(MinutesContext context, MinutesCorrectionRequest input, InputCheck check) {
        String correctionText = check.text("text", input.text(), MAX_TEXT);
        check.validate();
        Minutes corrected = context.minutes();
        Instant now = clock.instant();
        int number = table.nextNumber(corrected.body());
        MinutesText spanish = write(corrected, number, correctionText, now, DraftMinutes.SPANISH);
        MinutesText english = write(corrected, number, correctionText, now, Locale.ENGLISH);
        Minutes.Link link = new Minutes.Link(corrected.id(), corrected.number());
        Minutes additional = new Minutes(
                UUID.randomUUID(),
                corrected.body(),
                number,
                null,
                null,
                link,
                corrected.chair(),
                corrected.secretary(),
                now,
                spanish,
                english,
                canonical.digest(spanish),
                now,
                MinutesStatus.DRAFT,
                null,
                List.of(),
                List.of(),
                null);
        table.add(additional);
        auditLog.corrected(additional, link, correctionText, canonical.digest(english));
        events.publishEvent(new MinutesDrafted(additional.id(), additional.body()));
        return new MinutesId(additional.id());
    }

    @Override
    public Redirect redirect(MinutesContext context, MinutesId created, Redirect standard) {
        return standard.to("/minutes/" + created.id());
    }

    @Override
    public String location(MinutesId created) {
        return "/api/minutes/" + created.id();
    }

    private MinutesText write(Minutes corrected, int number, String correctionText, Instant now, Locale language) {
        MinutesFormatter minutesFormatter = new MinutesFormatter(texts, language, calendar, Map.of());
        String own = SessionMinutes.number(number);
        String other = SessionMinutes.number(corrected.number());
        List<Part> parts = new ArrayList<>();
        parts.add(new Part(
                2,
                minutesFormatter.message("additional.subject"),
                List.of(
                        new Fact(
                                minutesFormatter.message("fact.corrects"),
                                corrected.in(language.getLanguage()).title()),
                        new Fact(minutesFormatter.message("fact.about"), minutesFormatter.moment(corrected.about())),
                        new Fact(minutesFormatter.message("fact.written"), minutesFormatter.moment(now)),
                        new Fact(minutesFormatter.message("fact.digest"), corrected.digest())),
                List.of(minutesFormatter.message("additional.text", other)),
                null));
        parts.add(new Part(
                2,
                minutesFormatter.message("correction"),
                List.of(),
                correctionText
                        .lines()
                        .map(String::strip)
                        .filter(it -> !it.isEmpty())
                        .toList(),
                null));
        return new MinutesText(
                minutesFormatter.message("title.additional", own),
                corrected.in(language.getLanguage()).body(),
                parts);
    }
}
