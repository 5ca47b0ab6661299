package org.hito.modelling.approval;

import java.util.Locale;
import java.util.Map;
import org.hito.council.item.MatterType;
import org.hito.council.round.MatterHandler;
import org.hito.council.round.RoundClosed;
import org.hito.council.round.lifecycle.RoundLapsed;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.modelling.release.ReleaseStatus;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Applies the result of the council's vote to the model release and notifies the administrators. */
@Component
class ReleaseMatter implements MatterHandler {

    private static final String LAPSED = "model-vote.lapsed";

    private final ModelReleases releases;
    private final People people;
    private final InAppNotifications inAppNotifications;

    ReleaseMatter(ModelReleases releases, People people, InAppNotifications inAppNotifications) {
        this.releases = releases;
        this.people = people;
        this.inAppNotifications = inAppNotifications;
    }

    @Override
    public MatterType type() {
        return MatterType.MODEL_RELEASE;
    }

    @Override
    public void decided(RoundClosed event) {
        ReleaseStatus status = switch (event.outcome()) {
            case APPROVED, APPROVED_WITH_CONDITIONS -> ReleaseStatus.APPROVED;
            case RETURNED -> ReleaseStatus.RETURNED;
            case REJECTED -> ReleaseStatus.REJECTED;
        };
        releases.findByItem(event.item().id()).ifPresent(it -> end(it, status));
    }

    /** The release stays submitted, because the council is called again. */
    @EventListener
    void on(RoundLapsed event) {
        releases.findByItem(event.item()).ifPresent(it -> notifyAdministrators(it, LAPSED));
    }

    ModelRelease end(ModelRelease release, ReleaseStatus status) {
        notifyAdministrators(release, "model-vote." + status.name().toLowerCase(Locale.ROOT));
        return releases.changeStatus(release.id(), status);
    }

    private void notifyAdministrators(ModelRelease release, String event) {
        inAppNotifications.withdraw(LAPSED, null, Map.of("path", release.path()));
        inAppNotifications.put(
                people.withRole(Role.ADMINISTRATOR).stream()
                        .map(it -> InAppNotifications.key("owner", it.id()))
                        .toList(),
                event,
                Map.of("number", release.number(), "path", release.path()),
                null);
    }
}
