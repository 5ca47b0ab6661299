package org.hito.firms.leaving;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.firms.need.Need;
import org.hito.initiative.InitiativeAccess;
import org.hito.organisation.enrolment.Enrolment;
import org.hito.organisation.enrolment.Enrolments;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.i18n.DateFormatter;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Lists the firms that are likely to leave an initiative, with the reasons as text, for its team and auditors. */
@Component
public class LeavingFirms {

    /** @param reasons at least one */
    public record LeavingFirm(Need.Firm firm, List<LeavingSign> reasons) {}

    /** @param text in the reader's language */
    @Schema(name = "LeavingSign")
    public record LeavingSign(LeavingReason code, LocalDate day, String text) {}

    private final Enrolments enrolments;
    private final List<EngagementSignalSource> engagementSignalSources;
    private final InitiativeAccess access;
    private final CommunityCalendar calendar;
    private final DateFormatter dateFormatter;
    private final MessageSource messages;

    LeavingFirms(
            Enrolments enrolments,
            List<EngagementSignalSource> engagementSignalSources,
            InitiativeAccess access,
            CommunityCalendar calendar,
            DateFormatter dateFormatter,
            MessageSource messages) {
        this.enrolments = enrolments;
        this.engagementSignalSources = engagementSignalSources;
        this.access = access;
        this.calendar = calendar;
        this.dateFormatter = dateFormatter;
        this.messages = messages;
    }

    /** The firms with the most reasons come first. */
    public List<LeavingFirm> of(UUID initiative) {
        access.requireWorkAccess(initiative);
        Map<UUID, List<EngagementSignal>> known = engagementSignalSources.stream()
                .flatMap(it -> it.of(initiative).stream())
                .collect(Collectors.groupingBy(EngagementSignal::firm));
        return enrolments.of(initiative).stream()
                .filter(Enrolment::takesPart)
                .map(it -> assess(it, known.getOrDefault(it.organisation(), List.of())))
                .filter(it -> !it.reasons().isEmpty())
                .sorted(Comparator.comparing((LeavingFirm it) -> -it.reasons().size())
                        .thenComparing(it -> it.firm().name()))
                .toList();
    }

    private LeavingFirm assess(Enrolment it, List<EngagementSignal> known) {
        Instant since = Objects.requireNonNullElse(it.decidedAt(), it.requestedAt());
        List<LeavingSign> reasons =
                LeavingPolicy.reasons(calendar.dayOf(since), known, calendar.today()).entrySet().stream()
                        .map(reason -> new LeavingSign(
                                reason.getKey(), reason.getValue(), text(reason.getKey(), reason.getValue())))
                        .toList();
        return new LeavingFirm(new Need.Firm(it.organisation(), it.firm()), reasons);
    }

    private String text(LeavingReason reason, LocalDate day) {
        return messages.getMessage(
                "LeavingReason." + reason, new Object[] {dateFormatter.day(day)}, LocaleContextHolder.getLocale());
    }
}
