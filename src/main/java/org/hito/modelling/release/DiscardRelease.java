package org.hito.modelling.release;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.Permission;

/**
 * Discards a model release (a version of the chamber's processes and forms) that is a draft, or is approved but not yet
 * active. Its files stay stored.
 */
@CommandRoute(
        name = "discard-model-release",
        summary = "Discard a draft or an approved release",
        page = "/model-releases/{id}/discard",
        may = "discard",
        back = "/model-releases",
        notice = "model-release.discarded")
@Irreversible("confirm.discard-model-release")
class DiscardRelease implements ButtonCommand<ModelRelease, ModelRelease> {

    private final ModelReleases releases;
    private final People people;

    DiscardRelease(ModelReleases releases, People people) {
        this.releases = releases;
        this.people = people;
    }

    @Override
    public Permission permission(ModelRelease release) {
        return people.permission(Role.ADMINISTRATOR).and(release.mayBecome(ReleaseStatus.DISCARDED));
    }

    @Override
    public ModelRelease execute(ModelRelease release) {
        return releases.changeStatus(release.id(), ReleaseStatus.DISCARDED);
    }
}
