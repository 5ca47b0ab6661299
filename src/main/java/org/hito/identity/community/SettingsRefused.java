package org.hito.identity.community;

import java.util.Map;
import org.hito.platform.BadInput;

/** Some of the settings that were sent together cannot be taken, and so none was changed. */
public class SettingsRefused extends BadInput {

    private final transient Map<String, BadInput> refusals;

    SettingsRefused(Map<String, BadInput> refusals) {
        super("problem.settings-refused", refusals.size());
        this.refusals = Map.copyOf(refusals);
    }

    /** Why, by the name of the setting. */
    public Map<String, BadInput> refusals() {
        return refusals;
    }
}
