package org.hito.operation.agreement;

import java.util.Map;
import java.util.UUID;
import org.hito.initiative.Initiatives;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.stereotype.Component;

/**
 * Shows a notification about a new agreement version on the start page of everyone who may sign it, and withdraws the
 * previous one.
 */
@Component
class AgreementSignerNotifier {

    private final Members members;
    private final Initiatives initiatives;
    private final InAppNotifications inAppNotifications;

    AgreementSignerNotifier(Members members, Initiatives initiatives, InAppNotifications inAppNotifications) {
        this.members = members;
        this.initiatives = initiatives;
        this.inAppNotifications = inAppNotifications;
    }

    void notifySigners(UUID initiative) {
        String path = "/initiatives/" + initiative + "/agreement";
        inAppNotifications.withdraw(path);
        inAppNotifications.put(
                members.signers(initiative).stream()
                        .map(it -> InAppNotifications.key("person", it))
                        .toList(),
                "operation.agreement-to-sign",
                Map.of("name", initiatives.get(initiative).name(), "path", path),
                null);
    }
}
