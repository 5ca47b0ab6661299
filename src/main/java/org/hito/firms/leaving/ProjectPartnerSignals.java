package org.hito.firms.leaving;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.firms.leaving.EngagementSignal.Kind;
import org.hito.initiative.lookup.InitiativeProjects;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.organisation.register.RegisteredParticipant;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.text.NameNormaliser;
import org.springframework.stereotype.Component;

/**
 * Supplies project partnerships as input for estimating which firms may leave: being a partner in a running project counts
 * as a current benefit.
 */
@Component
class ProjectPartnerSignals implements EngagementSignalSource {

    private final InitiativeProjects projects;
    private final ParticipantRegister register;
    private final CommunityCalendar calendar;

    ProjectPartnerSignals(InitiativeProjects projects, ParticipantRegister register, CommunityCalendar calendar) {
        this.projects = projects;
        this.register = register;
        this.calendar = calendar;
    }

    @Override
    public List<EngagementSignal> of(UUID initiative) {
        List<String> partners = projects.partners(initiative);
        if (partners.isEmpty()) {
            return List.of();
        }
        Map<String, UUID> firms = register.of(initiative).stream()
                .collect(Collectors.toMap(
                        it -> NameNormaliser.of(it.actor().name()),
                        RegisteredParticipant::organisation,
                        (one, other) -> one));
        return partners.stream()
                .flatMap(it -> Optional.ofNullable(firms.get(NameNormaliser.of(it))).stream())
                .distinct()
                .map(it -> new EngagementSignal(it, Kind.GOT, calendar.today()))
                .toList();
    }
}
