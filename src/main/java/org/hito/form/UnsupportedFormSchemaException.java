package org.hito.form;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown if a form schema is outside the supported subset. Lists all its problems at once. */
public class UnsupportedFormSchemaException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<SchemaProblem> problems;

    UnsupportedFormSchemaException(List<SchemaProblem> problems) {
        super(problems.stream().map(SchemaProblem::toString).collect(Collectors.joining("\n")));
        this.problems = List.copyOf(problems);
    }

    public List<SchemaProblem> problems() {
        return problems;
    }
}
