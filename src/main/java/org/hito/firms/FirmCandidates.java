package org.hito.firms;

import java.util.List;
import java.util.function.Supplier;
import org.hito.form.FormOption;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/**
 * The firms that a command's form offers. Without any, the form cannot be opened, and the page shows the reason in place
 * of its button.
 *
 * @param ifNone the error that explains why there is no firm to choose
 */
public record FirmCandidates(List<FormOption> options, Supplier<StateConflict> ifNone) {

    public static FirmCandidates of(List<FormOption> options, String problemIfNone) {
        return new FirmCandidates(options, () -> new StateConflict(problemIfNone));
    }

    /** Granted if there is a firm to choose. */
    public Permission permission() {
        return Permission.granted().unless(options.isEmpty(), ifNone);
    }

    /** Returns the options, or throws if there are none. */
    public List<FormOption> requireAny() {
        permission().require();
        return options;
    }
}
