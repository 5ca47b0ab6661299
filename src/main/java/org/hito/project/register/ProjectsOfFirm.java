package org.hito.project.register;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationProfileSource;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Adds to an organisation's page the projects in which it is a partner, with their other partners. Only projects whose
 * details the user may read are listed.
 */
@Component
@Order(2)
class ProjectsOfFirm implements OrganisationProfileSource {

    private record Shared(UUID id, String name, List<String> others, Instant since) {}

    private final JdbcClient jdbc;
    private final ProjectList projects;
    private final CommunityCalendar calendar;
    private final MessageSource messages;

    ProjectsOfFirm(JdbcClient jdbc, ProjectList projects, CommunityCalendar calendar, MessageSource messages) {
        this.jdbc = jdbc;
        this.projects = projects;
        this.calendar = calendar;
        this.messages = messages;
    }

    @Override
    public Optional<Section> about(Organisation organisation) {
        List<Shared> named = named(organisation.name());
        Set<UUID> seen = projects.atWork(named.stream().map(Shared::id).toList());
        return section(named.stream().filter(it -> seen.contains(it.id())).toList(), it -> "/projects/" + it.id());
    }

    @Override
    public Optional<Section> selfServiceSection(Organisation organisation) {
        return section(named(organisation.name()), it -> null);
    }

    private Optional<Section> section(List<Shared> shared, Function<Shared, @Nullable String> path) {
        return shared.isEmpty()
                ? Optional.empty()
                : Optional.of(new Section(
                        Topic.TOGETHER,
                        text("project.of-firm"),
                        null,
                        shared.stream()
                                .map(it -> new Line(
                                        it.name(), with(it.others()), null, path.apply(it), calendar.dayOf(it.since())))
                                .toList(),
                        List.of(new Figure(
                                String.valueOf(shared.size()), text("project.of-firm.number", shared.size()))),
                        shared.stream()
                                .flatMap(it -> it.others().stream())
                                .map(it -> new RelatedOrganisation(null, it))
                                .toList()));
    }

    private List<Shared> named(String name) {
        return jdbc.sql("""
                        SELECT p.id, p.name, ARRAY(SELECT o.name FROM project_partner o
                          WHERE o.project = p.id AND lower(o.name) <> lower(:name) ORDER BY o.position) AS others, p.proposed_at AS since
                        FROM project p WHERE EXISTS (SELECT 1 FROM project_partner i WHERE i.project = p.id
                          AND length(i.name) = length(:name) AND lower(i.name) = lower(:name))
                        ORDER BY p.proposed_at DESC, p.id
                        """).param("name", name).query(Rows.of(Shared.class)).list();
    }

    private @Nullable String with(List<String> others) {
        return others.isEmpty() ? null : text("project.of-firm.with", String.join(", ", others));
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
