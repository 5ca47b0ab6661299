package org.hito.organisation.enrolment;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.UpgradeStep;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.stereotype.Component;

/**
 * Offers each director the firms that were refused for an unknown place, and tells the administrators about the region's unknown
 * lines. Up to Hito 0.6.0, such a firm was outside the region, and any line was a town.
 */
@Component
record UnknownPlaces(RegionChanges changes, RegionSetting region, People people, InAppNotifications notifications)
        implements UpgradeStep {

    static final String NOTICE = "region.unknown-lines";

    @Override
    public int number() {
        return 11;
    }

    @Override
    public List<Work> find() {
        List<Work> work = new ArrayList<>(Work.perInitiative(changes.affectedInitiatives(), changes::notifyDirector));
        work.add(new Work(new JobItem(RegionSetting.NAME, null), this::notifyAdministrators));
        return work;
    }

    private void notifyAdministrators() {
        List<String> lines = region.current().unknownLines();
        if (!lines.isEmpty() && region.isApplied()) {
            notifications.withdrawAll(NOTICE);
            notifications.put(
                    people.withRole(Role.ADMINISTRATOR).stream()
                            .map(it -> InAppNotifications.key("person", it.id()))
                            .toList(),
                    NOTICE,
                    Map.of("lines", String.join("; ", lines), "path", "/community#REGION-field"),
                    null);
        }
    }
}
