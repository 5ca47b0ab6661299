package org.hito.identity.community.web;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.command.EditField;
import org.hito.command.EditLock;
import org.hito.command.FormVersion;
import org.hito.command.FormVersions;
import org.hito.command.Target;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.community.CommunitySettingEditor;
import org.hito.platform.problem.BadInput;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.MultiValueMap;

/** Saves the settings page. Each setting is a record of its own, so two people conflict only if they change the same one. */
@Component
class SettingsForm {

    private final CommunitySettingEditor settingEditor;
    private final FormVersions versions;
    private final EditLock lock;

    SettingsForm(CommunitySettingEditor settingEditor, FormVersions versions, EditLock lock) {
        this.settingEditor = settingEditor;
        this.versions = versions;
        this.lock = lock;
    }

    /** The settings that the user changed after opening the page. Other parameters are not settings. */
    static Map<String, String> changed(Map<String, String> sent) {
        Map<String, String> changed = new HashMap<>(sent);
        changed.keySet().removeIf(name -> !name.matches("[A-Z][A-Z_]*"));
        FormVersion.sent()
                .ifPresent(opened -> changed.entrySet().removeIf(it -> opened.had(it.getKey(), it.getValue())));
        return changed;
    }

    /** @param saved reads the current settings as the page shows them */
    @Transactional
    void save(
            Map<String, String> changed,
            Map<String, BadInput> errors,
            String grounds,
            Supplier<List<EditField>> saved) {
        FormVersion.sent().ifPresent(opened -> {
            settingEditor.permission().require();
            lock.acquire(Target.NONE);
            List<EditField> fields = saved.get();
            fields.stream()
                    .filter(it -> changed.containsKey(it.name())
                            && opened.conflicts(it.name(), it.saved(), changed.get(it.name())))
                    .findFirst()
                    .ifPresent(contested -> versions.requireCurrent(
                            opened,
                            fields,
                            MultiValueMap.fromSingleValue(changed),
                            ChangeLog.of(AuditStream.SYSTEM, IdentityAuditEvents.COMMUNITY_SETTING_CHANGED)
                                    .about(contested.name()),
                            "/community"));
        });
        settingEditor.change(changed, errors, grounds);
    }
}
