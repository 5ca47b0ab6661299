package org.hito.onboarding.workbook;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.organisation.register.RegisteredParticipant;
import org.hito.organisation.register.Standing;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Remark;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Names the firms that a workbook fails to enrol, and its new organisations that resemble others. */
@Component
class OrganisationWarnings {

    private static final Set<Standing> OUTSIDE = Set.of(Standing.NOT_ADMITTED, Standing.TO_COMPLETE);

    private final ParticipantRegister participants;
    private final Organisations organisations;
    private final MessageSource texts;

    OrganisationWarnings(ParticipantRegister participants, Organisations organisations, MessageSource texts) {
        this.participants = participants;
        this.organisations = organisations;
        this.texts = texts;
    }

    Stream<Remark> notAdmitted(UUID initiative) {
        return participants.of(initiative).stream()
                .filter(it -> OUTSIDE.contains(it.standing()))
                .map(it -> Remark.of(
                        "FIRM_NOT_ADMITTED",
                        Message.of(
                                "past.warning.not-admitted",
                                it.actor().name(),
                                Objects.toString(it.actor().municipality(), "–"),
                                reasons(it))));
    }

    /** A chamber's own rule may have a code without a text. */
    private String reasons(RegisteredParticipant participant) {
        return participant.reasons().stream()
                .map(it -> String.valueOf(
                        texts.getMessage("reason.firm-eligibility." + it, null, it, LocaleContextHolder.getLocale())))
                .collect(Collectors.joining(" "));
    }

    /** @param before the organisations that were registered before the import */
    Stream<Remark> similar(UUID initiative, Set<UUID> before, WorkbookReview review) {
        List<RegisteredParticipant> all = participants.of(initiative);
        Set<UUID> listed = all.stream()
                .filter(it -> it.actor().kind() != null)
                .map(RegisteredParticipant::organisation)
                .collect(Collectors.toSet());
        // Two rows of the sheet of actors are meant to be two organisations.
        return all.stream()
                .filter(it -> !before.contains(it.organisation())
                        && !review.asksAbout(it.actor().name()))
                .flatMap(added -> organisations.similar(added.actor().name()).stream()
                        .filter(it -> before.contains(it.id())
                                || (listed.contains(it.id()) && !listed.contains(added.organisation())))
                        .limit(1)
                        .map(it -> Remark.of(
                                "SIMILAR_ORGANISATION",
                                Message.of("past.warning.similar", added.actor().name(), it.name()))));
    }
}
