package org.hito.identity.community;

import java.util.Map;
import org.hito.platform.problem.BadInput;

/** Thrown if some of the settings submitted together are invalid. None of them is changed. */
public class InvalidSettings extends BadInput {

    private final transient Map<String, BadInput> errors;

    InvalidSettings(Map<String, BadInput> errors) {
        super("problem.settings-refused", errors.size());
        this.errors = Map.copyOf(errors);
    }

    /** The errors, by setting name. */
    public Map<String, BadInput> errorsBySetting() {
        return errors;
    }
}
