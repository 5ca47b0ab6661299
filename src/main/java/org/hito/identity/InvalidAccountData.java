package org.hito.identity;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hito.platform.problem.InvalidData;

/** Thrown if the data entered for a person's account are invalid. */
public class InvalidAccountData extends InvalidData {

    public InvalidAccountData(List<Error> errors) {
        super(errors, "problem.fields-refused", errors.size());
    }

    /** A forbidden combination of roles is a rule violation. All other errors are input mistakes. */
    @Override
    public boolean countsAsRejection() {
        return errors().stream().anyMatch(InvalidAccountData::isByRule);
    }

    private static boolean isByRule(Error it) {
        return it.field().equals("roles")
                && (it.code().equals("option") || it.code().equals("hidden"));
    }

    @Override
    public String detail() {
        Optional<Error> rule =
                errors().stream().filter(InvalidAccountData::isByRule).findFirst();
        if (rule.isPresent()) {
            return "identity.refused.roles." + rule.get().code();
        }
        return errors().stream().map(it -> it.field() + " " + it.code()).collect(Collectors.joining(", "));
    }
}
