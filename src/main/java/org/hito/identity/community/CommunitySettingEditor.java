package org.hito.identity.community;

import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.Permission;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Lets an administrator change community settings, and writes the old and new values to the audit log. */
@Component
public class CommunitySettingEditor {

    private static final int MAX_GROUNDS = 4_000;

    private final List<CommunitySetting> communitySettings;
    private final CommunitySettings settings;
    private final SettingTable table;
    private final People people;
    private final CommunitySettingQueries communitySettingQueries;
    private final AuditLog auditLog;
    private final ApplicationEventPublisher events;
    private final Clock clock;

    CommunitySettingEditor(
            List<CommunitySetting> communitySettings,
            CommunitySettings settings,
            SettingTable table,
            People people,
            CommunitySettingQueries communitySettingQueries,
            AuditLog auditLog,
            ApplicationEventPublisher events,
            Clock clock) {
        this.communitySettings = communitySettings;
        this.settings = settings;
        this.table = table;
        this.people = people;
        this.communitySettingQueries = communitySettingQueries;
        this.auditLog = auditLog;
        this.events = events;
        this.clock = clock;
    }

    /** Whether the current user may change settings: one at a time, on the settings form, or by uploading a logo. */
    public Permission permission() {
        return people.permission(Role.ADMINISTRATOR);
    }

    CommunitySettingQueries.SettingView change(String name, @Nullable String value, @Nullable String grounds) {
        UUID by = people.current().id();
        CommunitySetting setting = setting(name);
        put(setting, setting.read(value == null ? "" : value.strip()), by, grounds);
        return communitySettingQueries.currentSettings(setting);
    }

    /**
     * Changes several settings, all or none. Unchanged values are skipped.
     *
     * @throws InvalidSettings with the error of each invalid setting
     */
    @Transactional
    public void change(Map<String, String> sent) {
        change(sent, Map.of(), "");
    }

    /**
     * @param known errors that were found earlier, to be reported with the rest
     * @param grounds the reasons for changing a setting that needs them
     */
    @Transactional
    public void change(Map<String, String> sent, Map<String, BadInput> known, String grounds) {
        permission().require();
        UUID by = people.current().id();
        Map<CommunitySetting, String> read = new LinkedHashMap<>();
        Map<String, BadInput> refused = new LinkedHashMap<>(known);
        sent.forEach((name, value) -> {
            CommunitySetting setting = setting(name);
            String typed = value.strip();
            if (!typed.equals(settings.value(setting))) {
                try {
                    read.put(setting, setting.read(typed));
                    setting.changeable()
                            .denial()
                            .ifPresent(it -> refused.put(name, new BadInput(it.messageKey(), it.args())));
                    if (setting.needsReasons() && (grounds.isBlank() || grounds.length() > MAX_GROUNDS)) {
                        refused.put(name, new BadInput("problem.setting-grounds", MAX_GROUNDS));
                    }
                } catch (BadInput error) {
                    refused.put(name, error);
                }
            }
        });
        if (!refused.isEmpty()) {
            throw new InvalidSettings(refused);
        }
        read.forEach((setting, value) -> put(setting, value, by, setting.needsReasons() ? grounds.strip() : null));
    }

    /** Stores the current value of a setting, so that it no longer follows its default. The value does not change. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void pin(String name) {
        permission().require();
        if (settings.stored(name).isEmpty()) {
            String value = settings.value(setting(name));
            table.put(
                    name, new SettingTable.StoredSetting(value, people.current().id(), clock.instant()));
            auditLog.record(CommunityRecords.stored(name, value));
        }
    }

    private void put(CommunitySetting setting, String value, UUID by, @Nullable String grounds) {
        String before = settings.value(setting);
        if (!before.equals(value)) {
            setting.changeable().require();
            table.put(setting.name(), new SettingTable.StoredSetting(value, by, clock.instant()));
            AuditEntry entry = AuditEntry.of(AuditStream.SYSTEM, IdentityAuditEvents.COMMUNITY_SETTING_CHANGED)
                    .with("communitySetting", setting.name())
                    .changed("settingValue", before, value);
            auditLog.record(grounds == null ? entry : entry.with("grounds", grounds));
            events.publishEvent(new SettingChanged(setting.name(), before, value, grounds));
        }
    }

    void requireKnown(String name) {
        setting(name);
    }

    private CommunitySetting setting(String name) {
        return communitySettings.stream()
                .filter(it -> it.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.setting-not-found"));
    }
}
