package org.hito.identity.community;

import java.util.Map;
import org.hito.platform.BadInput;

/** Thrown if some of the settings submitted together are invalid. None of them is changed. */
public class InvalidSettings extends BadInput {

    private final transient Map<String, BadInput> refusals;

    InvalidSettings(Map<String, BadInput> refusals) {
        super("problem.settings-refused", refusals.size());
        this.refusals = Map.copyOf(refusals);
    }

    /** The errors, by setting name. */
    public Map<String, BadInput> errorsBySetting() {
        return refusals;
    }
}
