package org.hito.organisation.activity;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.annulment.batch.ImportItem;
import org.hito.annulment.batch.ImportReversal;
import org.hito.annulment.batch.KeptReason;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.upload.ImportProgress;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/** Sets the activity codes that an imported list gives, and restores the earlier ones if the import is annulled. */
@Component
public class ImportedActivities implements ImportReversal {

    public record CodeChange(
            UUID organisation, String name, EconomicActivityCodes before, EconomicActivityCodes after) {}

    record Replaced(EconomicActivityCodes before, EconomicActivityCodes after) {}

    private final OrganisationActivities activities;
    private final ActivityTable table;
    private final ImportProgress progress;
    private final MessageSource texts;
    private final JsonMapper json;

    ImportedActivities(
            OrganisationActivities activities,
            ActivityTable table,
            ImportProgress progress,
            MessageSource texts,
            JsonMapper json) {
        this.activities = activities;
        this.table = table;
        this.progress = progress;
        this.texts = texts;
        this.json = json;
    }

    /** What {@link #set} would change, by organisation. Those that are not registered are left out. */
    public Map<UUID, CodeChange> changes(Map<UUID, EconomicActivityCodes> given) {
        Map<UUID, CodeChange> changes = new HashMap<>();
        activities.of(given.keySet()).forEach((id, stored) -> {
            EconomicActivityCodes before = EconomicActivityCodes.of(stored);
            EconomicActivityCodes after = Objects.requireNonNull(given.get(id)).over(before);
            if (!after.equals(before)) {
                changes.put(id, new CodeChange(id, stored.name(), before, after));
            }
        });
        return changes;
    }

    /** The caller has checked the permission. */
    @Transactional(propagation = Propagation.MANDATORY)
    public List<ImportItem> set(Map<UUID, EconomicActivityCodes> given) {
        Collection<CodeChange> changes = changes(given).values();
        table.set(changes.stream()
                .map(it -> it.after().of(it.organisation(), it.name()))
                .toList());
        return changes.stream()
                .map(it -> new ImportItem(
                        type(), it.organisation(), json.writeValueAsString(new Replaced(it.before(), it.after()))))
                .toList();
    }

    @Override
    public String type() {
        return "activity-codes";
    }

    @Override
    public Map<UUID, KeptReason> reverse(List<ImportItem> items, String grounds) {
        Map<UUID, KeptReason> kept = new HashMap<>();
        try (ImportProgress.Task task =
                progress.track(Message.of("actor.import.annulling").in(texts))) {
            task.expect(items.size());
            task.inBatches(items, some -> restore(some, kept));
        }
        return kept;
    }

    private void restore(List<ImportItem> items, Map<UUID, KeptReason> kept) {
        Map<UUID, OrganisationActivity> stored =
                activities.of(items.stream().map(ImportItem::record).toList());
        List<OrganisationActivity> restored = new ArrayList<>();
        for (ImportItem item : items) {
            OrganisationActivity now = stored.get(item.record());
            Replaced codes = json.readValue(item.replaced(), Replaced.class);
            if (now != null && EconomicActivityCodes.of(now).equals(codes.after())) {
                restored.add(codes.before().of(now.organisation(), now.name()));
            } else if (now != null && !EconomicActivityCodes.of(now).equals(codes.before())) {
                kept.put(item.record(), KeptReason.CHANGED);
            }
        }
        table.set(restored);
    }

    @Override
    public Optional<Link> link(UUID record) {
        return Optional.ofNullable(activities.of(List.of(record)).get(record))
                .map(it -> new Link(
                        it.name() + " · "
                                + String.join(", ", EconomicActivityCodes.of(it).all()),
                        "/actors/" + record));
    }
}
