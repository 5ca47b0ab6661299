package org.hito.organisation.enrolment.web;

import java.util.Locale;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.command.Commands;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.organisation.enrolment.Eligibility;
import org.hito.organisation.enrolment.Enrolment;
import org.hito.organisation.enrolment.EnrolmentStatus;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Builds the views of firms' enrolments in the user's language. A firm's primary initiative is shown only if the user
 * may see it.
 */
@Component
public class EnrolmentViews implements ApiView<Enrolment, EnrolmentView> {

    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final People people;
    private final CommunityCalendar calendar;
    private final MessageSource texts;
    private final Commands commands;

    EnrolmentViews(
            Initiatives initiatives,
            InitiativeAccess access,
            People people,
            CommunityCalendar calendar,
            MessageSource texts,
            Commands commands) {
        this.initiatives = initiatives;
        this.access = access;
        this.people = people;
        this.calendar = calendar;
        this.texts = texts;
        this.commands = commands;
    }

    @Override
    public EnrolmentView view(Enrolment it) {
        Locale locale = LocaleContextHolder.getLocale();
        Initiative initiative = initiatives.get(it.initiative());
        return new EnrolmentView(
                it.id(),
                new EnrolmentView.Named(initiative.id(), initiative.name()),
                new EnrolmentView.Named(it.organisation(), it.firm()),
                it.chainLink(),
                it.why(),
                name(it.requestedBy()),
                calendar.at(it.requestedAt()),
                switch (it.status()) {
                    case INCOMPLETE -> EnrolmentStatus.NOT_ELIGIBLE;
                    case TO_DECIDE -> EnrolmentStatus.ENROLLED;
                    default -> it.status();
                },
                it.status(),
                it.reasons().stream()
                        .map(code -> new EnrolmentView.ReasonView(
                                code, texts.getMessage(Eligibility.messageKey(code), new Object[0], locale)))
                        .toList(),
                it.decisionTable(),
                named(it.primaryInitiative()),
                it.fit(),
                it.decidedBy() == null ? null : name(it.decidedBy()),
                it.decidedAt() == null ? null : calendar.at(it.decidedAt()),
                it.grounds(),
                commands.may(it));
    }

    /** An initiative by its name, if the reader sees it. */
    public EnrolmentView.@Nullable Named named(@Nullable UUID id) {
        if (id == null) {
            return null;
        }
        Initiative initiative = initiatives.get(id);
        return access.seesMoreThanName(initiative) ? new EnrolmentView.Named(id, initiative.name()) : null;
    }

    private String name(UUID person) {
        return people.find(person).map(PersonView::displayName).orElse("");
    }
}
