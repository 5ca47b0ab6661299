package org.hito.firms.leaving;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.firms.leaving.FirmEvent.Kind;
import org.hito.organisation.register.ActorRegister;
import org.hito.organisation.register.RegisteredActor;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.PlainName;
import org.hito.project.register.Projects;
import org.springframework.stereotype.Component;

/** Whoever is a partner of a project under way has something today. */
@Component
class SharedProjects implements FirmEvents {

    private final Projects projects;
    private final ActorRegister register;
    private final CommunityCalendar calendar;

    SharedProjects(Projects projects, ActorRegister register, CommunityCalendar calendar) {
        this.projects = projects;
        this.register = register;
        this.calendar = calendar;
    }

    @Override
    public List<FirmEvent> of(UUID initiative) {
        List<UUID> running = projects.running(initiative);
        if (running.isEmpty()) {
            return List.of();
        }
        Map<String, UUID> firms = register.of(initiative).stream()
                .collect(Collectors.toMap(
                        it -> PlainName.of(it.actor().name()), RegisteredActor::organisation, (one, other) -> one));
        return projects.all(running).stream()
                .flatMap(it -> it.partners().stream())
                .flatMap(it -> Optional.ofNullable(firms.get(PlainName.of(it.name()))).stream())
                .distinct()
                .map(it -> new FirmEvent(it, Kind.GOT, calendar.today()))
                .toList();
    }
}
