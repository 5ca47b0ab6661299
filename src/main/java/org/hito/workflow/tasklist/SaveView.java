package org.hito.workflow.tasklist;

import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.Redirect;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/** Saves a filter of the task list under a name. It replaces the current user's saved filter of the same name. */
@CommandRoute(
        name = "save-view",
        summary = "Save a filter of your pending work under a name",
        page = "/inbox/views",
        status = HttpStatus.CREATED,
        back = "/inbox",
        notice = "pending.view.saved",
        errors = CommandRoute.Errors.ALL)
class SaveView implements InputCommand<None, SaveView.SavedViewInput, SavedView> {

    private static final int MAX_NAME = 60;
    private static final int MAX_VIEWS = 20;

    public record SavedViewInput(
            @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
            String name,

            @Nullable String type,
            @Nullable UUID initiative,
            TaskListFilter.@Nullable DueWithin due,
            @Nullable String scope) {}

    private final SavedViews views;
    private final PendingWork work;

    SaveView(SavedViews views, PendingWork work) {
        this.views = views;
        this.work = work;
    }

    @Override
    public Permission permission(None none) {
        return Permission.granted();
    }

    @Override
    public SavedView execute(None none, SavedViewInput input, InputCheck check) {
        String name = check.line("name", input.name(), MAX_NAME);
        check.validate();
        TaskListFilter filter = work.filter(input.type(), input.initiative(), input.due(), input.scope());
        List<SavedView> mine = views.mine();
        Optional<UUID> replaced = mine.stream()
                .filter(it -> it.name().equalsIgnoreCase(name))
                .map(SavedView::id)
                .findFirst();
        if (replaced.isEmpty() && mine.size() >= MAX_VIEWS) {
            throw StateConflict.harmless("problem.too-many-views", MAX_VIEWS);
        }
        SavedView view = new SavedView(replaced.orElseGet(UUID::randomUUID), name, filter.query());
        views.save(view);
        return view;
    }

    @Override
    public Redirect redirect(None none, SavedView view, Redirect standard) {
        return standard.to(view.path());
    }
}
