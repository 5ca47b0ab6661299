package org.hito.project.register.web;

import java.util.Optional;
import org.hito.platform.Ids;
import org.hito.platform.text.EnumParser;
import org.hito.project.register.ProjectFilter;
import org.hito.project.register.ProjectKind;
import org.hito.project.register.ProjectStage;
import org.hito.project.register.ProjectStatus;
import org.jspecify.annotations.Nullable;

/** The query parameters of the project list. A missing or empty parameter does not restrict. */
public record ProjectQuery(
        @Nullable String initiative,
        @Nullable String stage,
        @Nullable String status,
        @Nullable String kind) {

    /** Returns empty if the initiative is unknown. */
    public Optional<ProjectFilter> filter() {
        ProjectStage atStage = EnumParser.ofNullable(ProjectStage.values(), stage);
        ProjectStatus inStatus = EnumParser.ofNullable(ProjectStatus.values(), status);
        ProjectKind ofKind = EnumParser.ofNullable(ProjectKind.values(), kind);
        return Ids.filter(initiative).map(it -> new ProjectFilter(it.id(), atStage, inStatus, ofKind));
    }

    public ProjectQuery of(String initiative) {
        return new ProjectQuery(initiative, stage, status, kind);
    }
}
