package org.hito.identity.community;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.audit.HistoryQuery;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Reads the community's settings and their history, for administrators and auditors. */
@Component
public class CommunitySettingQueries {

    private static final int CHANGES = 20;

    private final List<CommunitySetting> communitySettings;
    private final CommunitySettings settings;
    private final People people;
    private final History history;
    private final MessageSource texts;

    CommunitySettingQueries(
            List<CommunitySetting> communitySettings,
            CommunitySettings settings,
            People people,
            History history,
            MessageSource texts) {
        this.communitySettings = communitySettings;
        this.settings = settings;
        this.people = people;
        this.history = history;
        this.texts = texts;
    }

    /**
     * @param configured the default, which applies until the setting is changed
     * @param by who changed it last; null if nobody has, or if an upgrade stored the value
     * @param part the heading under which the settings page shows it
     * @param needsReasons whether the settings page asks for the reasons of a change
     * @param note a warning about the current value
     */
    @Schema(name = "Settled")
    public record SettingView(
            String name,
            String value,
            String configured,
            CommunitySetting.Kind kind,
            CommunitySetting.Part part,
            List<CommunitySetting.SettingChoice> choices,
            @Nullable String by,
            @Nullable Instant at,
            boolean needsReasons,
            @Nullable String note) {}

    /** A change of a setting, read from the audit log. */
    @Schema(name = "SettingDecided")
    public record SettingChange(Instant at, @Nullable String by, String setting, String before, String after) {}

    public List<SettingView> currentSettings() {
        requireReader();
        return communitySettings.stream().map(this::currentSettings).toList();
    }

    /** The values that a setting no longer offers. */
    public List<CommunitySetting.SettingChoice> formerChoices(String setting) {
        return communitySettings.stream()
                .filter(it -> it.name().equals(setting))
                .flatMap(it -> it.formerChoices().stream())
                .toList();
    }

    /** The last changes, newest first. */
    public List<SettingChange> changes() {
        requireReader();
        List<HistoryEntry> entries = history.page(
                        new HistoryQuery(
                                AuditStream.SYSTEM,
                                null,
                                IdentityAuditEvents.COMMUNITY_SETTING_CHANGED,
                                null,
                                null,
                                true),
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

    private void requireReader() {
        if (!people.current().has(Role.AUDITOR)) {
            people.require(Role.ADMINISTRATOR);
        }
    }

    SettingView currentSettings(CommunitySetting setting) {
        SettingTable.StoredSetting storedSetting = settings.decided(setting).orElse(null);
        return new SettingView(
                setting.name(),
                settings.value(setting),
                setting.configured(),
                setting.kind(),
                setting.part(),
                setting.choices(),
                Optional.ofNullable(storedSetting)
                        .map(SettingTable.StoredSetting::by)
                        .flatMap(people::find)
                        .map(PersonView::displayName)
                        .orElse(null),
                storedSetting == null ? null : storedSetting.at(),
                setting.needsReasons(),
                setting.note()
                        .map(it -> texts.getMessage(
                                it, setting.noteArguments().toArray(), LocaleContextHolder.getLocale()))
                        .orElse(null));
    }

    private static SettingChange change(HistoryEntry entry, Map<UUID, PersonView> who) {
        Map<String, @Nullable Object> data = Objects.requireNonNull(entry.data());
        Map<?, ?> value = (Map<?, ?>) Objects.requireNonNull(data.get("settingValue"));
        PersonView by = entry.actor() == null ? null : who.get(entry.actor());
        return new SettingChange(
                entry.at(),
                by == null ? null : by.displayName(),
                String.valueOf(data.get("communitySetting")),
                String.valueOf(value.get("before")),
                String.valueOf(value.get("after")));
    }
}
