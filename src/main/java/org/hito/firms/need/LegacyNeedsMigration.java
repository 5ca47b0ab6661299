package org.hito.firms.need;

import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.hito.initiative.event.NeedsReported;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.UpgradeStep;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Migrates the needs that were entered in phase forms before needs had their own table. */
@Component
record LegacyNeedsMigration(
        JdbcClient jdbc, FormEntries entries, FormNeedsSynchroniser needs, CommunityCalendar calendar)
        implements UpgradeStep {

    private record PendingForm(UUID initiative, String form) {}

    @Override
    public int number() {
        return 5;
    }

    @Override
    public List<Work> find() {
        return jdbc
                .sql("SELECT initiative, form FROM business_earlier_form ORDER BY initiative, form")
                .query(PendingForm.class)
                .list()
                .stream()
                .map(it -> new Work(new JobItem(it.form(), it.initiative()), () -> migrate(it)))
                .toList();
    }

    /** A second instance finds the form already migrated. */
    private void migrate(PendingForm it) {
        int mine = jdbc.sql("DELETE FROM business_earlier_form WHERE initiative = ? AND form = ?")
                .params(it.initiative(), it.form())
                .update();
        if (mine == 1) {
            entries.newest(it.initiative(), it.form()).ifPresent(entry -> migrate(it, entry));
        }
    }

    /** Older forms may lack fields that current ones require. */
    private void migrate(PendingForm it, FormEntry entry) {
        boolean commitments = it.form().equals(NeedsReported.COMMITMENTS_FORM);
        List<FormNeedsSynchroniser.NeedRow> needRows = entry.data()
                .path(commitments ? "bottlenecks" : "beneficiaries")
                .valueStream()
                .map(row -> new FormNeedsSynchroniser.NeedRow(
                        row.path(commitments ? "bottleneck" : "need").asString(""),
                        row.path(commitments ? "reportedBy" : "name").asString(""),
                        area(row.path("area").asString(""))))
                .filter(needRow -> !needRow.what().isBlank())
                .toList();
        needs.syncWithForm(it.initiative(), it.form(), needRows, calendar.dayOf(entry.at()));
    }

    private static @Nullable NeedArea area(String name) {
        return Arrays.stream(NeedArea.values())
                .filter(it -> it.name().equals(name))
                .findFirst()
                .orElse(null);
    }
}
