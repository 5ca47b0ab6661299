package org.hito.modelling.approval;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.round.lifecycle.RoundClosed;
import org.hito.council.round.lifecycle.RoundLapsed;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.modelling.release.ReleaseStatus;
import org.hito.workflow.task.pending.InAppNotifications;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Applies the result of the council's vote to the model release and notifies the administrators. */
@Component
class ReleaseVoteListener {

    private static final String LAPSED = "model-vote.lapsed";

    private final ModelReleases releases;
    private final People people;
    private final InAppNotifications inAppNotifications;

    ReleaseVoteListener(ModelReleases releases, People people, InAppNotifications inAppNotifications) {
        this.releases = releases;
        this.people = people;
        this.inAppNotifications = inAppNotifications;
    }

    @EventListener
    void on(RoundClosed event) {
        ReleaseStatus status =
                switch (event.outcome()) {
                    case APPROVED, APPROVED_WITH_CONDITIONS -> ReleaseStatus.APPROVED;
                    case RETURNED -> ReleaseStatus.RETURNED;
                    case REJECTED -> ReleaseStatus.REJECTED;
                };
        release(event.item(), event.initiative()).ifPresent(it -> end(it, status));
    }

    /** The release stays submitted, because the council is called again. */
    @EventListener
    void on(RoundLapsed event) {
        release(event.item(), event.initiative()).ifPresent(it -> notifyAdministrators(it, LAPSED));
    }

    ModelRelease end(ModelRelease release, ReleaseStatus status) {
        notifyAdministrators(release, "model-vote." + status.name().toLowerCase(Locale.ROOT));
        return releases.changeStatus(release.id(), status);
    }

    private Optional<ModelRelease> release(UUID item, @Nullable UUID initiative) {
        return initiative == null ? releases.findByItem(item) : Optional.empty();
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
