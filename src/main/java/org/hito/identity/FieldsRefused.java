package org.hito.identity;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hito.platform.InvalidData;

/** What was entered about a person is not accepted. */
public class FieldsRefused extends InvalidData {

    FieldsRefused(List<Error> errors) {
        super(errors, "problem.fields-refused", errors.size());
    }

    /** Who may have which roles together is a rule; the rest was mistyped. */
    @Override
    public boolean refuses() {
        return errors().stream().anyMatch(FieldsRefused::isByRule);
    }

    private static boolean isByRule(Error it) {
        return it.field().equals("roles")
                && (it.code().equals("option") || it.code().equals("hidden"));
    }

    @Override
    public String detail() {
        Optional<Error> rule = errors().stream().filter(FieldsRefused::isByRule).findFirst();
        if (rule.isPresent()) {
            return "identity.refused.roles." + rule.get().code();
        }
        return errors().stream().map(it -> it.field() + " " + it.code()).collect(Collectors.joining(", "));
    }
}
