package org.hito.project.register;

import java.util.List;
import org.hito.platform.PageOf;
import org.springframework.stereotype.Component;

/** Projects by the stage where they stand, a column each, as far as the acting person sees them. */
@Component
public class ProjectBoard {

    private static final int CARDS = 12;

    private final ProjectList list;

    ProjectBoard(ProjectList list) {
        this.list = list;
    }

    /** @param cards the newest of the stage; {@code next} leads to the others */
    public record Column(ProjectStage stage, PageOf<ProjectSummary> cards) {}

    public List<Column> of(ProjectFilter filter) {
        return list.ofEachStage(filter, CARDS).entrySet().stream()
                .map(it -> new Column(it.getKey(), it.getValue()))
                .toList();
    }
}
