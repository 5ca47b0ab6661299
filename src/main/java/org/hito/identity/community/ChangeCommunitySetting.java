package org.hito.identity.community;

import io.swagger.v3.oas.annotations.media.Schema;
import org.hito.command.CommandRoute;
import org.hito.command.ETagSource;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.command.Versioned;
import org.hito.platform.Permission;
import org.jspecify.annotations.Nullable;

/** Changes one of the community's (installation-wide) settings, which the request identifies by name. */
@CommandRoute(
        name = "change-community-setting",
        summary = "Change a setting of the community",
        page = "/community/{setting}",
        api = "PUT /api/community/{setting}",
        operation = "community_decide",
        notice = "community.changed")
@ETagSource("/api/community")
class ChangeCommunitySetting
        implements InputCommand<String, ChangeCommunitySetting.SettingRequest, CommunitySettingQueries.SettingView>,
                SubjectLoader<String>,
                Versioned<String> {

    /**
     * @param value one of the setting's choices, or a value of its kind
     * @param grounds the reasons for the change, which the audit log records
     */
    @Schema(name = "SentSetting")
    public record SettingRequest(
            @Nullable String value, @Nullable String grounds) {}

    private final CommunitySettingEditor settingEditor;
    private final SettingTable table;

    ChangeCommunitySetting(CommunitySettingEditor settingEditor, SettingTable table) {
        this.settingEditor = settingEditor;
        this.table = table;
    }

    @Override
    public String find(Target target) {
        return target.text("setting");
    }

    @Override
    public String page(String setting) {
        return "/community";
    }

    @Override
    public Permission permission(String setting) {
        return settingEditor.permission();
    }

    /** All settings share one tag. The name is empty when they are read together. */
    @Override
    public Object state(String setting) {
        if (!setting.isEmpty()) {
            settingEditor.requireKnown(setting);
        }
        return table.all();
    }

    @Override
    public CommunitySettingQueries.SettingView execute(String setting, SettingRequest input, InputCheck check) {
        String grounds = check.optionalGrounds(input.grounds);
        check.validate();
        return settingEditor.change(setting, input.value, grounds);
    }
}
