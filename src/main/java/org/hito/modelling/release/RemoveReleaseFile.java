package org.hito.modelling.release;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.form.FieldError;
import org.hito.platform.Permission;
import org.jspecify.annotations.Nullable;

/**
 * Removes a customised file from a draft model release. If it replaced a file shipped with Hito, that one applies
 * again.
 */
@CommandRoute(
        name = "remove-model-release-file",
        summary = "Remove one of a draft's own files",
        page = "/model-releases/{id}/remove-file",
        may = "remove-file",
        errors = CommandRoute.Errors.ALL,
        notice = "model-release.file-removed")
@Irreversible("confirm.remove-model-release-file")
class RemoveReleaseFile implements InputCommand<ModelRelease, RemoveReleaseFile.FileToRemove, ModelRelease> {

    /** @param revision the revision of the draft that the caller has seen; the default is the current one */
    public record FileToRemove(
            @Nullable String name, @Nullable Integer revision) {}

    private final ModelReleases releases;

    RemoveReleaseFile(ModelReleases releases) {
        this.releases = releases;
    }

    @Override
    public Permission permission(ModelRelease draft) {
        return releases.mayEdit(draft);
    }

    @Override
    public ModelRelease execute(ModelRelease draft, FileToRemove input, InputCheck check) {
        String name = Objects.requireNonNullElse(input.name(), "");
        if (!releases.ownFiles(draft.id()).containsKey(name)) {
            check.add(FieldError.of("name", "option"));
        }
        check.validate();
        return releases.save(
                draft.id(), Objects.requireNonNullElse(input.revision(), draft.revision()), Map.of(), Set.of(name));
    }
}
