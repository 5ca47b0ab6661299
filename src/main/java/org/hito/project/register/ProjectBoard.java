package org.hito.project.register;

import java.util.List;
import org.hito.platform.sql.PageOf;
import org.springframework.stereotype.Component;

/** Builds the board of the projects that the current user may see, with one column per stage. */
@Component
public class ProjectBoard {

    private static final int CARDS = 12;

    private final ProjectList list;

    ProjectBoard(ProjectList list) {
        this.list = list;
    }

    /** @param cards the newest projects in the stage; {@code next} is the cursor for the rest */
    public record Column(ProjectStage stage, PageOf<ProjectSummary> cards) {}

    public List<Column> of(ProjectFilter filter) {
        return list.ofEachStage(filter, CARDS).entrySet().stream()
                .map(it -> new Column(it.getKey(), it.getValue()))
                .toList();
    }
}
