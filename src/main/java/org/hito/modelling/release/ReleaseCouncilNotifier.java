package org.hito.modelling.release;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.council.body.Bodies;
import org.hito.identity.community.SettingChanged;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Notifies the promoter council when administrators may change, or have changed, the processes without its vote. */
@Component
class ReleaseCouncilNotifier {

    private final InAppNotifications inAppNotifications;
    private final Bodies bodies;
    private final ApprovalSetting approval;

    ReleaseCouncilNotifier(InAppNotifications inAppNotifications, Bodies bodies, ApprovalSetting approval) {
        this.inAppNotifications = inAppNotifications;
        this.bodies = bodies;
        this.approval = approval;
    }

    @EventListener
    void settingChanged(SettingChanged changed) {
        if (changed.setting().equals(approval.name())) {
            send(approval.isVoteRequired() ? "model-release.vote-required" : "model-release.vote-waived", Map.of());
        }
    }

    void activatedWithoutVote(ModelRelease release) {
        send("model-release.activated", Map.of("number", release.number(), "path", release.path() + "/changes"));
    }

    private void send(String event, Map<String, Object> arguments) {
        List<String> recipients = bodies.communityCouncil().stream()
                .flatMap(it -> Stream.of("chair", "member").map(role -> InAppNotifications.key(role, it)))
                .toList();
        inAppNotifications.put(recipients, event, arguments, null);
    }
}
