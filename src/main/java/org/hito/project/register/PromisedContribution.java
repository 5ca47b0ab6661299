package org.hito.project.register;

import java.math.BigDecimal;
import org.hito.organisation.register.ActorKind;
import org.springframework.data.relational.core.mapping.Table;

/** A contribution pledged to a project, valued in pesos. */
@Table("project_contribution")
public record PromisedContribution(
        String contributor, ActorKind kind, Form form, BigDecimal amount, String description) {

    /** Cash or in kind. */
    public enum Form {
        CASH,
        IN_KIND
    }
}
