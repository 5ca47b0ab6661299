package org.hito.modelling.release;

import java.util.Map;
import java.util.Objects;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Redirect;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.Permission;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/**
 * Creates an editable draft from a model release. If that release was never active, its changes are applied on top of the
 * active one.
 */
@CommandRoute(
        name = "draft-model-release",
        summary = "Start a draft from this release",
        page = "/model-releases/{id}/drafts",
        status = HttpStatus.CREATED,
        optionalBody = true,
        may = "draft",
        errors = CommandRoute.Errors.ALL,
        notice = "model-release.drafted")
public class DraftRelease implements InputCommand<ModelRelease, DraftRelease.NewReleaseDraft, ModelRelease> {

    public record NewReleaseDraft(@Nullable String description) {}

    private final ModelReleases releases;
    private final People people;

    DraftRelease(ModelReleases releases, People people) {
        this.releases = releases;
        this.people = people;
    }

    @Override
    public Permission permission(ModelRelease source) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public ModelRelease execute(ModelRelease source, NewReleaseDraft input, InputCheck check) {
        ModelRelease active = releases.active();
        Map<String, byte[]> files = releases.merge(source, active)
                .map(ReleaseMerge::merged)
                .orElseGet(() -> releases.ownFiles(source.id()));
        return releases.draft(Objects.requireNonNullElse(input.description(), ""), active.id(), files);
    }

    @Override
    public Redirect redirect(ModelRelease source, ModelRelease draft, Redirect standard) {
        return standard.to(draft.path());
    }

    @Override
    public String location(ModelRelease draft) {
        return "/api" + draft.path();
    }
}
