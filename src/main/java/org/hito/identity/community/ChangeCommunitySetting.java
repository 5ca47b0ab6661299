package org.hito.identity.community;

import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.platform.Permission;
import org.jspecify.annotations.Nullable;

/** Changes one setting of the community. The subject is the name of the setting. */
@CommandRoute(
        name = "change-community-setting",
        summary = "Change a setting of the community",
        page = "/community/{setting}",
        api = "PUT /api/community/{setting}",
        operation = "community_decide",
        notice = "community.changed")
public class ChangeCommunitySetting
        implements InputCommand<String, ChangeCommunitySetting.SentSetting, Community.Settled>, SubjectLoader<String> {

    /** @param value one of the setting's choices, or a value of its kind */
    public record SentSetting(@Nullable String value) {}

    private final DecideSettings decisions;

    ChangeCommunitySetting(DecideSettings decisions) {
        this.decisions = decisions;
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
        return decisions.permission();
    }

    @Override
    public Community.Settled execute(String setting, SentSetting input, InputCheck check) {
        return decisions.decide(setting, input.value);
    }
}
