package org.hito.identity.community;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.audit.HistoryQuery;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** The settings of the community: administrators see and change them, auditors see them. */
@Component
public class Community {

    private static final int CHANGES = 20;

    private final List<CommunitySetting> all;
    private final CommunitySettings settings;
    private final People people;
    private final History history;

    Community(List<CommunitySetting> all, CommunitySettings settings, People people, History history) {
        this.all = all;
        this.settings = settings;
        this.people = people;
        this.history = history;
    }

    /**
     * @param configured what holds while nobody has decided here
     * @param by who decided last, null while nobody has
     */
    public record Settled(
            String name,
            String value,
            String configured,
            CommunitySetting.Kind kind,
            CommunitySetting.Part part,
            List<CommunitySetting.SettingChoice> choices,
            @Nullable String by,
            @Nullable Instant at) {}

    /** Somebody decided something, as the trail tells. */
    public record SettingDecided(Instant at, @Nullable String by, String setting, String before, String after) {}

    public List<Settled> settled() {
        reader();
        return all.stream().map(this::settled).toList();
    }

    /** The last changes, newest first. */
    public List<SettingDecided> changes() {
        reader();
        List<HistoryEntry> entries = history.page(
                        new HistoryQuery(AuditStream.SYSTEM, null, DecideSettings.CHANGED, null, null, true),
                        null,
                        CHANGES)
                .items();
        Map<UUID, PersonView> who = people.all(entries.stream()
                .map(HistoryEntry::actor)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet()));
        return entries.stream()
                .filter(it -> it.data() != null)
                .map(it -> change(it, who))
                .toList();
    }

    private void reader() {
        if (!people.current().has(Role.AUDITOR)) {
            people.require(Role.ADMINISTRATOR);
        }
    }

    Settled settled(CommunitySetting setting) {
        SettingTable.Decided decided = settings.decided(setting).orElse(null);
        return new Settled(
                setting.name(),
                settings.value(setting),
                setting.configured(),
                setting.kind(),
                setting.part(),
                setting.choices(),
                decided == null
                        ? null
                        : people.find(decided.by()).map(PersonView::displayName).orElse(null),
                decided == null ? null : decided.at());
    }

    private static SettingDecided change(HistoryEntry entry, Map<UUID, PersonView> who) {
        Map<String, @Nullable Object> data = Objects.requireNonNull(entry.data());
        Map<?, ?> value = (Map<?, ?>) Objects.requireNonNull(data.get("settingValue"));
        PersonView by = entry.actor() == null ? null : who.get(entry.actor());
        return new SettingDecided(
                entry.at(),
                by == null ? null : by.displayName(),
                String.valueOf(data.get("communitySetting")),
                String.valueOf(value.get("before")),
                String.valueOf(value.get("after")));
    }
}
